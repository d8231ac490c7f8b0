"""Defines the JSON types of the API's answers, with exact decimals."""

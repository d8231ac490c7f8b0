"""Prints results and errors for people or as JSON, and shows other people's text as text."""

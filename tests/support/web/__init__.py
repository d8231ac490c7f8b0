"""Clients of the web API."""

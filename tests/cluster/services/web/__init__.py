"""The web API against a running cluster."""

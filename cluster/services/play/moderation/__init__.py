"""Executes moderators' requests in the granter. It runs only with play money."""

"""Reads and changes the accounts and markets of a running cluster, for commands and programs."""

"""Imports the balances of an operator's existing users, as deposits in the vault."""

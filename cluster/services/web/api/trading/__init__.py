"""Sends commands to the exchange for a caller. Every API goes through it."""

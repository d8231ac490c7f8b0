"""Gives the routes access to the exchange's state, to its history and to its chain."""

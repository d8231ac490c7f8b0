"""Chainlink's own contracts on the development chain."""

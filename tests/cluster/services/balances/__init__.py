"""Tests of the import of balances."""

"""Tests of the exchange in one process, and of backtests."""

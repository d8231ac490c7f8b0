"""Tests of `cluster/services/markets/maker`."""

"""Tests of `cluster/markets/maker`."""

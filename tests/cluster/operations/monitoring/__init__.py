"""Tests of `cluster/monitoring`."""

"""Tests of `cluster/operations/monitoring`."""

"""Tests of `cluster/load`."""

"""Tests of `cluster/operations`."""

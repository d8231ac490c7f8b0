"""Tests of `cluster/output`."""

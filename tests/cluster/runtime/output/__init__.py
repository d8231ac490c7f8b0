"""Tests of `cluster/runtime/output`."""

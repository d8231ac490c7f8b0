"""Tests of `cluster/runtime`."""

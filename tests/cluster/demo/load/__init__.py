"""Tests of `cluster/demo/load`."""

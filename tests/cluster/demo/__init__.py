"""Tests of `cluster/demo`."""

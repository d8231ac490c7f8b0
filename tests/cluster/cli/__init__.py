"""Tests of `cluster/cli`."""

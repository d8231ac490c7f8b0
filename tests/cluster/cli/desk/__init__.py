"""Tests of `cluster/cli/desk`."""

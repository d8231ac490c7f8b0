"""Tests of `cluster/settlement`."""

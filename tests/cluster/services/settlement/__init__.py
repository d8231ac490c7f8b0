"""Tests of `cluster/services/settlement`."""

"""Tests of `cluster/services`."""

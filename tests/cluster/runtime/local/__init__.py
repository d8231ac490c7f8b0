"""Tests of `cluster/local`."""

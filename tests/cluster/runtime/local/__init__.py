"""Tests of `cluster/runtime/local`."""

"""Tests of `cluster/operations/deploy`."""

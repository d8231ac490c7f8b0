"""Tests of `cluster/deploy`."""

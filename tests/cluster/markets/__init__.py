"""Tests of `cluster/markets`."""

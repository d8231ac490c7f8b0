"""Tests of `cluster/services/markets`."""

"""Tests of `cluster/markets/resolvers`."""

"""Tests of `cluster/services/markets/resolvers`."""

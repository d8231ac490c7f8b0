"""Tests of `node/protocol`."""

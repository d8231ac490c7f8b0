"""Tests of `node/gateway`."""

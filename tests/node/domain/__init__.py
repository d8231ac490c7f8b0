"""Tests of `node/domain`."""

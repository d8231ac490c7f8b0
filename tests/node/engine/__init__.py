"""Tests of `node/engine`."""

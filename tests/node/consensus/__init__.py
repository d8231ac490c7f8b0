"""Tests of `node/consensus`."""

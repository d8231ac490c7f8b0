"""Tests of `node/storage`."""

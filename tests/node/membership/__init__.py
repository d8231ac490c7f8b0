"""Tests of `node/membership`."""

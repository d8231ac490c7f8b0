"""Tests of `chaos/real`."""

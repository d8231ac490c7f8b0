"""Tests of `chaos/simulation`."""

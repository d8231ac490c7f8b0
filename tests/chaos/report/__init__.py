"""Tests of `chaos/report`."""

"""Tests of the state tree and its published data."""

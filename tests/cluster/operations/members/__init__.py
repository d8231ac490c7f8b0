"""Tests of changing the members."""

"""Tests of matches from a list of fixtures."""

"""Tests of the permanent history."""

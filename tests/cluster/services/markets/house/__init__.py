"""Tests of the house, which sells parlays."""

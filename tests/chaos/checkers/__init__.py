"""Tests of `chaos/checkers`."""

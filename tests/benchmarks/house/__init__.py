"""Benchmarks of the house, which sells parlays."""

"""Benchmarks. Each figure is the median of several runs."""

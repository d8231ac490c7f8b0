"""Measurements of a cluster of real processes on loopback, one a module."""

"""Turns requests into calls of operations, and their results into answers."""

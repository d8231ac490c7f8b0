"""Reads numbers and names as people write them, in arguments and in recordings."""

"""Planted bugs, applied one at a time to a copy of the sources. The simulator must find each."""

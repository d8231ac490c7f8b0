"""Tests of what reads a vault of version 3 from the chain alone."""

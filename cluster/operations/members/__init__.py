"""Adds, replaces and removes the nodes of a running cluster for an operator."""

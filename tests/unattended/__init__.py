"""Runs a real exchange through ordinary failures, while nobody intervenes."""

"""Matches: reads their providers, and lists, quotes and resolves their markets."""

"""Stored exchanges: a `real` one, a `play` one, and one that was stopped with work under way."""

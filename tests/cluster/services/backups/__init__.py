"""Backups in a store, and restores to a point in time."""

"""Parlays through the web process, with a real house on the reference exchange."""

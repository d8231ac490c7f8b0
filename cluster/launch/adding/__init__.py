"""Adds programs to a launched exchange: `launch --add`."""

"""Checkers: each takes histories and logs, and returns its findings and how much it checked.

A checker that looked at nothing says so: it must not look like one that found nothing.
"""

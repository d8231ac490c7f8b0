"""Releases and their upgrade."""

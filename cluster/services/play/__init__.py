"""Hands out play money, and executes the requests of moderators."""

"""Mutation testing of the code that handles money."""

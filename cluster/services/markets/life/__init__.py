"""The life of a market that people run: list it, change it, and give it a result.

A plan returns an `Action`, `review` says what that does, and `sign` sends it. The second person
finds it with `waiting`, and takes the same two steps.
"""

"""Moves a community from a folder of `up` to a launch on this server.

A move is a restore that loses nothing, so the new exchange is not halted. `checks` and `variables`
refuse what cannot move, `last_backup` saves the stopped exchange, `steps` writes the two safes that
a restore needs, and `old_folder` retires the old nodes just before the new ones start.
"""

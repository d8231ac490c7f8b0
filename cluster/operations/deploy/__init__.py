"""Runs a whole exchange on this computer, as `quorumbook up` does.

`programs` is the table of all programs, and `starting` starts those that an exchange needs. Files
for other servers are written by `machines`.
"""

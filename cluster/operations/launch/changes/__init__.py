"""Plans how a running exchange gets from its public file to a new one: `launch --change`.

`launch --add` is such a change that only adds programs. `updating` has the servers' side.
"""

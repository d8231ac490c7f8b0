"""Plans how a running exchange gets other servers, programs or people.

`updating` has the servers' side.
"""

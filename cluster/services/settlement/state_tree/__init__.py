"""The vault's state as a Merkle tree, and the published data from which anybody can rebuild it.

Version 3 of the vault stores the root. ADR 45 has the byte formats.
"""

"""The vault's state as a Merkle tree, and the published data from which anybody can rebuild it.

No contract and no settler uses this package yet. ADR 45 has the byte formats.
"""

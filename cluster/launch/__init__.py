"""`launch`, `join` and `approve`: people set up an exchange together, and none trusts another.

1. The first operator proposes the public file, and invites machines and operators (`leading`).
2. Each machine makes its keys, and answers with their public parts (`joining`).
3. People compare one fingerprint of all that. Operators check the vault, and sign (`approving`).
4. With a quorum's signatures, each machine writes its own settings, and starts its node.
5. Operators vote for the keys, check the result, and sign again. Then the other programs start.

A restore and the replacement of a machine take the same steps. `upkeep` has what follows.
"""

"""Lets operators and servers that do not trust each other agree on the public file, and follow it.

`launch`, `join` and `approve` take these steps:

1. The first operator proposes the public file, and invites machines and operators (`leading`).
2. Each machine makes its keys, and answers with their public parts (`joining`).
3. People compare one fingerprint of all that. Operators check the vault, and sign (`approving`).
4. With a quorum's signatures, each machine writes its own settings, and starts its node.
5. Operators vote for the keys, check the result, and sign again. Then the other programs start.

A restore, the replacement of a machine and a change of servers or people (`changes`, `updating`)
take the same steps. `applying` changes the file's settings, `reconciling` chooses between these
procedures, and `upkeep` has the jobs that each server runs by itself.
"""

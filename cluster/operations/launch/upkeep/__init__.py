"""Keeps a launched exchange as its public file says.

1. Operators sign a changed file, and put it into the bucket (`launch.applying`).
2. A timer on each machine fetches and verifies it (`syncing`, `delivery`), and rewrites the
   settings of the programs there (`configuring`).
3. Each machine reports its disks and the result, and passes the file on (`reporter`).

Operators find the changes that they have missed with `catching_up`.
The database's machine also copies the history into the bucket (`dumps`).
"""

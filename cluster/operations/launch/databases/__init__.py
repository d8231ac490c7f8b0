"""Sets up a launched exchange's database, and looks after it.

It is either Debian's PostgreSQL on the exchange's own servers, or one that exists already
(`existing`). The first kind can have a standby:

1. `join` lets the second server copy the first, and follow it (`replication`).
2. On both, a unit decides every second whether PostgreSQL may run (`upkeep.watching`).
3. After the loss of the primary, a person makes the standby the primary (`upkeep.promoting`).
"""

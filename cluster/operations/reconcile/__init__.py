"""What `apply` and `doctor` share for an exchange from `up` and for a launched one.

Both kinds have three modules, in `deploy` and in `launch`:

1. `observing` reads what the exchange has. It changes nothing, and what it cannot read is Unknown.
2. `comparing` returns the steps from there to a file. It does no I/O.
3. `reconciling` takes these steps, observes again, and returns what is left.
"""

"""The report of a run: operations, faults, violations, and commands that reproduce them."""

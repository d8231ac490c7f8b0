"""Fault injection, simulation and their checkers: see docs/contributors/chaos.md.

`simulation` runs whole clusters from one seed, `real` breaks real processes on real disks; both
hand histories to `checkers` and end in one `report`.
"""

if __name__ == "chaos":  # Imported from a checkout by its old name.
    from quorumbook._old_names import answer_to

    answer_to(__name__)

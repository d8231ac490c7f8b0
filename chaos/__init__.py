"""Fault injection, simulation and their checkers: see docs/contributors/testing.md.

`simulation` runs whole clusters from one seed, `real` breaks real processes on real disks; both
hand histories to `checkers` and end in one `report`.
"""

"""Releases for machines with systemd: packing, signing, installing, and switching to one.

A release is `git archive` of a commit, which has the hashes of all packages. So each operator can
make the same file, and nobody must trust code that somebody else has compiled.
"""

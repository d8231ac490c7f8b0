"""Harnesses for one Raft replica and for three."""

"""The desk's steps for a program on the same computer, such as an admin service.

It holds a key of staff, and gives only first signatures. It names events by their external IDs,
which it looks up in the log, so nobody who can write the catalogue decides what a step is about.
"""

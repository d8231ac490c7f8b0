"""The commands of `quorumbook`: all click code of `cluster`, and nothing else.

Each command has a module or a folder of its name with a `command`, and is imported only when it is
called. `options` and `reporting` have what commands share.
"""

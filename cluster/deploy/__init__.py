"""The table of all programs, and how `up` and systemd start each.

Which server runs which program is decided in `machines`.
"""

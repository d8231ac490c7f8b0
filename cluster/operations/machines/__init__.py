"""Generates the files that a server needs: settings, keys, systemd units and database roles.

It starts nothing. `launch` installs these files, and `create` hands them to administrators.
"""

"""Derives what each server needs from the public file: `plan`, its units, and database roles.

It starts nothing. `launch` installs what the plan says.
"""

"""Describes, installs, changes, upgrades, checks and restores an exchange."""

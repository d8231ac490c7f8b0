"""Reads and changes one data folder: its settings, keys, certificates and processes.

Every command that takes `--data` builds on it. `deploy` decides which programs run in the folder.
"""

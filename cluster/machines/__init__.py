"""The public file, its checks, and the files that follow from it for each server.

It starts nothing. `launch` installs these files, and `create` hands them to administrators.
"""

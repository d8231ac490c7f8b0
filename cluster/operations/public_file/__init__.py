"""Reads, writes and checks `exchange.toml`, the public file that describes an exchange.

`exchange_file` is the entry point. `up` and `launch` set up what the file describes.
"""

"""Reads, writes and checks `exchange.toml`, the public file of an exchange with real money.

`exchange_file` is the entry point. `launch` sets up what the file describes.
"""

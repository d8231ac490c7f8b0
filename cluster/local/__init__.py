"""One data folder: its files, keys, certificates and processes.

Which programs run there is decided in `deploy`.
"""

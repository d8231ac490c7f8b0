"""The settings of a web process, and the files that hold them."""

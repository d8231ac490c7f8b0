"""Makes the package `quorumbook-client`: for its `setup.py`, and for the web processes."""

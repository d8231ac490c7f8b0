"""Machines for tests of a deployment: each has its own network, files, users and processes."""

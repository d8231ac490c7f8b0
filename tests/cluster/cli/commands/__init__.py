"""Tests of `cluster/commands`."""

"""Tests of `chaos/commands`."""

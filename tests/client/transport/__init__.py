"""Tests of `client/transport`."""

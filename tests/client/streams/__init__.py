"""Tests of `client/streams`."""

"""Tests of `node/tls`."""

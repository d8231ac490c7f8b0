"""Tests of `node/wallet`."""

"""Tests of `node/consensus/peers`."""

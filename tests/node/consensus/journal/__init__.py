"""Tests of `node/consensus/journal`."""

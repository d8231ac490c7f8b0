"""Tests of `chaos/disks`."""

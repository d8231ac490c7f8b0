"""Tests of `launch`, `join` and `approve`."""

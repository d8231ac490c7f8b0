"""Tests of what `apply` shares for both kinds of exchange."""

"""Tests of the installed packages, beside a user's own files."""

"""Tests of the standby, and of a database that exists already."""

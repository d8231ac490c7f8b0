"""Tests of moderators, their requests and their questions."""

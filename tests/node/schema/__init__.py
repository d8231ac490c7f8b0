"""Tests of the schema and its generator."""

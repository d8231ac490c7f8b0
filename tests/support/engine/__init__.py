"""Drivers that run the engine and compare it with the reference model."""

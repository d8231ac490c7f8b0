"""Fuzzing: decoders get invalid bytes, and may raise only the errors that they document."""

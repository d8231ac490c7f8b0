"""The demonstration, load tests and the rehearsal of a launch."""

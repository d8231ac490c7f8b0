"""Property tests of the engine, with random input from hypothesis."""

"""The clients that trade during a run and record their replies."""

"""Commands as values with their frames, encoded independently of the product."""

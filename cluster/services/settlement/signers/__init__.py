"""Signs batches, with keys in this process or in one of their own."""

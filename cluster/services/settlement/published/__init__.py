"""A vault of version 3, read from what its batches have published: its state, and its audit."""

"""The tests. Their folders mirror those of the product; shared code is in `support`."""

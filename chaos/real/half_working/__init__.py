"""Parts of a whole exchange that are silent or slow, and one checker for all of them."""

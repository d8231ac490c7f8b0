"""The struct formats of everything that a node sends, generated from the schema."""

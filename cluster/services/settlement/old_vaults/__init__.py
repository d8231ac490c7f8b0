"""What only vaults of versions 1 and 2 need: parts of batches, the sum tree, and their `undo`."""

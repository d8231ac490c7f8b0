"""Makes a list of chain providers answer as one node, for all programs and commands."""

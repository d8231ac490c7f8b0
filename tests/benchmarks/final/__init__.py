"""The night of a final: a crowd of logged-in pages on the whole reference exchange."""

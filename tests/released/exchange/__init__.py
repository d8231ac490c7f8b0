"""A protected exchange with markets from a file, an agent and a store of backups."""

"""The permanent history: the process that records it, and what runs on its database."""

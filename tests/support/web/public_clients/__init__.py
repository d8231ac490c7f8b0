"""Programs for public clients, and the environments in which they run."""

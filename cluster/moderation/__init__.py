"""What the granter does for moderators. It runs only with play money."""

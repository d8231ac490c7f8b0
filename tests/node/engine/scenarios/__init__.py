"""The trading rules as transcripts: commands and their results."""

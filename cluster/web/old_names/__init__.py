"""Names that version 0.4.0 had and the web process no longer uses. See `quorumbook._old_names`."""

"""`make bench PART=launch`: a lasting load on the reference exchange."""

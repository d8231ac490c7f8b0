"""`make bench PART=sustained KIND=real`: a lasting load on the reference exchange."""

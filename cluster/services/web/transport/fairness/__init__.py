"""Fair shares of a web process, so that no address and no owner can delay the others."""

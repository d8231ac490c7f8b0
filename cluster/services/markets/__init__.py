"""Markets that run by themselves: the markets file, and the programs that follow it."""

"""Virtual time, event loops and a network. The simulator of `chaos` runs on them too."""

"""What owners, operators and the guardian do with a vault by hand: exit, rotate, undo and more."""

"""The commands that clients send. Every new command is added to `registry`."""

"""The layouts of all commands, events, records and messages. README.md explains the files."""

"""The command line: it parses arguments, calls the other folders, and prints."""

"""Work with a running cluster through a client: its accounts and its markets."""

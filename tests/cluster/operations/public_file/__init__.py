"""The public file of an exchange with real money."""

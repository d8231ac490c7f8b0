"""The examples in the documentation, run as shown."""

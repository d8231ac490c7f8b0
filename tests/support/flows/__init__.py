"""Generated and recorded sequences of commands."""

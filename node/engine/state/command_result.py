"""The two numbers that a reply carries besides its code."""

from mypy_extensions import i64


class CommandResult:
    """The two numbers of a reply; one object serves all commands, cleared before each."""

    def __init__(self) -> None:
        """Start cleared."""
        self.value: i64 = 0
        self.filled: i64 = 0

    def clear(self) -> None:
        """Reset the numbers of the last command."""
        self.value = 0
        self.filled = 0

"""The error for a text with two meanings, of which earlier releases have chosen one."""


class AmbiguousError(ValueError):
    """New input is refused with it. Markets that were sold with such a text keep `earlier`."""

    def __init__(self, reason: str, earlier: object) -> None:
        """Keep the value that earlier releases have read."""
        super().__init__(reason)
        self.earlier = earlier

"""Stops the replica when the program, and not the user, is wrong."""

from mypy_extensions import mypyc_attr


@mypyc_attr(native_class=False)  # Native classes cannot inherit from built-in exceptions.
class InvariantError(AssertionError):
    """The state contradicts itself.

    No later result can be trusted, so the replica must stop.
    """


def require(holds: bool, what: str) -> None:
    """Raise InvariantError unless `holds`; unlike `assert`, it also works under `python -O`."""
    if not holds:
        raise InvariantError(what)

"""The version of the installed distribution."""

from importlib.metadata import PackageNotFoundError, version


def installed_version() -> str:
    """Return the installed version; "unknown" if the program runs from sources alone."""
    try:
        return version("quorumbook")
    except PackageNotFoundError:
        return "unknown"

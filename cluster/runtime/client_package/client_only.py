"""Part of `quorumbook-client`: warns when `quorumbook` is installed, too."""

from pathlib import Path
from warnings import warn


def check() -> None:
    """Look for the other distribution in the folder where this one is installed."""
    if any(Path(__file__).parents[1].glob("quorumbook-[0-9]*.dist-info")):
        warn(
            "quorumbook and quorumbook-client are both installed, but have the same files. Run "
            "`pip uninstall quorumbook quorumbook-client`, then install the one that you need",
            stacklevel=2,
        )

"""Which release this process runs."""

import sys
from pathlib import Path

from quorumbook.cluster.releases.installing import receipt_in
from quorumbook.cluster.runtime.output.failure import DeploymentError


def own_folder() -> Path:
    """Return the folder that has this process's virtual environment."""
    return Path(sys.prefix).parent.resolve()


def own_release() -> str:
    """Return the hash of this program's release; "" if it was installed in another way."""
    return receipt_in(own_folder())[0]


def require_release(release: str) -> None:
    """Raise DeploymentError unless this program is that release."""
    if (own := own_release()) != release:
        found = f"is release {own}" if own else "was not installed as a release"
        raise DeploymentError(
            f"the public file names release {release}, and this program {found}. Install the "
            "agreed commit as docs/start/real-money-launch.md says, or correct the file"
        )

"""The folder of a member of staff. It has no node's settings, and no key but that person's.

DATA/staff.key         the person's key (0600)
DATA/staff.json        the cluster's ID, and the client ports of its nodes
DATA/authorities.pem   whom to trust there, if the nodes use TLS
DATA/history/address   the catalogue's database, with the role of staff (0600)
DATA/currency          the name of the money
"""

from pathlib import Path
from typing import Annotated, Final

import msgspec

from quorumbook.client.history.location import ADDRESS_FILE, FOLDER
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.console import CURRENCY_FILE
from quorumbook.cluster.runtime.output.failure import DeploymentError

_FILE: Final = "staff.json"
_AUTHORITIES: Final = "authorities.pem"


class Access(msgspec.Struct, frozen=True, omit_defaults=True):
    """What an operator hands to staff. `database` has a password."""

    cluster_id: Annotated[str, msgspec.Meta(pattern="^[0-9a-f]{32}$")]
    nodes: Annotated[list[tuple[str, int]], msgspec.Meta(min_length=1)]
    authorities: str = ""
    database: str = ""
    currency: str = "USDC"
    is_for_readers: bool = False


def decode_access(file: Path) -> Access:
    """Return what `quorumbook staff access` has written. Raises DeploymentError, OSError."""
    try:
        return msgspec.json.decode(file.read_bytes(), type=Access)
    except msgspec.DecodeError as error:
        raise DeploymentError(f"{file} is not from `quorumbook staff access`: {error}") from error


def read_access(root: Path) -> Access | None:
    """Return the cluster of a folder of staff; None for any other folder."""
    return decode_access(root / _FILE) if (root / _FILE).exists() else None


def authorities_of(root: Path) -> Path | None:
    """Return the file with the authorities, or None if the nodes use no TLS."""
    return root / _AUTHORITIES if (root / _AUTHORITIES).exists() else None


def write_folder(root: Path, access: Access) -> None:
    """Create or update a folder of staff. The key stays. Raises OSError."""
    make_folder(root)
    make_folder(root / FOLDER)
    replace(root / FOLDER / ADDRESS_FILE, access.database.encode())
    replace(root / CURRENCY_FILE, access.currency.encode())
    if access.authorities:
        replace(root / _AUTHORITIES, access.authorities.encode())
    else:
        (root / _AUTHORITIES).unlink(missing_ok=True)
    replace(root / _FILE, msgspec.json.encode(Access(access.cluster_id, access.nodes)))

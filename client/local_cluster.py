"""Finds the nodes and the vault of a cluster on this machine, in the folder of `quorumbook up`."""

import json
import os
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from quorumbook.client.errors import NotConnectedError
from quorumbook.config.text_files import parse_toml, read_text
from quorumbook.node.tls.files import AUTHORITIES, FOLDER


class LocalCluster(NamedTuple):
    """What a client needs to connect to a cluster."""

    addresses: list[tuple[str, int]]
    tls: Path | None


def find_vault(root: Path) -> tuple[int, bytes] | None:
    """Return chain ID and address of the vault of the cluster in `root`, or None without a vault.

    Raises NotConnectedError if the file about it cannot be read.
    """
    file = root / "chain" / "vault.json"
    try:
        vault = json.loads(file.read_bytes())
        return int(vault["chain_id"]), bytes.fromhex(vault["vault"].removeprefix("0x"))
    except FileNotFoundError:
        return None
    except (OSError, ValueError, KeyError, TypeError, AttributeError) as error:
        raise NotConnectedError(f"{file} does not name a vault: {error}") from error


def folder_of(data: Path | str | None) -> Path:
    """Return a cluster's folder: `data`, or where the command line looks for it, too."""
    return Path(data or os.environ.get("QUORUMBOOK_DATA") or ".quorumbook")


def find_cluster(root: Path) -> LocalCluster:
    """Return the addresses of the cluster in the folder `root`. Raises NotConnectedError.

    They are in the settings of each node. The first readable ones count, so one may be damaged.
    Once the members have changed, the newest `members.toml` has the addresses.
    """
    troubles = []
    for file in sorted(root.glob("node-*/node.toml")):
        try:
            return _cluster_by(root, file)
        except KeyError, TypeError:
            troubles.append(f"{file}: it has no members with a host and a client_port")
        except (OSError, ValueError) as error:
            troubles.append(f"{file}: {error}")
    if troubles:
        raise NotConnectedError(f"the settings of no node can be used: {'; '.join(troubles)}")
    raise NotConnectedError(f"there is no cluster in {root}; `quorumbook up` makes one")


def _cluster_by(root: Path, file: Path) -> LocalCluster:
    """Return the cluster as the settings of one node describe it; other settings are ignored."""
    settings = parse_toml(read_text(file))
    addresses = [(member["host"], member["client_port"]) for member in settings["members"]]
    if not addresses:
        raise KeyError("members")
    has_tls = settings.get("tls", {}).get("clients", False)
    voters = list(dict.fromkeys(_newest_voters(root)))
    # With one address, a program would believe that node.
    addresses = voters if len(voters) > 1 else list(dict.fromkeys(voters + addresses))
    return LocalCluster(addresses, authorities_in(root, file.parent) if has_tls else None)


def _newest_voters(root: Path) -> list[tuple[str, int]]:
    """Return the voters of the newest readable member list; nothing if there is none."""
    lists: list[tuple[int, list[tuple[str, int]]]] = [(0, [])]
    for file in (root / "members.toml", *root.glob("node-*/members.toml")):
        with suppress(KeyError, TypeError, OSError, ValueError):
            listed = parse_toml(read_text(file))
            voters = [
                (one["host"], one["client_port"]) for one in listed["members"] if one["votes"]
            ]
            lists.append((int(listed["version"]), voters))
    return max(lists)[1]


def authorities_in(root: Path, node_folder: Path) -> Path:
    """Return the file with the trusted authorities: the cluster's, or else the node's.

    On a machine that only has a copy of the node's folder, nobody updates the node's file.
    """
    shared, own = root / "authority" / AUTHORITIES, node_folder / FOLDER / AUTHORITIES
    return shared if os.access(shared, os.R_OK) or not own.exists() else own

"""What a running server has before a change: its settings as they were generated, and its keys."""

import os
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import SIGNER
from quorumbook.cluster.operations.launch.settings import Needs
from quorumbook.cluster.operations.machines import own_keys
from quorumbook.cluster.operations.machines.own_keys import OwnKey
from quorumbook.cluster.runtime.local.deployment import read_key

_SETTLER: Final = re.compile(r"^settler-\d+/")


def key_files(needs: Needs) -> list[OwnKey]:
    """Return each place of each key. Two web processes on one server have the same key twice."""
    text = needs.settings.get(f"data/{own_keys.FILE}")
    return msgspec.json.decode(text, type=own_keys.OwnKeys).keys if text else []


def path_of(machine: Machine, key: OwnKey) -> Path:
    """Return a key's file. The claimer's is beside the data folder."""
    return Path(os.path.normpath(machine.data / key.file))


def read_keys(machine: Machine, keys: Iterable[OwnKey]) -> dict[str, bytes]:
    """Return those that the server has, and its signer's. They may have been replaced by hand.

    A settler that was moved by hand still has the folder of the former node.
    """
    found = {}
    with machine.as_programs_user():
        for key in keys:
            others = machine.data.glob(_SETTLER.sub("settler-*/", key.file))
            for file in (path_of(machine, key), *others):
                if key.name not in found and file.exists():
                    found[key.name] = bytes(read_key(file))
    if machine.signer_key.exists():
        found[SIGNER] = bytes(read_key(machine.signer_key))
    return found


def units_in(needs: Needs) -> list[str]:
    """Return the units of a server's programs."""
    return needs.settings.get("units", "").split()

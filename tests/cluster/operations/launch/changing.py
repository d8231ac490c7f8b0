"""Operators who change the servers and people of a running exchange, in folders."""

import dataclasses
import subprocess
import sys
import time
from collections.abc import Iterable, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any, Final

from msgspec import structs
from nacl.signing import SigningKey

from quorumbook.cluster.operations.launch import messages
from quorumbook.cluster.operations.launch.joining import Options, join
from quorumbook.cluster.operations.launch.leading import Request, lead, plan_of
from quorumbook.cluster.operations.launch.messages import Agreement
from quorumbook.cluster.operations.launch.operator_folder import own_files
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, exchange_text
from quorumbook.cluster.runtime.local.deployment import write_key
from tests.cluster.operations.launch.founders import NODES, FolderMachine, Founders

NEW_NODE: Final = "127.0.0.14"
NEW_SERVER: Final = "127.0.0.6"
ADMINISTRATORS: Final = {"ana": (NODES[0],), "ben": (NODES[1],), "cleo": (NODES[2],)}
CHANGE: Final = Request(changes=True, anew=True)


def current(founders: Founders) -> ExchangeFile:
    """Return the public file that the leader has."""
    return own_files(founders.folder / founders.leader).file


def agreement_of(founders: Founders, name: str) -> Agreement:
    """Return an operator's last agreement."""
    return own_files(founders.folder / name).agreement


def edited(founders: Founders, hosts: dict[str, Any] | None = None, **keys: Any) -> Path:
    """Write a copy of that file with other hosts and keys."""
    file, path = current(founders), founders.folder / "edited.toml"
    path.write_text(
        exchange_text(
            structs.replace(file, hosts=structs.replace(file.hosts, **hosts or {}), **keys)
        )
    )
    return path


def new_operator(founders: Founders, name: str) -> str:
    """Give a person a folder with a key, and return its public part."""
    if name not in founders.keys:
        founders.keys[name] = key = SigningKey.generate()
        (founders.folder / name).mkdir()
        write_key(founders.folder / name / "operator.key", key)
    return messages.public_of(founders.keys[name])


def without_ana(founders: Founders, **keys: Any) -> Path:
    """Write the file in which Dan and his new node take the places of Ana and hers."""
    operators = {name: key for name, key in current(founders).operators.items() if name != "ana"}
    people = {"dan": (NEW_NODE,), "ben": (NODES[1],), "cleo": (NODES[2],)}
    usual = {
        "operators": operators | {"dan": new_operator(founders, "dan")},
        "administrators": people,
    }
    return edited(founders, {"nodes": (NEW_NODE, *NODES[1:])}, **usual | keys)


def plan(founders: Founders, file: Path, request: Request = CHANGE) -> str:
    """Return what `apply --plan` shows, as one line."""
    lines = plan_of(file, founders.operator(founders.leader), request)
    return " ".join(line.removeprefix("| ").removeprefix("... ") for line in lines)


def propose(founders: Founders, file: Path, request: Request = CHANGE) -> list[str]:
    """End all commands, let the leader run `launch`, and return the invited servers."""
    founders.kill(*founders.commands)
    founders.commands[founders.leader] = lead(file, founders.operator(founders.leader), request)
    founders.step(founders.leader)
    other = next(
        name for name in current(founders).operators if name not in {founders.leader, "ana"}
    )
    hosts = founders.letter(other).agreement.proposal.only_hosts
    for host in hosts:
        founders.machines.setdefault(host, FolderMachine(founders.folder / host))
    founders.caller = hosts[0]
    return hosts


def join_with(founders: Founders, host: str, safe_of: str = "", **options: Any) -> None:
    """Let an administrator begin `join` with options, and the newest safe of some server."""
    safe = max(founders.folder.glob(f"{safe_of}-*.safe")) if safe_of else None
    person = dataclasses.replace(founders.person(host), safe=safe)
    machine = founders.machines[host]
    founders.commands[host] = join(founders.invitation(host), machine, person, Options(**options))
    founders.step(host)


def finish(founders: Founders, names: Sequence[str]) -> None:
    """Let the leader and others work until all their commands have ended."""
    end = time.monotonic() + 300
    while any(awaited := [founders.step(name) for name in (founders.leader, *names)]):
        assert time.monotonic() < end, awaited
        time.sleep(0.1)


def change(founders: Founders, file: Path, request: Request = CHANGE) -> list[str]:
    """Carry out a change that needs no new node, with Cleo. Return the servers that took part."""
    hosts = propose(founders, file, request)
    finish(founders, [*hosts, "cleo"])
    return hosts


def run_backups(founders: Founders, hosts: Iterable[str], ending: ExitStack) -> None:
    """Run the backups of some nodes as their units would, without the database."""
    for machine in map(founders.machines.__getitem__, hosts):
        (unit,) = (one for one in machine.units if one.startswith("quorumbook-backup@"))
        variables = machine.variables("backup.env")
        variables["QUORUMBOOK_HISTORY"] = str(founders.folder / "history.db")
        words = [
            "backup",
            "run",
            unit.partition("@")[2],
            "--log-every",
            "1s",
            "--data",
            str(machine.data),
        ]
        process = subprocess.Popen(
            [sys.executable, "-m", "quorumbook.cluster", *words], env=variables
        )
        ending.enter_context(process)
        ending.callback(process.kill)

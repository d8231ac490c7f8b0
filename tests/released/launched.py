"""The files of an exchange from `launch`: its operators' and servers' folders, and backups."""

import json
import shutil
import time
from functools import partial
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.operations.launch import operator_folder
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.proposing import operators_secrets
from quorumbook.cluster.operations.launch.restored_data import confirmed_point, open_backups
from quorumbook.cluster.operations.launch.safes import open_safe
from quorumbook.cluster.operations.launch.settings import replicas_of
from tests.released import comparison
from tests.released.installed import Installed, pack, replayed, unpack
from tests.released.release import Release
from tests.released.report import Report
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import reference_exchange

_PASSPHRASE: Final = "only a test"  # noqa: S105 - that of the reference exchange
_NODES: Final = "*/var/lib/quorumbook/node-*/journal"


def add_launch(release: Release, installed: Installed, work: Path) -> None:
    """Write the files `launch-data` and `launch`."""
    folder = work / "launch"
    with reference_exchange(folder, Differences(waits={"batch_seconds": 2})) as exchange:
        exchange.add_traders(["alice", "bob"], 100_000_000)
        exchange.command("event", "create", "Weather", "--independent")
        exchange.command("market", "create", 1, "Rain", "--open")
        for name, side, price in (("alice", "yes", "0.4"), ("bob", "no", "0.6")):
            order = ("--market", 1, "--buy", side, "--price", price, "--shares", 10)
            exchange.command("order", "place", name, *order)
        exchange.await_backup()
    for log in [*folder.rglob("*.log")]:
        log.unlink()
    pack(folder, release.archive("launch-data"))
    opened = work / "launch-opened"
    unpack(release.archive("launch-data"), opened)
    parts = {name: read(opened, installed) for name, read in _PARTS.items()}
    release.write("launch", {"made_ns": time.time_ns(), "parts": parts})
    shutil.rmtree(opened)


def check_launch(release: Release, installed: Installed, work: Path, report: Report) -> None:
    """Read all that a restore, an upgrade or a change of that exchange begins with."""
    folder = work / "launch"
    unpack(release.archive("launch-data"), folder)

    def compare(name: str, expected: object) -> Any:
        return comparison.state(expected, json.loads(json.dumps(_PARTS[name](folder, installed))))

    for name, expected in release.read("launch")["parts"].items():
        report.check(f"launch: {name}", partial(compare, name, expected))


def _person(folder: Path) -> Person:
    own = folder / "passphrase"  # The launches of 0.5.0 to 0.7.0 had another one.
    passphrase = own.read_text() if own.exists() else _PASSPHRASE
    return Person({}, lambda _: None, lambda: passphrase, folder)


def _operators(folder: Path) -> list[Path]:
    return sorted(key.parent for key in folder.glob(f"*/{operator_folder.KEY}"))


def _agreements(folder: Path, _: Installed) -> dict[str, object]:
    found: dict[str, object] = {}
    for data in _operators(folder):
        own = operator_folder.own_files(data)
        found[data.name] = {
            "name": operator_folder.own_key(data, own.file)[0],
            "fingerprint": own.agreement.fingerprint,
            "keys": own.agreement.keys,
            "hosts": list(own.file.hosts.all),
        }
    return found


def _safes(folder: Path, _: Installed) -> dict[str, object]:
    safes = {file.name: open_safe(file, _person(folder)) for file in folder.glob("*.safe")}
    return {name: [safe.agreement.fingerprint, *sorted(safe.files)] for name, safe in safes.items()}


def _nodes(folder: Path, installed: Installed) -> list[dict[str, Any]]:
    return replayed(installed, *sorted(file.parent for file in folder.glob(_NODES)))


def _node_settings(folder: Path, installed: Installed) -> list[object]:
    files = sorted(file.with_name("node.toml") for file in folder.glob(_NODES))
    read = (json.loads(installed.quorumbook("config", "check", file, "--json")) for file in files)
    return [settings["members"] for settings in read]


def _backups(folder: Path, _: Installed) -> int:
    data = _operators(folder)[0]
    agreement = operator_folder.own_files(data).agreement
    prefix = agreement.proposal.store.partition("/bucket")[2]
    key = operators_secrets(data, is_first=False).backup_key
    store = open_backups(f"{folder}/bucket{prefix}", key, {})
    return confirmed_point(store, replicas_of(agreement), data, _person(folder)).log_index


_PARTS: Final = {
    "each operator's folder has the same agreement": _agreements,
    "all safes open": _safes,
    "the nodes replay to the same digests and sums": _nodes,
    "the nodes' settings name the same members": _node_settings,
    "the backups are confirmed up to the same log index": _backups,
}

"""Adds the files of a new release: `python -m tests.released.adding NAME`.

Run it on the day of the release; it takes some minutes. Before that, add to `filling` what the
state can hold now, to `quorumbook.__all__` what users may import now, to the package `web` what
is new in the web APIs, and to `exchange` what is new in markets files, tools and backups. It needs
PostgreSQL, NATS and anvil. Later versions are checked with these files, which never change.
When work on the next release begins, delete `api`, `programs` and `client` of the release before.
Upgrades are then tested from the new one.
"""

import argparse
import json
import shutil
import subprocess
import tarfile
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from tests.released import filling
from tests.released.contract_code import contracts
from tests.released.exchange.adding import add_exchange
from tests.released.http_page import served
from tests.released.installed import (
    BrokenError,
    Cluster,
    Installed,
    pack,
    packed_member,
    replayed,
    unpack,
    unpack_cluster,
    until_final,
)
from tests.released.kinds.play import add_play
from tests.released.kinds.real import add_real
from tests.released.kinds.running import add_running
from tests.released.launched import add_launch
from tests.released.release import RELEASES, Release, releases
from tests.released.web.adding import add_web
from tests.support.cookbook import read_cookbook
from tests.support.paths import ROOT

_CLIENT: Final = (
    "client",
    "config",
    "node/__init__.py",
    "node/domain",
    "node/protocol",
    "node/tls",
    "node/wallet",
    "quorumbook",
)
_STORAGE: Final = """
[storage]
event_archive_bytes_max = 16777216
journal_segment_bytes = 16384
journal_margin_bytes = 4096
"""
"""Past events are kept, and the journal has several segments and has lost its first ones."""
_DAYS_LATER: Final = 31
"""After the longest time that a pause or a challenge may last."""
_LATER: Final = f"""\
import time
now = time.time_ns
time.time_ns = lambda: now() + {_DAYS_LATER * 86_400 * 10**9}
"""


class Addition:
    """Creates the files of a release with this version. `work` is an empty folder."""

    def __init__(self, release: Release, work: Path) -> None:
        """Take over the programs of the release before, and what the documents show now."""
        self._release = release
        self._work = work
        self._installed = Installed(work / "installed")
        self._programs = work / "programs"
        unpack(releases()[-1].archive("programs"), self._programs)
        (self._programs / "cookbook.md").write_text(read_cookbook(), "utf-8")
        for file in ("docs/examples/quorumbook.mjs", "tests/released/state.py"):
            shutil.copy(ROOT / file, self._programs)

    def write(self) -> None:
        """Write all files."""
        release = self._release
        release.folder.mkdir()
        pack(self._programs, release.archive("programs"))
        _pack_client(release.archive("client"))
        histories = self._work / "histories"
        expected = {
            "made_ns": time.time_ns(),
            "cluster": self._cluster(),
            "vault": self._vault(histories / "vault"),
        }
        self._histories(histories)
        pack(histories, release.archive("histories"))
        expected["histories"] = {
            folder.name: replayed(self._installed, folder) for folder in sorted(histories.iterdir())
        }
        release.write("expected", expected)
        add_web(release, self._installed, self._work)
        add_exchange(release, self._installed, self._work)
        add_play(release, self._installed, self._work)
        add_real(release, self._installed, self._work)
        add_running(release, self._installed, self._work)
        add_launch(release, self._installed, self._work)
        words = ("-m", "tests.released.surface")
        surface = json.loads(self._installed.python(*words, variables={"QUORUMBOOK_PURE": "1"}))
        with Cluster(self._installed, self._work / "new") as cluster:
            cluster.create()
            surface["http"] = served(cluster.data)
        surface["contracts"] = contracts(self._installed.sources)
        (release.folder / "corrections.json").write_text("[]\n")
        release.write("api", surface)

    def _cluster(self) -> dict[str, Any]:
        """Fill a cluster of three, with a snapshot in the middle and another leader after it."""
        data, installed, release = self._work / "cluster", self._installed, self._release
        with Cluster(installed, data) as cluster:
            cluster.create("--chain", "none")
            cluster.quorumbook("down")
            for settings in data.glob("node-*/node.toml"):
                text = settings.read_text()
                settings.write_text(text.replace("\n[tls]", f"{_STORAGE}\n[tls]"))
            _write_all_settings(installed, data / "node-3" / "node.toml")
            cluster.up()
            filling.first(data)
            leader = str(cluster.ask("status")["leader"])
            cluster.quorumbook("node", "kill", leader)
            session = filling.second(data)
            cluster.quorumbook("node", "start", leader)
            cluster.quorumbook("upgrade", "--check")
        pack(data, release.archive("cluster-data"))
        backup = self._work / "backup"
        installed.quorumbook("backup", "create", "1", backup, "--data", data)
        pack(backup, release.archive("backup"))
        state = self._state(installed, "cluster-data", "again")
        with Cluster(installed, self._work / "again") as cluster:
            cluster.up()
            answers = installed.python("-m", "tests.released.answers", cluster.data)
        later = Installed(self._work / "installed-later")
        clock = self._work / "clock"
        clock.mkdir()
        (clock / "sitecustomize.py").write_text(_LATER)
        later.path = str(clock)
        history = state.pop("history")
        return {
            "nodes": replayed(installed, *sorted(data.glob("node-*"))),
            "session": session,
            "answers": json.loads(answers),
            "history": history,
            "state": state,
            "state_after_30_days": _changed(state, self._state(later, "cluster-data", "later")),
        }

    def _state(self, installed: Installed, archive: str, name: str, seconds: int = 2) -> Any:
        """Return the state after a cluster has run on an archive for a moment."""
        with Cluster(installed, self._work / name) as cluster:
            unpack_cluster(self._release.archive(archive), cluster.data)
            cluster.up()
            time.sleep(seconds)  # Everything that is due happens.
            state = json.loads(cluster.run(self._programs / "state.py", cluster.data))
        for market in state["markets"].values():
            # The time since the data was stored is an outage, which extends challenge windows.
            (market["resolution"] or {}).pop("final_at_ns", None)
        return state

    def _histories(self, folder: Path) -> None:
        """Keep whole logs, from the first entry on: of everything, and of the programs."""
        with Cluster(self._installed, self._work / "filled") as cluster:
            cluster.create()
            filling.whole(cluster.data)
            cluster.quorumbook("config", "limit", "resume_seconds", "1")
            cluster.quorumbook("down")
            cluster.up()  # The exchange pauses for a second.
            time.sleep(2)
        _keep_history(cluster.data, folder / "filled")
        with Cluster(self._installed, self._work / "used") as cluster:
            cluster.create()
            for name in ("cookbook.py", "market_maker.py", "operator_day.py", "raw_client.py"):
                cluster.run(self._programs / name)
        _keep_history(cluster.data, folder / "programs")

    def _vault(self, history: Path) -> dict[str, Any]:
        """Put money into a vault: one batch is final, others are in every stage before that."""
        data = self._work / "vault"
        with Cluster(self._installed, data) as cluster:
            run = cluster.quorumbook
            cluster.create("--chain", "dev")
            run("config", "limit", "batch_seconds", "1")
            run("account", "create", "alice", "--deposit", "1000")
            run("account", "create", "bob", "--deposit", "500")
            run("event", "create", "Cup", "--exclusive")
            run("market", "create", "1", "Ajax")
            run("market", "create", "1", "Bari")
            run("event", "create", "Weather", "--independent")
            run("market", "create", "2", "Rain")
            for market in "123":
                run("market", "open", market)
            _trade(cluster, "1", "0.4", "10", "7")
            _trade(cluster, "3", "0.3", "100", "40")
            run("account", "withdraw", "alice", "100")
            until_final(cluster)
            run("settlement", "claim", "alice", "--now")
            run("down")
            _keep_history(data, history)
            settlers = cluster.up()["settlement"]
            for name in ("settler-2", "settler-3"):
                subprocess.run(["kill", str(settlers[name])], check=True)
            time.sleep(2)
            _trade(cluster, "2", "0.2", "50", "25")
            time.sleep(2)  # The batch is complete, and one of three settlers signs it.
            with suppress(BrokenError):  # One of three sees this deposit, which is not enough.
                run("account", "deposit", "alice", "50", seconds=10)
            run("snapshot", "create")
            run("account", "withdraw", "bob", "30")
            _trade(cluster, "3", "0.35", "10", "10")
        pack(data, self._release.archive("vault-data"))
        state = self._state(self._installed, "vault-data", "settled", seconds=20)
        del state["venue"]  # Settlers open sessions.
        nodes = sorted(data.glob("node-*"))
        return {"nodes": replayed(self._installed, *nodes), "state": state}


def _write_all_settings(installed: Installed, file: Path) -> None:
    """Write every setting into a node's file."""
    settings = json.loads(installed.quorumbook("config", "check", file, "--json"))
    settings["data"] = "."
    members = settings.pop("members")
    lines = [
        f"{name} = {json.dumps(one)}" for name, one in settings.items() if not isinstance(one, dict)
    ]
    tables = [(f"[{name}]", one) for name, one in settings.items() if isinstance(one, dict)]
    for heading, table in [*tables, *(("[[members]]", member) for member in members)]:
        lines += ["", heading, *(f"{name} = {json.dumps(one)}" for name, one in table.items())]
    file.write_text("\n".join(lines) + "\n")


def _keep_history(data: Path, folder: Path) -> None:
    """Copy what an audit of a stopped node reads."""
    node = data / "node-1"
    shutil.copytree(node / "journal", folder / "journal")
    for name in ("genesis.bin", "state.lmdb", "state.lmdb.seal"):
        shutil.copy2(node / name, folder / name)


def _trade(cluster: Cluster, market: str, price: str, bid: str, taken: str) -> None:
    """Have alice bid for YES, and bob take some of it."""
    place = ("order", "place")
    other = f"{1 - float(price):.2f}"
    yes = ("--market", market, "--buy", "yes", "--price", price, "--shares", bid)
    no = ("--market", market, "--buy", "no", "--price", other, "--shares", taken)
    cluster.quorumbook(*place, "alice", *yes)
    cluster.quorumbook(*place, "bob", *no)


def _pack_client(archive: Path) -> None:
    """Write this version's client, as its users have it installed."""

    def sources(member: tarfile.TarInfo) -> tarfile.TarInfo | None:
        is_source = member.isdir() or member.issym() or member.name.endswith((".py", ".pyi"))
        return packed_member(member) if is_source else None

    with tarfile.open(archive, "w:xz", preset=9) as packed:
        for name in _CLIENT:
            packed.add(ROOT / name, name, filter=sources)


def _changed(now: dict[str, Any], later: dict[str, Any]) -> dict[str, Any]:
    """Return the parts of `later` that differ; of accounts and markets, only those numbers."""
    changed: dict[str, Any] = {}
    for name, part in later.items():
        if name == "history" or part == now[name]:
            continue
        changed[name] = part
        if name in {"accounts", "markets"}:
            changed[name] = {key: one for key, one in part.items() if one != now[name][key]}
    return changed


def main() -> None:
    """Add a release."""
    parser = argparse.ArgumentParser(prog="python -m tests.released.adding", description=__doc__)
    parser.add_argument("name", help="the release's folder, such as its version or commit")
    name = parser.parse_args().name
    if (RELEASES / name).exists():
        parser.error(f"{RELEASES / name} exists: the files of a release never change")
    with tempfile.TemporaryDirectory(prefix="release-") as scratch:
        Addition(Release(RELEASES / name), Path(scratch)).write()
    print(f"{RELEASES / name}: commit it, and check it with `python -m tests.released`")


if __name__ == "__main__":
    main()

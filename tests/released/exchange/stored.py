"""Opens the stored exchange, and asks it the questions whose answers a release keeps."""

import json
import re
import time
from http import HTTPStatus
from itertools import count, takewhile
from pathlib import Path
from typing import Any, Final

from tests.released.exchange.markets_files import RAIN, RUNNING
from tests.released.installed import BrokenError, Cluster, Installed, unpack_cluster
from tests.released.release import Release
from tests.released.web.callers import Caller
from tests.released.web.databases import web_address

STORE: Final = "store"
OTHER_FILES: Final = "markets-files"
"""Both are folders in that of the cluster."""
_WAIT_SECONDS: Final = 180
_TERMS: Final = (
    *("id", "event", "name", "log_name", "tick", "fee", "opens_at", "closes_at", "starts_at"),
    *("challenge_seconds", "resolver_quorum", "rules", "rules_hash", "rules_changed"),
    *("text_changes", "source", "category", "series", "result", "evidence"),
)
_POINT: Final = ("store_id", "genesis_hash", "log_index", "chain_digest", "state_digest")


def unpacked(release: Release, installed: Installed, data: Path) -> Cluster:
    """Return a stopped copy of the exchange in a new folder."""
    unpack_cluster(release.archive("exchange-data"), data)
    name_markets_file(data, data / RUNNING)
    return Cluster(installed, data)


def name_markets_file(data: Path, file: Path) -> None:
    """Change the path that `up` remembers: an archive cannot know where it will be unpacked."""
    record = data / "markets.json"
    content = {**json.loads(record.read_text()), "file": str(file)}
    record.write_text(json.dumps(content, separators=(",", ":")))
    if (saved := data / "exchange.toml").exists():  # Releases up to 0.8.0 have none.
        saved.write_text(re.sub(r"(?m)^markets = .*", f'markets = "{file}"', saved.read_text()))


def shorten_store_path(data: Path) -> None:
    """Take this machine's path out of the nodes' notes about the store."""
    for note in data.glob("node-*/backup/stores/*"):
        note.write_text(re.sub(rf"/\S*/{STORE}\b", STORE, note.read_text()))


def markets(cluster: Cluster) -> dict[str, Any]:
    """Return the terms and the result of each market, by its name in the log."""
    nobody = Caller(web_address(cluster.data))
    answers = (nobody.send("GET", f"/v1/markets/{number}") for number in count(1))
    found = (one.body for one in takewhile(lambda one: one.status == HTTPStatus.OK, answers))
    return {one["log_name"]: {name: one[name] for name in _TERMS} for one in found}


def understood(cluster: Cluster) -> dict[str, Any]:
    """Return the markets that each of the other files describes."""
    found = {}
    for file in sorted((cluster.data / OTHER_FILES).iterdir()):
        if file.name.startswith("series"):
            periods = json.loads(cluster.installed.quorumbook("series", "show", file, "--json"))
            # The scheduler writes the rules of new markets, and may word them differently.
            found[file.name] = [{**one, "rules": {}} for one in periods]
        else:
            found[file.name] = cluster.ask("market", "import", file, "--dry-run")["markets"]
    return found


def restored_point(cluster: Cluster, target: Path, *options: str | Path) -> dict[str, Any]:
    """Restore the store into a new folder, up to any `--to-index`; return the digests there."""
    end = () if "--to-index" in options else ("--latest",)
    words = ("backup", "restore", cluster.data / STORE, target, *end, "--json")
    point = json.loads(cluster.installed.quorumbook(*words, *options))
    return {name: point[name] for name in _POINT}


def new_agent(cluster: Cluster, name: str, hours: int = 24) -> dict[str, Any]:
    """Give alice an agent, and return the entry that starts its MCP server."""
    printed = cluster.ask("agent", "create", "alice", name, "--spend", "50", "--hours", str(hours))
    entry: dict[str, Any] = printed["mcpServers"]["quorumbook"]
    return entry


def until_quoted(cluster: Cluster) -> None:
    """Wait until the market maker offers shares, and all programs report that they work."""
    nobody, deadline = Caller(web_address(cluster.data)), time.monotonic() + _WAIT_SECONDS
    while True:
        programs = cluster.ask("status")["markets"]
        failing = [f"{one['name']}: {one['health']}" for one in programs if one["health"] != "ok"]
        if not failing and nobody("GET", f"/v1/markets/{RAIN}")["ask"]:
            return
        if time.monotonic() > deadline:
            raise BrokenError("\n".join(failing) or "the market maker does not quote")
        time.sleep(1)

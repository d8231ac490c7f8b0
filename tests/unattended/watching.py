"""Reads Prometheus's alerts, and what each program uses. It changes nothing."""

import json
import os
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Any, Final
from urllib.parse import quote

from quorumbook.cluster.operations.public_file.placement import PROMETHEUS_PORT
from quorumbook.node.confirmation.history import POINTS_KEPT
from quorumbook.node.machine import DIGESTS_KEPT
from tests.support.namespaces.hosts import SERVER
from tests.unattended.growth import Sample
from tests.unattended.record import Alert

BUFFERED_BYTES: Final = (
    "quorumbook_event_journal_bytes + quorumbook_journal_bytes"
    " + 180 * (quorumbook_last_index - quorumbook_checkpoint_index)"
    f" + 170 * clamp_max(quorumbook_last_index, {DIGESTS_KEPT})"
    f" + 96 * clamp_max(quorumbook_last_index, {POINTS_KEPT})"
)
"""A node's events and log, the Python objects of each entry, and those of the last digests.

Nodes under a steady load took 186 and 173 bytes for these objects. With signed commands, a node
also keeps the last points of its history, each a tuple of 64 bytes and an integer of 32.
"""
_TIMED_UNITS: Final = ("-sync", "-dump", "-backup-trial")
"""A timer starts these, and they end when their job is done."""


def _ask(path: str) -> Any:
    connection = HTTPConnection(f"10.0.0.{SERVER}", PROMETHEUS_PORT, timeout=5)
    with closing(connection), suppress(OSError, HTTPException, ValueError, KeyError):
        connection.request("GET", f"/api/v1/{path}")
        return json.load(connection.getresponse())["data"]
    return None


def leader() -> int | None:
    """Return the last number of the leader's address, if Prometheus knows one."""
    answer = _ask("query?query=quorumbook_is_leader==1")
    if not answer or not answer["result"]:
        return None
    return int(answer["result"][0]["metric"]["instance"].partition(":")[0].rpartition(".")[2])


def _buffered_megabytes(node: int) -> float:
    """Return 0 if Prometheus does not know: then all of the node's memory is judged."""
    answer = _ask(f"query?query={quote(BUFFERED_BYTES)}")
    for one in answer["result"] if answer else ():
        if one["metric"]["instance"].startswith(f"10.0.0.{10 + node}:"):
            return float(one["value"][1]) / 1e6
    return 0.0


def active_alerts() -> dict[Alert, bool] | None:
    """Return whether each alert fires, or is only pending; None if Prometheus does not answer."""
    answer = _ask("alerts")
    if answer is None:
        return None
    return {
        _alert(**one["labels"]): one["state"] == "firing"
        for one in answer["alerts"]
        if one["labels"]["alertname"] != "Watchdog"
    }


def _alert(alertname: str, severity: str, **labels: str) -> Alert:
    subject = (value for name, value in labels.items() if name not in {"cluster", "job", "node"})
    return Alert(alertname.removeprefix("Quorumbook"), " ".join(subject), severity)


def samples_of(cgroup: Path) -> Iterator[tuple[str, Sample]]:
    """Yield what each of the exchange's units on a machine uses."""
    for folder, _, _ in os.walk(cgroup):
        unit = Path(folder)
        if unit.match("quorumbook-*.service") and not unit.stem.endswith(_TIMED_UNITS):
            with suppress(OSError, IndexError):  # It has just ended.
                pids = map(int, (unit / "cgroup.procs").read_text().split())
                name, sample = unit.stem.removeprefix("quorumbook-"), sample_of(list(pids))
                program, _, number = name.partition("@")
                if program == "node":
                    sample = sample._replace(buffered=_buffered_megabytes(int(number)))
                yield name, sample


def sample_of(pids: list[int]) -> Sample:
    """Add up some processes. Mapped files do not count, because the kernel can drop them."""
    kilobytes = files = ticks = 0
    starts = []
    for pid in pids:
        process = Path("/proc", str(pid))
        status = (process / "status").read_text()
        kilobytes += sum(int(status.split(one)[1].split()[0]) for one in ("RssAnon:", "VmSwap:"))
        files += len(list((process / "fd").iterdir()))
        fields = (process / "stat").read_text().rpartition(")")[2].split()
        ticks += int(fields[11]) + int(fields[12])
        starts.append((int(fields[19]), pid))
    starts.sort()
    seconds = ticks / os.sysconf("SC_CLK_TCK")
    return Sample(time.time(), starts[0][1], kilobytes * 1_024 / 1e6, files, seconds)

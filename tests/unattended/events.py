"""The ordinary things that happen to an exchange. Each lasts as long as its block."""

import os
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Final, NamedTuple

from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.journal.journal_segment import SEGMENT_HEADER_SIZE, segment_name
from quorumbook.node.consensus.journal.synced_position import POSITION_FILE, read_position
from tests.support.namespaces.hosts import SERVER
from tests.unattended.site import NODES, SERVERS, Site
from tests.unattended.watching import leader


class Outage(NamedTuple):
    """A kind of event. It lasts `seconds`, but at most 3/4 of the time between events."""

    during: Callable[[Site], AbstractContextManager[None]]
    seconds: int
    spares_traders: bool = False
    """Whether the traders' requests must be served throughout."""
    logs: str = ""
    """A program and the warning that it must log, which proves that the event has hit it."""


@contextmanager
def _provider(site: Site, failure: str) -> Iterator[None]:
    before = site.services.failed_calls
    site.services.first_provider = failure
    yield
    site.services.first_provider = "works"
    assert site.services.failed_calls > before, "no program has asked the failing provider"


@contextmanager
def _sources(site: Site) -> Iterator[None]:
    site.services.are_sources_down = True
    yield
    site.services.are_sources_down = False


@contextmanager
def _database(site: Site) -> Iterator[None]:
    site.team.machines[SERVER].run("systemctl stop postgresql 'postgresql@*'")
    yield
    site.team.machines[SERVER].run("systemctl start postgresql")


def _leader() -> int:
    for _ in range(60):
        if number := leader():
            return number
        time.sleep(1)
    raise AssertionError("Prometheus has known no leader for a minute")


def _leaders_machine(site: Site) -> AbstractContextManager[None]:
    return site.switched_off([_leader()], is_orderly=True)


def _leaders_power(site: Site) -> AbstractContextManager[None]:
    return site.switched_off([_leader()], is_orderly=False)


@contextmanager
def _truncated_journal(site: Site) -> Iterator[None]:
    """Crash a follower's machine, and cut off half of the synced records in its newest segment."""
    follower = min(set(NODES) - {_leader()})  # The first nodes also have a backup program.
    folder = site.node_folder(follower)
    with site.switched_off([follower], is_orderly=False):
        synced = read_position(FileSystem(), folder / POSITION_FILE)
        assert synced is not None
        segment = folder / "journal" / segment_name(synced.segment)
        os.truncate(segment, (SEGMENT_HEADER_SIZE + synced.offset) // 2)
        yield


@contextmanager
def _bucket_down(site: Site) -> Iterator[None]:
    site.bucket.kill()
    yield
    site.bucket.start()


@contextmanager
def _flood(site: Site) -> Iterator[None]:
    site.is_flooded = True
    try:
        yield
    finally:
        site.is_flooded = False


EVENTS: Final = {
    "crash-leader": Outage(_leaders_power, 90),
    "reboot-leader": Outage(_leaders_machine, 90),
    "reboot-all": Outage(lambda site: site.switched_off(SERVERS, is_orderly=True), 30),
    "flood": Outage(_flood, 180, spares_traders=True),
    "truncated-journal": Outage(_truncated_journal, 30, logs="node: journal_truncated"),
    "provider-hangs": Outage(lambda site: _provider(site, "hangs"), 220, spares_traders=True),
    "sources": Outage(_sources, 220, logs="resolver: live_price_missing"),
    "bucket": Outage(lambda site: site.bucket.frozen(), 120, spares_traders=True),
    "provider-refuses": Outage(lambda site: _provider(site, "refuses"), 220, spares_traders=True),
    "database": Outage(_database, 30),
    "bucket-down": Outage(_bucket_down, 120, spares_traders=True, logs="backup: backup_failed"),
    "crash-all": Outage(lambda site: site.switched_off(SERVERS, is_orderly=False), 30),
}
"""An hour has all of them. Most restarts come early, because their alert lasts for 30 minutes.

The flood follows `reboot-all`, so that it ends within the nodes' warm-up. It fills their buffers
fast, and in a judged quarter, the allowance for them could hide a leak.
"""

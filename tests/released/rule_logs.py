"""Stores logs that guard released trading rules: `python -m tests.released.rule_logs`.

Run it once, when `RELEASED_RULES` is raised. It runs the engine's tests with this module as a
plugin, and keeps the log of each venue in them. Each log is then applied under the new rules,
whatever rules its test chose. The file has the digests of the replies, events and final state.
"""

import lzma
import os
import sys
from pathlib import Path
from typing import Any, Final

import msgspec
import pytest
from blake3 import blake3

from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.engine.venue import Venue
from quorumbook.node.rules_build import RELEASED_RULES
from tests.released.release import RELEASES
from tests.support.engine.venue_driver import VenueDriver

_TESTS: Final = "tests/node/engine"
_LOG_BYTES_MAX: Final = 300_000
_LOGS_A_TEST: Final = 6
"""A property test makes many similar ones."""


class StoredLog(msgspec.Struct, frozen=True, array_like=True):
    """A log from its genesis on, and the digest of everything that it caused."""

    test: str
    cluster_id: bytes
    shard: int
    operator_key: bytes
    limits: tuple[int, ...]
    entries: tuple[tuple[int, bytes], ...]
    digest: bytes = b""


def logs_file(rules: int) -> Path:
    """Return the file with the logs of these rules."""
    return RELEASES / f"rules-{rules}" / "logs.msgpack.xz"


def read_logs(rules: int) -> list[StoredLog]:
    """Return the logs that were stored for these rules."""
    content = lzma.decompress(logs_file(rules).read_bytes())
    return msgspec.msgpack.decode(content, type=list[StoredLog])


def replay_digest(log: StoredLog, rules: int) -> bytes:
    """Apply the log under these rules; return a digest of its replies, events and final state."""
    venue = Venue(Genesis(log.cluster_id, log.shard, log.operator_key, log.limits, rules))
    digest = blake3()
    for index, group in log.entries:
        venue.apply(index, group)
        digest.update(venue.replies + venue.digest)
    checkpoint = venue.freeze()
    while not checkpoint.step(1_000):
        pass
    return digest.update(checkpoint.state_digest).digest(16)


class Recorder:
    """A pytest plugin that keeps the longest logs of each test."""

    def __init__(self) -> None:
        self.logs: dict[object, StoredLog] = {}

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_call(self, item: pytest.Item) -> Any:
        """Run a test, and collect the logs of the drivers that it created."""
        drivers: list[VenueDriver] = []
        create = VenueDriver.__init__

        def noted(driver: VenueDriver, *arguments: Any, **options: Any) -> None:
            create(driver, *arguments, **options)
            drivers.append(driver)

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(VenueDriver, "__init__", noted)
            result = yield
        short = [driver for driver in drivers if _size(driver) <= _LOG_BYTES_MAX]
        for driver in sorted(short, key=_size)[-_LOGS_A_TEST:]:
            first, entries = driver.genesis, tuple(driver.log)
            genesis = (first.cluster_id, first.shard, first.operator_public_key, first.limits)
            self.logs.setdefault((genesis, entries), StoredLog(item.name, *genesis, entries))
        return result


def _size(driver: VenueDriver) -> int:
    return sum(len(group) for _, group in driver.log)


def main() -> None:
    """Write the logs of the newest released rules."""
    file, recorder = logs_file(RELEASED_RULES), Recorder()
    if file.exists():
        sys.exit(f"{file} exists: the logs of released rules never change")
    os.environ["HYPOTHESIS_PROFILE"] = "brief"
    if pytest.main([_TESTS], plugins=[recorder]) != 0:
        sys.exit("nothing was stored, because a test failed")
    logs = [
        msgspec.structs.replace(log, digest=replay_digest(log, RELEASED_RULES))
        for log in recorder.logs.values()
    ]
    file.parent.mkdir(exist_ok=True)
    file.write_bytes(lzma.compress(msgspec.msgpack.encode(logs), preset=9))
    print(f"{file}: {len(logs):,} logs, {sum(len(log.entries) for log in logs):,} entries")


if __name__ == "__main__":
    main()

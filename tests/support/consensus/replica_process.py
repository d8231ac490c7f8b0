"""A replica process with the simplest state machine: a list of log entries.

Run it as `python -m tests.support.consensus.replica_process NODE DIRECTORY PEER_PORT...
CLIENT_PORT`, with three peer ports. Clients send lines of JSON. Options follow the ports:
`--recovering`, `--silence=SECONDS` (idle connection timeout), `--loading=SECONDS` (time to load a
snapshot) and `--snapshot-every=GROUPS`.
"""

import asyncio
import json
import os
import sys
import time
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

import uvloop
from blake3 import blake3

from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.consensus.replica import Replica, ReplicaOwner
from tests.support.consensus.owners import FIRST_RULES_ONLY, QUIET_REPLICA_OWNER

DEADLINE = 20.0
SNAPSHOT_EVERY = 100
TIMING = Timing(margin_bytes=20_000, gossip=0.05, handshake=2.0)


class Position(NamedTuple):
    """Where a snapshot ends."""

    index: int  # type: ignore[assignment]  # a field here, not tuple's method
    term: int
    stamp_ns: int = 0


class ListSnapshots:
    """The groups up to one index, in a file: position, then one group a line."""

    def __init__(self, directory: Path) -> None:
        """Keep it in `directory`."""
        self.path = directory / "state"

    def latest(self) -> Position | None:
        """Return where it ends."""
        if not self.path.exists():
            return None
        with self.path.open("rb") as file:
            return Position(*map(int, file.readline().split()[:3]))

    def members(self) -> bytes:
        """Return the member list in it, b"" for none."""
        words = self.path.read_bytes().partition(b"\n")[0].split() if self.path.exists() else []
        return bytes.fromhex(b"".join(words[3:]).decode())

    def load(self) -> list[bytes]:
        """Return the groups in it."""
        return self.path.read_bytes().split(b"\n")[1:-1] if self.path.exists() else []

    def commit(self, position: Position, groups: list[bytes], members: bytes = b"") -> None:
        """Replace it, durably."""
        new = self.path.with_suffix(".new")
        with new.open("wb") as file:
            file.write(b"%d %d %d %s\n" % (*position, members.hex().encode()))
            file.writelines(group + b"\n" for group in groups)
            file.flush()
            os.fsync(file.fileno())
        self._rename(new)

    def _rename(self, new: Path) -> None:
        new.rename(self.path)
        directory = os.open(self.path.parent, os.O_RDONLY)
        os.fsync(directory)
        os.close(directory)

    def copy(self) -> tuple[Path, bytes, int]:
        """Return a copy for a peer."""
        data = self.path.read_bytes()
        target = self.path.with_suffix(f".copy{blake3(data).hexdigest()[:8]}{os.urandom(4).hex()}")
        target.write_bytes(data)
        return target, blake3(data).digest(), len(data)

    def install(self, file: Path, blake3: bytes, size: int) -> Position:
        """Replace it by a peer's."""
        assert file.stat().st_size == size
        assert len(blake3) == 32
        self._rename(file)
        latest = self.latest()
        assert latest is not None
        return latest


class ListMachine:
    """A state machine that appends entries to a list, and queues proposals for the leader."""

    def __init__(self, directory: Path) -> None:
        """Start from the snapshot in `directory`."""
        self.snapshots = ListSnapshots(directory)
        self.groups = self.snapshots.load()
        self.waiting: list[bytes] = []
        self.asked: dict[bytes, asyncio.Future[int]] = {}
        self.since_snapshot = 0
        self.replica: Replica
        self.digests: dict[int, bytes] = {}
        self.divergences = 0
        self.loading_seconds = 0.0
        self.snapshot_every = SNAPSHOT_EVERY

    def apply(self, index: int, term: int, group: bytes) -> None:
        """Append the group."""
        self.groups.append(group)
        asked = self.asked.pop(group, None)
        if asked is not None and not asked.done():
            asked.set_result(len(self.groups))
        self.since_snapshot += 1
        if self.since_snapshot >= self.snapshot_every:
            self.since_snapshot = 0
            listed = self.replica.membership_at(index)
            members = listed.encode() if listed.version else b""
            self.snapshots.commit(Position(index, term), self.groups, members)
            asyncio.get_running_loop().call_soon(self.replica.snapshot_committed, index)

    def restore_from(self, snapshot_file: Path) -> None:
        """Load what was installed."""
        del snapshot_file
        time.sleep(self.loading_seconds)  # Block the loop, as loading a real snapshot does.
        self.groups = self.snapshots.load()

    def has_entry(self) -> bool:
        """Return whether a proposal is queued."""
        return bool(self.waiting)

    def take_entry(self, max_bytes: int) -> bytes | None:
        """Return the next queued proposal, if any."""
        del max_bytes
        return self.waiting.pop(0) if self.waiting else None

    def digest(self) -> str:
        """Return a digest of all groups."""
        return blake3(b"\n".join(self.groups)).hexdigest()

    async def propose(self, group: bytes) -> int:
        """Propose `group`, and return its position in the list once it is applied here.

        Raises TimeoutError, because a leader that is deposed may never apply it.
        """
        future: asyncio.Future[int] = asyncio.get_running_loop().create_future()
        self.asked[group] = future
        self.waiting.append(group)
        self.replica.schedule_pass()
        async with asyncio.timeout(DEADLINE):
            return await future


def make_replica(
    node: int,
    directory: Path,
    ports: list[int],
    machine: ListMachine,
    *,
    recovering: bool = False,
    **more: Any,
) -> Replica:
    """Return a replica of a cluster on the loopback, not started.

    `more` has arguments of the replica, and callbacks of its owner.
    """
    callbacks = {name: more.pop(name) for name in ReplicaOwner._fields if name in more}
    owner = QUIET_REPLICA_OWNER._replace(snapshot_members=machine.snapshots.members)
    options: dict[str, Any] = {
        "genesis_hash": b"g" * 32,
        "cluster_keys": lambda: (b"k" * 32,),
        "timing": TIMING,
        "rules": FIRST_RULES_ONLY,
        "members": {number: ("127.0.0.1", port) for number, port in enumerate(ports, 1)},
        **more,
    }
    machine.replica = Replica(
        node=node,
        directory=directory,
        machine=machine,
        source=machine,
        snapshots=machine.snapshots,
        owner=owner._replace(**callbacks),
        recovering=recovering,
        **options,
    )
    return machine.replica


async def _answer(machine: ListMachine, words: dict[str, Any]) -> dict[str, Any]:
    replica = machine.replica
    if words["ask"] == "propose":
        if not replica.ready:
            return {"error": "not leader", "leader": replica.leader}
        async with asyncio.timeout(1):
            return {"place": await machine.propose(words["group"].encode())}
    if words["ask"] == "groups":
        return {"groups": [group.decode() for group in machine.groups]}
    return {
        "ready": replica.ready,
        "applied": replica.applied_index,
        "count": len(machine.groups),
        "digest": machine.digest(),
        "recovering": replica.recovering,
        "snapshots": replica.guard.receiver.installed,
    }


def _number(option: str, usual: float) -> float:
    given = [word.partition("=")[2] for word in sys.argv if word.startswith(f"{option}=")]
    return float(given[0]) if given else usual


async def main() -> None:
    """Serve until killed."""
    node, directory, ports = int(sys.argv[1]), Path(sys.argv[2]), list(map(int, sys.argv[3:6]))
    directory.mkdir(parents=True, exist_ok=True)
    machine = ListMachine(directory)
    machine.loading_seconds = _number("--loading", 0.0)
    machine.snapshot_every = int(_number("--snapshot-every", SNAPSHOT_EVERY))
    timing = replace(TIMING, silence_timeout=_number("--silence", TIMING.silence_timeout))
    recovering = "--recovering" in sys.argv
    replica = make_replica(node, directory, ports, machine, recovering=recovering, timing=timing)
    await replica.start()

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        while line := await reader.readline():
            try:
                answer = await _answer(machine, json.loads(line))
            except TimeoutError:
                answer = {"error": "unknown"}
            writer.write(json.dumps(answer).encode() + b"\n")
        writer.close()

    await asyncio.start_server(serve, "127.0.0.1", int(sys.argv[6]), limit=1 << 26)
    await asyncio.Event().wait()


if __name__ == "__main__":
    uvloop.run(main())

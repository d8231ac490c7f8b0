"""The engine alone: a flow applied in groups, decoding, events and chain digest included.

`python -m tests.benchmarks.engine [--vault] [FLOW]`.

Prints one JSON object: runs in commands a second, and the chain digest, by which two forms show
that they did the same. With `--vault`, each run is followed by one whose money is a vault's, and
`vault_per_second` says how fast those were.
"""

import gc
import json
import sys
from pathlib import Path
from time import perf_counter_ns

from quorumbook.cluster.demo.load.flow import Flow, read_flow
from quorumbook.cluster.demo.load.flow_frames import FRAME_SIZE, PARTICIPANTS, encode
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.node._pure import build_form
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.engine.settlement.fallback_prices import FALLBACK_REVISION
from quorumbook.node.engine.settlement.pieces import ROOT_VERSION
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_session_open
from tests.support.commands.frames import records_of

OPERATOR_KEY = bytes(range(32))
REPLICA_KEY = bytes(range(32, 64))
GROUP_COMMANDS = 500
FULL_GROUP_COMMANDS = 4_000
LOG_COMMANDS = 400_000
RUNS = 5
SESSION = (1).to_bytes(8, "little")
DEPOSIT_MICRO_USDC = 10_000_000_000_000
STAMP_NS = 1_700_000_000_000_000_000


def main(arguments: list[str]) -> None:
    """Measure the flow in the file given, or a generated one, and print the result."""
    paired = "--vault" in arguments
    files = [argument for argument in arguments if argument != "--vault"]
    flow = read_flow(Path(files[0])) if files else generate_flow(100_000)
    print(json.dumps(measure(flow, paired=paired)))


def measure(flow: Flow, *, paired: bool = False) -> dict[str, object]:
    """Apply the whole flow `RUNS` times, each to a fresh venue, and return the speeds."""
    speeds: list[int] = []
    with_vault: list[int] = []
    digests: set[str] = set()
    venue = None
    for _ in range(RUNS):
        venue = _stage(flow, bound=False)
        speeds.append(_speed(venue, flow))
        digests.add(venue.digest.hex())
        if paired:
            bound = _stage(flow, bound=True)
            with_vault.append(_speed(bound, flow))
            assert bound.state.treasury.fills == venue.state.treasury.fills
    assert venue is not None
    rejections = {
        Code(number).name: count for number, count in enumerate(venue.rejections) if count
    }
    assert len(digests) == 1  # Every run must reach the same state.
    return {
        "form": build_form(),
        "flow": flow.name,
        "commands": len(flow.rows),
        "fills": venue.state.treasury.fills,
        "rejections": rejections,
        "group_commands": GROUP_COMMANDS,
        "per_second": speeds,
        "median": sorted(speeds)[len(speeds) // 2],
        "chain_digest": digests.pop(),
        **({"vault_per_second": with_vault} if paired else {}),
    }


def _speed(venue: Venue, flow: Flow) -> int:
    """Apply the flow, and return the commands per second."""
    operator = venue.session(1)
    assert operator is not None
    groups = _groups(flow, operator.next_sequence)
    gc.collect()
    gc.freeze()
    gc.disable()
    seconds = _apply(venue, groups)
    gc.enable()
    gc.unfreeze()
    return int(len(flow.rows) / seconds)


def _apply(venue: Venue, groups: list[bytes]) -> float:
    index = venue.log_index
    begun = perf_counter_ns()
    for group in groups:
        index += 1
        venue.apply(index, group)
    return (perf_counter_ns() - begun) / 1e9


def write_log(flow: Flow, folder: Path) -> None:
    """Write full entries for `engine_rounds`. A short flow is repeated in new markets."""
    times, markets = max(1, LOG_COMMANDS // len(flow.rows)), len(flow.runners)
    refs = max(row.ref for row in flow.rows) + 1
    rows = (
        row._replace(market=row.market + markets * turn, ref=row.ref and row.ref + refs * turn)
        for turn in range(times)
        for row in flow.rows
    )
    flow = Flow(flow.name, tuple(f"runner {one}" for one in range(times * markets)), tuple(rows))
    out = CommandFrames(1)
    setup = _setup(flow, out, bound=False)
    entries = _groups(flow, out.next_sequence, FULL_GROUP_COMMANDS)
    for name, groups in (("setup", setup), ("flow", entries)):
        for number, group in enumerate(groups):
            (folder / f"{name}-{number:06}").write_bytes(group)


def _stage(flow: Flow, *, bound: bool) -> Venue:
    venue = Venue(Genesis(b"benchmark-engine", 0, OPERATOR_KEY, default_limits(), NEWEST_RULES))
    out = CommandFrames(1)
    _apply(venue, _setup(flow, out, bound=bound))
    if bound:
        _fund_by_vault(venue, out)
    assert sum(venue.rejections) == 0  # The setup must have succeeded.
    return venue


def _setup(flow: Flow, out: CommandFrames, *, bound: bool) -> list[bytes]:
    opening = encode_session_open(OPERATOR_KEY, 8_192, bytes(32), bytes(64))
    out.event_create(True, flow.name[:64])
    for runner in flow.runners:
        out.market_create(1, 1, 0, 0, runner)
    for number in range(1, len(flow.runners) + 1):
        out.lifecycle(commands.MARKET_OPEN, number, 0)
    markets = _group_of(out)
    for number in range(1, PARTICIPANTS + 1):
        identity = number.to_bytes(32, "big")
        out.account_open(terms.NET, identity[12:], identity)
        if not bound:
            out.deposit(number, DEPOSIT_MICRO_USDC, number)
    return [build_entry([opening], 1, STAMP_NS), markets, _group_of(out)]


def _fund_by_vault(venue: Venue, out: CommandFrames) -> None:
    """Bind a vault whose account numbers are the venue's, with one replica that sees deposits."""
    first = (1).to_bytes(20, "big")
    out.vault_bind(1, b"vault".ljust(20, b"."), first, ROOT_VERSION, FALLBACK_REVISION)
    out.key_grant(terms.REPLICA, 0, REPLICA_KEY)
    venue.apply(4, _group_of(out))
    opening = encode_session_open(REPLICA_KEY, 8_192, bytes(32), bytes(64))
    venue.apply(5, build_entry([opening], 1, STAMP_NS))
    seen, value = CommandFrames(1), DEPOSIT_MICRO_USDC.to_bytes(32, "big")
    for number in range(1, PARTICIPANTS + 1):
        owner = number.to_bytes(20, "big")
        seen.inbox_seen(number, terms.DEPOSITED, number, owner, value, bytes(32))
    venue.apply(6, _group_of(seen, session=2))


def _group_of(out: CommandFrames, session: int = 1) -> bytes:
    records = records_of(session, out.take())
    return build_entry(records, len(records), STAMP_NS)


def _groups(flow: Flow, sequence: int, size: int = GROUP_COMMANDS) -> list[bytes]:
    """Return the flow as groups, numbered from `sequence` on."""
    frames = bytes(
        encode(flow.rows, range(1, PARTICIPANTS + 1), range(1, len(flow.runners) + 1), sequence)
    )
    records = [SESSION + frames[at : at + FRAME_SIZE] for at in range(0, len(frames), FRAME_SIZE)]
    parts = [records[at : at + size] for at in range(0, len(records), size)]
    return [build_entry(part, len(part), STAMP_NS + number) for number, part in enumerate(parts)]


if __name__ == "__main__":
    main(sys.argv[1:])

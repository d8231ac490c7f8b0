"""Property tests of the checkers: legal overlaps pass, and any single corruption is detected."""

import random

import msgspec
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.chaos.checkers.execution_table import ExecutionTable
from quorumbook.chaos.checkers.finding import ALTERED, LOST, REAL_TIME, TWICE
from quorumbook.chaos.checkers.log_record import records_of
from quorumbook.chaos.checkers.log_replay import LogReplay
from quorumbook.chaos.checkers.sequence_order import check_sequence_order
from quorumbook.chaos.history import Operation, Outcome
from quorumbook.node.consensus.log_entry import build_entry
from tests.support.chaos.checked_history import GAP_NS, History, Log, busy_run, history_of, judged
from tests.support.node.data_directories import GENESIS

RUNS = [busy_run(12, seed=seed) for seed in range(4)]
HORIZON_NS = 20 * GAP_NS

runs = st.sampled_from(RUNS)
seeds = st.integers(0, 2**32)


def overlapping(history: History, rng: random.Random) -> History:
    """Return `history` with other legal times: sent before the commit, answered after it."""
    width = rng.choice((0, GAP_NS // 2, 3 * GAP_NS, HORIZON_NS))
    stretched = [
        msgspec.structs.replace(
            operation,
            invoked_ns=operation.log_index * GAP_NS - rng.randint(1, 1 + width),
            returned_ns=operation.log_index * GAP_NS + rng.randint(1, 1 + width),
        )
        for operation in history
    ]
    # Some never hear back; some are read along the way.
    for place, operation in enumerate(stretched):
        if rng.random() < 0.1:
            stretched[place] = msgspec.structs.replace(
                operation, outcome=Outcome.UNKNOWN, returned_ns=0, log_index=0, code=0
            )
        if operation.log_index and rng.random() < 0.1:
            at = operation.log_index * GAP_NS
            stretched.append(
                Operation(
                    99,
                    0,
                    0,
                    b"",
                    at - rng.randint(0, width),
                    at + 1 + rng.randint(0, width),
                    Outcome.OK,
                    log_index=operation.log_index,
                )
            )
    rng.shuffle(stretched)
    return stretched


@given(run=runs, seed=seeds)
def test_correct_history_with_overlapping_operations_is_always_accepted(
    run: tuple[History, Log], seed: int
) -> None:
    history, log = run

    findings = judged(overlapping(history, random.Random(seed)), log)

    assert findings.examples == []


@given(run=runs, seed=seeds, field=st.sampled_from(("result", "filled", "log_index", "code")))
def test_altered_acknowledgement_is_always_detected(
    run: tuple[History, Log], seed: int, field: str
) -> None:
    history, log = run
    rng = random.Random(seed)
    history = overlapping(history, rng)
    place = rng.choice([n for n, op in enumerate(history) if op.sequence and op.log_index])
    original = history[place]
    value = getattr(original, field) + rng.choice((1, -1, 7, 1 << 40))
    if field == "code":
        value = 409 if original.code != 409 else 408
    if field == "log_index":
        value = max(1, value) if value != original.log_index else original.log_index + 1
    fields = {field: value}
    if field == "code":
        fields["outcome"] = Outcome.REJECTED
    history[place] = msgspec.structs.replace(original, **fields)

    findings = judged(history, log)

    assert value == getattr(original, field) or findings.found.get(ALTERED) == 1


@given(run=runs, seed=seeds)
def test_acknowledgement_moved_in_time_is_always_detected(
    run: tuple[History, Log], seed: int
) -> None:
    history, log = run
    rng = random.Random(seed)
    place = rng.randrange(len(history))
    moved = history[place]
    indexes = sorted({operation.log_index for operation in history})
    if moved.log_index == indexes[-1] or (rng.random() < 0.5 and moved.log_index != indexes[0]):
        earlier = rng.choice([index for index in indexes if index < moved.log_index])
        at = earlier * GAP_NS - 100
        times = {"invoked_ns": at - rng.randrange(50), "returned_ns": at + rng.randrange(50)}
    else:
        later = rng.choice([index for index in indexes if index > moved.log_index])
        at = later * GAP_NS + 100
        times = {"invoked_ns": at, "returned_ns": at + rng.randrange(50)}
    history = [*history]
    history[place] = msgspec.structs.replace(moved, **times)

    assert REAL_TIME in judged(history, log).found


@given(run=runs, seed=seeds)
def test_command_dropped_from_the_log_is_always_detected(
    run: tuple[History, Log], seed: int
) -> None:
    history, log = run
    rng = random.Random(seed)
    place = rng.choice([n for n, (_, group) in enumerate(log) if n and any(records_of(group))])
    index, group = log[place]
    records = list(records_of(group))
    del records[rng.randrange(len(records))]
    left = [record.session.to_bytes(8, "little") + record.frame for record in records]
    damaged = [*log]
    damaged[place] = (index, build_entry(left, len(left), index * 1_000_000))

    assert LOST in judged(history, damaged).found


@given(run=runs, seed=seeds)
def test_command_executed_twice_is_always_detected(run: tuple[History, Log], seed: int) -> None:
    _, log = run
    rng = random.Random(seed)
    _, group = rng.choice([entry for entry in log if any(records_of(entry[1]))][1:])
    twice = rng.choice(list(records_of(group)))
    retry = build_entry(
        [twice.session.to_bytes(8, "little") + twice.frame], 1, (log[-1][0] + 1) * 1_000_000
    )
    retried = [*log, (log[-1][0] + 1, retry)]
    assert judged(history_of(retried), retried).ok

    table = ExecutionTable()
    replay = LogReplay(GENESIS)
    for at, entry in retried:
        replies, _ = replay.apply(at, entry)
        if entry is retry:
            replies = replies[:24] + at.to_bytes(8, "little") + replies[32:]
        table.feed(at, entry, replies)
    assert table.findings.found == {TWICE: 1}


@given(seed=seeds)
def test_verdict_does_not_depend_on_the_order_of_the_history(seed: int) -> None:
    history, log = RUNS[0]
    rng = random.Random(seed)
    wrong = msgspec.structs.replace(history[9], filled=history[9].filled + 1)
    history = [*history[:9], wrong, *history[10:]]
    rng.shuffle(history)

    findings = check_sequence_order(history, log, GENESIS)

    assert findings.found == {ALTERED: 1}

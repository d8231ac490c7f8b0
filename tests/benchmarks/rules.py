"""What does each rule cost? `python -m tests.benchmarks.rules [RULE ...]`.

An order that rests and one that fills it, thousands of times, with one rule after another switched
on, and in a venue that is full. Counted are the machine's instructions inside `Venue.apply`, by
callgrind (Debian's `valgrind`): the same on a busy machine as on a quiet one. Clock and memory are
not in it.
"""

import gc
import json
import os
import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node._pure import build_form
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain import commands, limits, terms
from quorumbook.node.domain.rights import Rights
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import (
    encode_approve,
    encode_key_register,
    encode_session_open,
)
from quorumbook.node.wallet.approval import Approval
from quorumbook.node.wallet.registration import Registration, SigningDomain
from tests.benchmarks.stage import GROUP_COMMANDS, OPERATOR_KEY, Stage
from tests.support.commands.frames import records_of

PAIRS = 2_000
LOTS = 100
"""One share. Less would make an order tiny, which the engine counts and limits."""
ACCOUNTS = 30
"""Enough for MANY_ORDERS within the limit of each; the first two send the pairs."""
MANY_ORDERS = 1_000_000
MANY_MARKETS = 10_000
GROUP_PAIRS = 250
AGENT_KEYS = (b"a" * 32, b"b" * 32)
BROKER_KEY = b"c" * 32
HOUR_NS = 3_600_000_000_000
GROUP_FILE = "group"
APPLY = "CPyDef_venue___Venue___apply"
COLUMNS = ("rule", "instructions a command", "more than plain")


class Orders(NamedTuple):
    """The sessions and extra terms of the two orders of a pair."""

    keys: tuple[bytes, bytes] = (OPERATOR_KEY, OPERATOR_KEY)
    terms: dict[str, int] | None = None
    markets: int = 1
    """The number of markets that are used in turn."""
    slot: int = 0


def plain(_: Stage) -> Orders:
    """No rule but price, time and money."""
    return Orders()


def flat_fee(stage: Stage) -> Orders:
    """Takers pay 100 basis points."""
    return _schedule(stage, terms.FLAT, 0)


def curved_fee(stage: Stage) -> Orders:
    """Takers pay by p(1-p), makers get a quarter of it."""
    return _schedule(stage, terms.SHAPED, 2_500)


def grid(stage: Stage) -> Orders:
    """Finer prices near 0 and 1, and least sizes."""
    stage.frames.grid_set(1, 100, 400, 10, 1, 1)
    return Orders()


def guards(stage: Stage) -> Orders:
    """A price band, and a halt when fills move too far."""
    stage.frames.guards_set(1, 5_000, 1_000, 500, 80 * 10**9, 30 * 10**9)
    return Orders()


def bounds(stage: Stage) -> Orders:
    """Bounds on orders and positions of both accounts."""
    for account in (1, 2):
        stage.frames.bounds_set(terms.SCOPE_ACCOUNT, account, 0, 1_000, 1_000, 10**6, 10**12, 10**9)
    return Orders()


def order_terms(_: Stage) -> Orders:
    """The longer frame, with nothing in it."""
    return Orders(terms={})


def accept_by(_: Stage) -> Orders:
    """A time to accept the order by."""
    return Orders(terms={"accept_by_ns": 2**62})


def expiry(_: Stage) -> Orders:
    """The resting order has an expiry time."""
    return Orders(terms={"expiry_ns": 2**62})


def groups(stage: Stage) -> Orders:
    """Both are of an order group, which counts what they fill."""
    for account in (1, 2):
        stage.frames.order_group_set(account, 1, 10**9)
    return Orders(terms={"group": 1})


def amounts(_: Stage) -> Orders:
    """The taker buys for an amount of money."""
    return Orders(terms={"spend": 10**9})


def traders(stage: Stage) -> Orders:
    """Each owner uses its own key, which is rate-limited."""
    stage.frames.configure(limits.RATE_BURST, 10**8)
    stage.frames.configure(limits.RATE_REFILL, 10**6)
    return Orders(keys=((1).to_bytes(32, "big"), (2).to_bytes(32, "big")))


def agents(stage: Stage) -> Orders:
    """Agents' keys, whose every budget is set."""
    for account, key in enumerate(AGENT_KEYS, 1):
        stage.frames.agent_set(
            account, key, 10**12, 10**15, HOUR_NS, 10**15, 2**62, 10**6, 62, (1,)
        )
    return Orders(keys=AGENT_KEYS)


def approved(stage: Stage) -> Orders:
    """A broker's key, under approvals whose every budget is set."""
    stage.frames.key_grant(terms.BROKER, 0, BROKER_KEY)
    stage.run()
    for account in (1, 2):
        owner = account.to_bytes(20, "big")
        domain = SigningDomain(stage.venue.genesis.cluster_id)
        grant = Registration(domain, owner, BROKER_KEY, Rights.TRADE, 2**62, 1)
        body = Approval(grant, 1, 0, 0, HOUR_NS, 10**12, 10**15, (1,)).body(b"verified")
        record = encode_key_register(encode_approve(1, body))
        stage.apply(build_entry([record], 1, stage.venue.stamp_ns + 1))
    return Orders(keys=(BROKER_KEY, BROKER_KEY), slot=1)


def full_book(stage: Stage) -> Orders:
    """1,000,000 other orders rest in the market."""
    for number in range(MANY_ORDERS):
        account, price = number % (ACCOUNTS - 2) + 3, number % 2_000 + 1_000
        stage.frames.place(account, 1, number + 1, price, terms.BUY_YES, terms.GTC, LOTS)
        if number % GROUP_COMMANDS == 0:
            stage.run()
    return Orders()


def many_markets(stage: Stage) -> Orders:
    """There are 10,000 markets, and each pair is in another one."""
    for number in range(2, MANY_MARKETS + 1):
        if number % 200 == 2:
            stage.frames.event_create(False, f"event {number}")
        stage.frames.market_create((number + 198) // 200 + 1, 1, 0, 0, f"market {number}")
        stage.frames.lifecycle(commands.MARKET_OPEN, number, 0)
    for market in range(1, PAIRS + 1):  # The first trade in a market allocates a page.
        for account in (1, 2):
            stage.frames.place(account, market, 10**6 + market, 100, terms.BUY_YES, terms.GTC, LOTS)
            stage.frames.cancel(account, market, 0, 10**6 + market)
    return Orders(markets=PAIRS)


RULES: dict[str, Callable[[Stage], Orders]] = {
    rule.__name__: rule
    for rule in (
        *(plain, flat_fee, curved_fee, grid, guards, bounds),
        *(order_terms, accept_by, expiry, groups, amounts, traders, agents, approved),
        *(full_book, many_markets),
    )
}


def main(arguments: list[str]) -> None:
    """Count all rules in one process under callgrind, and print."""
    if arguments[:1] == ["--count"]:
        print(json.dumps({name: _instructions(name, Path(arguments[1])) for name in arguments[2:]}))
        return
    if build_form() != "compiled":
        raise SystemExit("counts compiled code only: `make build` with a C compiler first")
    names = list(dict.fromkeys(["plain", *(arguments or RULES)]))
    counts = {name: total / (2 * PAIRS) for name, total in count(names).items()}
    base = counts["plain"]
    rows = [
        (f"{name}: {RULES[name].__doc__}", f"{count:,.0f}", f"{count / base - 1:+.1%}")
        for name, count in counts.items()
    ]
    print_table(
        f"what a rule costs: {PAIRS:,} orders that rest, and as many that fill", COLUMNS, rows
    )
    print(json.dumps({name: round(count) for name, count in counts.items()}))


def _schedule(stage: Stage, shape: int, rebate_bps: int) -> Orders:
    stage.frames.schedule_create(shape, 100, 0, rebate_bps, 0)
    stage.frames.schedule_assign(1, 2)  # The first is the one that the market came with.
    return Orders()


def _apply_pairs(rule: Callable[[Stage], Orders]) -> None:
    """Apply all pairs of orders under a rule."""
    stage = Stage(ACCOUNTS, 1)
    orders = rule(stage)
    stage.run()
    opened = [encode_session_open(key, 8_192, bytes(32), bytes(64)) for key in orders.keys]
    stage.apply(build_entry(opened, 2, stage.venue.stamp_ns + 1))
    maker, taker = CommandFrames(1), CommandFrames(1)
    maker.slot = taker.slot = orders.slot
    for first in range(0, PAIRS, GROUP_PAIRS):
        for name in range(first + 1, first + GROUP_PAIRS + 1):
            market = name % orders.markets + 1
            _order(maker, orders, (1, market, name, 5_000, terms.BUY_YES, terms.GTC, LOTS))
            _order(taker, orders, (2, market, name, 5_000, terms.BUY_NO, terms.IOC, LOTS))
        records = [
            record
            for pair in zip(records_of(2, maker.take()), records_of(3, taker.take()), strict=True)
            for record in pair
        ]
        stage.apply(build_entry(records, len(records), stage.venue.stamp_ns + 10**9))
    assert sum(stage.venue.rejections) == 0
    assert stage.venue.state.treasury.fills == PAIRS


def _order(
    frames: CommandFrames, orders: Orders, order: tuple[int, int, int, int, int, int, int]
) -> None:
    if orders.terms is None:
        frames.place(*order)
        return
    *who, time_in_force, lots = order
    details = dict(orders.terms)
    if time_in_force == terms.IOC:
        details.pop("expiry_ns", 0)
    else:
        details.pop("spend", 0)
        time_in_force = terms.GTD if "expiry_ns" in details else time_in_force
    account, market, name, price, intent = who
    frames.place_with_terms(account, market, name, price, intent, time_in_force, lots, **details)


def count(names: list[str]) -> dict[str, int]:
    """Return the instructions of all pairs, by rule."""
    with TemporaryDirectory(prefix="quorumbook-rules-") as folder:
        command = [
            "valgrind",
            "--tool=callgrind",
            f"--toggle-collect={APPLY}",
            f"--dump-after={APPLY}",
            f"--callgrind-out-file={folder}/{GROUP_FILE}",
            *(sys.executable, "-m", "tests.benchmarks.rules", "--count", folder, *names),
        ]
        environment = {**os.environ, "PYTHONHASHSEED": "0"}
        try:
            done = subprocess.run(command, env=environment, check=True, capture_output=True)
        except FileNotFoundError:
            raise SystemExit(
                "counts with valgrind, which is not here: `apt install valgrind`"
            ) from None
    return dict(json.loads(done.stdout))


def _instructions(name: str, folder: Path) -> int:
    """Apply a rule's pairs; return what callgrind counted, in a numbered file for each group."""
    gc.disable()  # Otherwise chance would decide which rule pays for a collection.
    _apply_pairs(RULES[name])
    last = len(list(folder.glob(f"{GROUP_FILE}.*")))
    first = last - PAIRS // GROUP_PAIRS + 1
    files = [folder / f"{GROUP_FILE}.{number}" for number in range(first, last + 1)]
    totals = [re.findall(r"^totals: (\d+)$", file.read_text(), re.MULTILINE) for file in files]
    return sum(int(total) for (total,) in totals)  # Exactly one in each, or nothing was counted.


if __name__ == "__main__":
    main(sys.argv[1:])

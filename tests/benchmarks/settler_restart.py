"""Measures the processor time of a settler's and an audit's start. It needs no cluster.

    python -m tests.benchmarks.settler_restart [ACCOUNTS ...]

Each account has two positions, among a market for each 50 accounts. A batch has a minute of 22
fills a second.
"""

import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from pathlib import Path
from random import Random
from statistics import median
from tempfile import TemporaryDirectory
from time import process_time

from quorumbook.cluster.runtime.chain.payload import MarketMoved, Payload, PoolBegun, PoolMoved
from quorumbook.cluster.runtime.chain.vault_chain import Header, VaultSettings
from quorumbook.cluster.services.settlement.ledger.ledger import Totals
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.settler.batch_files import BatchFiles, SavedBatch
from quorumbook.cluster.services.settlement.settler.root_verifier import STATE_EVERY
from quorumbook.cluster.services.settlement.state_tree.encoding import decode
from quorumbook.cluster.services.settlement.state_tree.root_ledger import (
    Inbox,
    RootLedger,
    SealedBatch,
)
from quorumbook.cluster.services.settlement.state_tree.solvency import Solvency

TERMS = VaultSettings(1, b"v" * 20, (1).to_bytes(20), 2, (), 1, 3)
FILLS = 22 * 60
DEPOSIT = 10**10
NOT_FINAL = 20
"""Batches of the 20 minutes that Arbitrum takes to become final."""


def trades(random: Random, pairs: Iterable[int], markets: int) -> Payload:
    """Have the even account of each pair buy YES at 0.50, and the odd one NO."""
    moved: defaultdict[int, Counter[int]] = defaultdict(Counter)
    cash: Counter[int] = Counter()
    for pair in pairs:
        market, lots = random.randint(1, markets), random.randint(1, 9_999)
        for account, change in ((2 * pair, lots), (2 * pair + 1, -lots)):
            moved[market][account] += change
            cash[account] -= 5_000 * lots
    pools = [
        PoolMoved(market, 0, (MarketMoved(market, tuple(sorted(changes.items()))),))
        for market, changes in sorted(moved.items())
    ]
    return Payload(moved=tuple(pools), cash=tuple(sorted(cash.items())))


def seal(books: RootLedger, *pieces: Payload) -> SealedBatch:
    """Seal the next batch."""
    ledger = books.ledger
    place = (ledger.sequence + 1, 1, ledger.inbox_count, ledger.inbox_hash, ledger.last_batch)
    return books.seal(Header(*place, bytes(32), bytes(32)), pieces)


def funded(accounts: int) -> RootLedger:
    """Return a ledger as deposits leave it, without the time that they take."""
    credited = dict.fromkeys(range(1, accounts + 1), DEPOSIT)
    owners = [number.to_bytes(20) for number in credited]
    books = RootLedger(TERMS, Inbox(accounts, bytes(32), owners, credited))
    books.ledger.set_balances({CASH: credited})
    books.ledger.totals = Totals(accounts * DEPOSIT)
    return books


def seconds(work: Callable[..., object], *arguments: object) -> float:
    """Return the processor time of a call."""
    began = process_time()
    work(*arguments)
    return process_time() - began


def write_files(accounts: int, files: BatchFiles) -> tuple[list[SealedBatch], float]:
    """Save batch 1 with its state. Return five later batches, and the time that saving took."""
    random, books, markets = Random(1), funded(accounts), accounts // 50
    pairs = range(1, accounts // 2)
    begun = Payload(begun=tuple(PoolBegun(2 * 10**9, (one,)) for one in range(1, markets + 1)))
    first = seal(books, begun, trades(random, pairs, markets), trades(random, pairs, markets))
    save_s = seconds(lambda: files.save(SavedBatch(first, books.inbox(), books.tree.state.dump())))
    minutes = [trades(random, random.choices(pairs, k=FILLS), markets) for _ in range(5)]
    return [seal(books, minute) for minute in minutes], save_s


def measure(accounts: int, files: BatchFiles) -> str:
    """Return the figures for one size."""
    batches, save_s = write_files(accounts, files)
    began = process_time()
    saved = files.load(1)
    assert saved is not None
    assert saved.state is not None
    books = RootLedger(TERMS, saved.inbox)
    books.resume(saved.batch, saved.state)
    start_s = process_time() - began
    solvency, takes, checks = Solvency(), [], []
    whole_s = seconds(solvency.check, books.tree.state, books.credited, 0)
    for batch in batches:
        takes.append(seconds(books.take, batch))
        changes = decode(batch.chunks)
        checks.append(seconds(solvency.check, books.tree.state, books.credited, 0, changes))
    most = STATE_EVERY + NOT_FINAL
    return (
        f"{accounts:,} accounts\n"
        f"  saving the state: {save_s:.1f} s, {len(saved.state):,} bytes\n"
        f"  a restart: {start_s:.1f} s for the state, {median(takes):.3f} s for each of up to "
        f"{most} batches: {start_s + most * median(takes):.1f} s\n"
        f"  the audit's check of solvency: {whole_s:.2f} s at its start, then "
        f"{median(checks):.3f} s a batch"
    )


if __name__ == "__main__":
    for size in [int(one) for one in sys.argv[1:]] or [20_000, 200_000]:
        with TemporaryDirectory() as folder:
            print(measure(size, BatchFiles(Path(folder))), flush=True)

"""Whether chain, venue and history say the same of every account."""

from copy import deepcopy
from typing import Final, NamedTuple

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.settlement.chain.vault_chain import Chain, Progress
from quorumbook.cluster.settlement.ledger.history import (
    advanced,
    new_ledger,
    next_entries,
    take_entries,
)
from quorumbook.cluster.settlement.ledger.ledger import Ledger
from quorumbook.cluster.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.settlement.settler.batch_verifier import BatchVerifier
from quorumbook.cluster.settlement.settler.venue_client import VenueBooks, VenueClient

LANES_AT_ONCE: Final = 5_000
"""Accounts in one question, for which a node has ten seconds."""
_LOOKS_MAX: Final = 3


class Difference(NamedTuple):
    """A balance that differs from the batches: micro-USDC for asset 0, else lots."""

    where: str
    account: int
    asset: int
    by_batches: int
    found: int


def compare_venue(ledger: Ledger, venue: VenueBooks) -> list[Difference]:
    """Return where the venue differs from a ledger that has its last batch and its inbox."""
    found = [
        Difference("venue", one.number, CASH, ledger.balances.get(CASH, one.number), one.cash)
        for one in venue.holders
    ]
    lanes = {(one.market, one.holder): one.before for one in venue.lanes}
    for asset in ledger.balances.numbers():
        for account, _ in ledger.balances.items(asset) if asset != CASH else ():
            lanes.setdefault((asset, account), 0)
    found += [
        Difference("venue", account, market, ledger.balances.get(market, account), lots)
        for (market, account), lots in sorted(lanes.items())
    ]
    if len(venue.holders) != len(ledger.owners):
        accounts = Difference("venue", 0, CASH, len(ledger.owners), len(venue.holders))
        found.append(accounts)
    return [one for one in found if one.by_batches != one.found]


async def reconcile_venue(chain: Chain, exchange: VenueClient) -> list[Difference]:
    """Compare the venue's accounts with its batches and the chain's inbox."""
    state, books = await exchange.state(), await exchange.books()
    while state is not None and _place(state) != _place(after := await exchange.state()):
        state, books = after, await exchange.books()  # The state changed between the answers.
    if state is None:
        return []
    judge = BatchVerifier(chain, exchange)
    await judge.follow(state)
    assert judge.ledger is not None
    await take_entries(chain, judge.ledger, state.inbox_cursor, state.inbox_hash)
    return compare_venue(judge.ledger, books)


def _place(state: VaultRecord | None) -> tuple[int, int]:
    return (state.sequence, state.inbox_cursor) if state else (0, 0)


async def reconcile_vault(chain: Chain) -> list[Difference]:
    """Compare every balance in the vault with its inbox and batches.

    Positions of settled markets may have been redeemed on the chain before their batch. Everything
    is read at one block, because new transactions arrive all the time. If the chain drops that
    block, differences are checked again.
    """
    ledger = await new_ledger(chain)
    found: list[Difference] = []
    for _ in range(_LOOKS_MAX):
        progress = await chain.progress("latest")
        ledger = await advanced(chain, ledger, progress.sequence)
        found = await _compare_lanes(chain, deepcopy(ledger), progress)
        now = await chain.progress("latest")
        moved = (now.sequence, now.inbox_count) != (progress.sequence, progress.inbox_count)
        if not found or not moved:
            break
    return found


async def _compare_lanes(chain: Chain, ledger: Ledger, progress: Progress) -> list[Difference]:
    for entry in await next_entries(chain, ledger, progress.inbox_count):
        ledger.apply_entry(entry)
    accounts, found = len(ledger.owners), []
    for asset in sorted({*ledger.balances.numbers(), CASH}, reverse=True):  # cash comes last
        lanes: list[int] = []
        while len(lanes) < accounts:
            last = min(accounts, len(lanes) + LANES_AT_ONCE)
            lanes += await chain.balances(asset, len(lanes) + 1, last, progress.block)
        settled = asset != CASH and ledger.pools.markets[asset].price is not None
        for account, lane in enumerate(lanes, 1):
            if settled and lane == 0:
                ledger.pools.redeem(account, asset)
            found.append(
                Difference("vault", account, asset, ledger.balances.get(asset, account), lane)
            )
    return [one for one in found if one.by_batches != one.found]

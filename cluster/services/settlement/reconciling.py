"""Whether chain, venue and history say the same of every account."""

from copy import deepcopy
from typing import TYPE_CHECKING, Final, NamedTuple, cast

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.payload import read
from quorumbook.cluster.runtime.chain.vault_chain import Chain, Progress
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.alarms import ForeignBatchAlarm
from quorumbook.cluster.services.settlement.ledger.history import (
    advanced,
    new_ledger,
    next_entries,
    take_entries,
)
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.published.audit import Audit
from quorumbook.cluster.services.settlement.settler.any_verifier import AnyVerifier
from quorumbook.cluster.services.settlement.settler.venue_client import VenueBooks, VenueClient

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain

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
    progress = await chain.progress("latest")  # First, so that the venue is not behind it.
    (state, pieces), books = await _state_and_pieces(exchange), await exchange.books()
    while state is not None and _place(state, pieces) != _place(
        *(after := await _state_and_pieces(exchange))
    ):
        (state, pieces), books = after, await exchange.books()  # It changed between the answers.
    if state is None:
        return []
    judge = AnyVerifier(chain, exchange)
    await _follow_to(judge, state, exchange)
    assert judge.ledger is not None
    if (await chain.terms()).contract.has_root:  # Only its digest ties such a vault to the venue.
        judge.compare(progress)
        if progress.sequence > state.sequence:
            raise ForeignBatchAlarm(progress.sequence, state.sequence)
    await take_entries(chain, judge.ledger, state.inbox_cursor, state.inbox_hash)
    for piece in pieces:
        judge.ledger.settle_part(read(piece))
    return compare_venue(judge.ledger, books)


async def compare_with_published(chain: Chain, exchange: VenueClient) -> list[Difference]:
    """Compare the venue's accounts with the vault's batches, of which the venue lacks some."""
    last = (await chain.progress("latest")).sequence
    state, books = await exchange.state(), await exchange.books()
    if state is None:
        return []
    judge = AnyVerifier(chain, exchange)
    # Batches that the node has deleted are read from the chain, and checked against their roots.
    await judge.follow(state._replace(sequence=last, posted=last, final=last, oldest=last + 1))
    ledger = judge.ledger
    assert ledger is not None
    if state.inbox_cursor > ledger.inbox_count:
        await take_entries(chain, ledger, state.inbox_cursor, state.inbox_hash)
    unknown = range(len(books.holders) + 1, len(ledger.owners) + 1)
    lost = [Difference("venue", one, CASH, ledger.balances.get(CASH, one), 0) for one in unknown]
    found = [*compare_venue(ledger, books), *lost]
    return sorted(one for one in found if one.account and one.by_batches != one.found)


async def _follow_to(judge: AnyVerifier, state: VaultRecord, exchange: VenueClient) -> None:
    """Verify up to the last batch of `state`, though the node deletes final ones meanwhile."""
    await judge.follow(state)
    while judge.sequence < state.sequence:
        newer = await exchange.state()
        oldest = min(newer.oldest if newer else 0, state.sequence + 1)
        if oldest <= state.oldest:
            raise DeploymentError(f"the node does not have batch {judge.sequence + 1}; try again")
        state = state._replace(oldest=oldest)  # Those before it are read from the chain.
        await judge.follow(state)


async def _state_and_pieces(exchange: VenueClient) -> tuple[VaultRecord | None, list[bytes]]:
    """Return the venue's state, and the pieces of its open batch, which its books include."""
    state = await exchange.state()
    if state is None or not contract_of(state.version).has_root:
        return state, []
    return state, await exchange.pieces(state.sequence + 1) or []


def _place(state: VaultRecord | None, pieces: list[bytes]) -> tuple[int, int, int]:
    return (state.sequence, state.inbox_cursor, len(pieces)) if state else (0, 0, 0)


async def audited(chain: Chain) -> Audit:
    """Rebuild the state of a vault of version 3. Raises DeploymentError if a check fails."""
    audit = Audit(cast("Web3Chain", chain), recent=True)
    await audit.update()
    if audit.findings:
        reasons = "; ".join(one.reason for one in audit.findings)
        raise DeploymentError(f"the vault fails its audit: {reasons}")
    return audit


async def reconcile_vault(chain: Chain) -> list[Difference]:
    """Compare every balance in the vault with its inbox and batches.

    Positions of settled markets may have been redeemed on the chain before their batch. Everything
    is read at one block, because new transactions arrive all the time. If the chain drops that
    block, differences are checked again. A vault of version 3 has no balances to compare: it is
    audited instead.
    """
    if (await chain.terms()).contract.has_root:
        await audited(chain)
        return []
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

"""The vault's ledger as the venue keeps it, against what accounts have: lanes explain the rest.

To the vault an owner's accounts are one. Cash there is free and locked cash, open withdrawals and
the worth of pairs of YES and NO; beside it stands the net position in each market. What has changed
since the last batch is in lanes, in which a lot of NO counts as 10,000 micro-USDC of cash.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Final, NamedTuple

from quorumbook.node.audit.canonical import CanonicalState
from quorumbook.node.audit.canonical_records import MarketRecord, PositionChangeRecord
from quorumbook.node.audit.shares import SETTLED
from quorumbook.node.domain.units import PRICE_SCALE

_FEE_HOLDER: Final = 1


class _Ledger(NamedTuple):
    """Cash by vault account, and YES minus NO in lots by market.

    A lot of NO counts as 10,000 of cash.
    """

    cash: defaultdict[int, int]
    net: defaultdict[tuple[int, int], int]


def check_vault(state: CanonicalState) -> Iterable[str]:
    """Yield every vault account whose balance in the vault will differ from the venue's."""
    if state.vault is None:
        return
    markets = {market.number: market for market in state.markets}
    venue, vault = _of_accounts(state, markets), _of_vault(state, markets)
    for number in sorted(venue.cash.keys() | vault.cash.keys()):
        if venue.cash[number] != vault.cash[number]:
            yield (
                f"holder {number} has {venue.cash[number]} micro-USDC at the venue, "
                f"the vault will have {vault.cash[number]}"
            )
    for number, market in sorted(venue.net.keys() | vault.net.keys()):
        ours, theirs = venue.net[number, market], vault.net[number, market]
        if ours != theirs:
            yield (
                f"holder {number} has {ours} lots of market {market} at the venue, "
                f"the vault will have {theirs}"
            )


def _of_accounts(state: CanonicalState, markets: dict[int, MarketRecord]) -> _Ledger:
    """Return the balances of the venue's accounts; 0 stands for a missing vault account."""
    owners = {kinship.account: kinship.owner for kinship in state.kinships if kinship.owner}
    holders = {holder.account: holder.number for holder in state.holders}
    holder_of = {
        account.number: holders.get(owners.get(account.number, account.number), 0)
        for account in state.accounts
    }
    ledger = _Ledger(defaultdict(int), defaultdict(int))
    for account in state.accounts:
        ledger.cash[holder_of[account.number]] += account.cash_free + account.cash_locked
    for request in state.withdrawals:
        ledger.cash[holder_of[request.account]] += request.amount + request.fee
    for position in state.positions:
        yes = position.yes_free + position.yes_locked
        no = position.no_free + position.no_locked
        holder, market = holder_of[position.account], markets[position.market]
        if market.state in SETTLED:
            ledger.cash[holder] += market.price * yes + (PRICE_SCALE - market.price) * no
        else:
            ledger.cash[holder] += PRICE_SCALE * no
            ledger.net[holder, position.market] += yes - no
    return ledger


def _of_vault(state: CanonicalState, markets: dict[int, MarketRecord]) -> _Ledger:
    """Return the balances that the vault will have once the next batch has settled."""
    ledger = _Ledger(defaultdict(int), defaultdict(int))
    for holder in state.holders:
        ledger.cash[holder.number] += holder.cash
    assert state.vault is not None
    ledger.cash[_FEE_HOLDER] += state.vault.fees
    for lane in state.lanes:
        market = markets[lane.market]
        ledger.cash[lane.holder] += _worth(lane, market)
        if market.state not in SETTLED:
            ledger.net[lane.holder, lane.market] += lane.before + lane.change
    return ledger


def _worth(lane: PositionChangeRecord, market: MarketRecord) -> int:
    """Return the value of a position besides the vault account's cash."""
    worth = lane.value + PRICE_SCALE * max(0, -lane.before)
    if market.state not in SETTLED:
        return worth
    lots = lane.before + lane.change
    price = market.price if lots > 0 else market.price - PRICE_SCALE
    return worth - PRICE_SCALE * max(0, -lots) + price * lots

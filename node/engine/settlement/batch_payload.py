"""Encodes a batch: its sections, big-endian and packed, as the vault reads them.

All entries ascend and none is 0, so one set of changes has one encoding.
docs/auditors/vault-accounting.md has the layout, and says why the sums that are required here are
correct.
"""

from typing import Final

from librt.strings import BytesWriter, write_i16_be, write_i32_be, write_i64_be
from mypy_extensions import i16, i32, i64

from quorumbook.node.domain import since
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE
from quorumbook.node.engine.records.market import Event, Market, has_proposed_winner
from quorumbook.node.engine.records.vault_account import PAID, PositionChange, VaultAccount
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.state import State

BYTES_OF_COUNT: Final = 2
BYTES_OF_DATE: Final = 9
"""A pool and its new date."""
RESOLVE_WITHIN: Final[i64] = 365 * 86_400
"""Seconds after the batch within which a pool without a closing time must be resolved."""


class MarketChanges:
    """The positions of one market by vault account: the changed ones and the paid ones."""

    def __init__(self, market: Market) -> None:
        """Start with none."""
        self.market: Market = market
        self.moved: list[PositionChange] = []
        self.paid: list[PositionChange] = []


def shorter(position_change: PositionChange) -> i64:
    """Return by how many lots a vault account's position is shorter than at the last batch."""
    before = position_change.before
    after = before + position_change.change
    return max(0, -after) - max(0, -before)


def number_of(market: Market) -> int:
    """Return a market's number."""
    return market.number


def number_of_account(vault_account: VaultAccount) -> int:
    """Return the number of a vault account."""
    return vault_account.number


def by_market(holders: list[VaultAccount]) -> list[MarketChanges]:
    """Return the changes by market, each with its vault accounts; both in ascending order."""
    found: dict[int, MarketChanges] = {}
    for vault_account in holders:
        for position_change in vault_account.changed:
            changes = found.get(position_change.market.number)
            if changes is None:
                changes = MarketChanges(position_change.market)
                found[position_change.market.number] = changes
            if position_change.change != 0:
                changes.moved.append(position_change)
            if position_change.state == PAID:
                changes.paid.append(position_change)
    return [found[number] for number in sorted(found)]


def write_count(out: BytesWriter, count: i64) -> None:
    """Append the number of items that follow."""
    require(count < 1 << 15, "a batch has too many items")
    write_i16_be(out, i16(count))


def write_pools(out: BytesWriter, firsts: list[Market], state: State) -> None:
    """Append the pools that begin, each named by its first market."""
    write_count(out, len(firsts))
    for first in sorted(firsts, key=number_of):
        markets = first.pool()
        write_date(out, first, state)
        write_count(out, len(markets))
        for market in markets:
            write_i32_be(out, i32(market.number))


def legs_of(state: State, market: Market) -> list[Market]:
    """Return the legs of a parlay that have no result."""
    parlay = state.parlays.get(market.number)
    assert parlay is not None
    legs: list[Market] = []
    for place in parlay.open_legs():
        leg = state.market(parlay.leg_market(place))
        if leg is not None:
            legs.append(leg)
    return legs


def closing_time(state: State, first: Market) -> i64:
    """Return when the last market of a pool, or the last leg of a parlay, closes; 0 for never."""
    markets = legs_of(state, first) if first.is_parlay else first.pool()
    closes_at: i64 = 0
    closed_at: i64 = 0
    may_trade = False
    # A result only halts its markets. If it is withdrawn, the vault gets a new date.
    has_winner = not first.is_parlay and has_proposed_winner(first.event)
    for market in markets:
        own: i64 = 0 if market.times is None else market.times.closes_at
        if first.is_parlay and market.is_alive and own == 0:
            return 0
        closes_at = max(closes_at, own)
        # A placeholder stays when its event closes on time, but it cannot trade without a name.
        is_decided = has_winner or market.resolution is not None
        may_trade = may_trade or (market.is_alive and market.is_named and not is_decided)
        if market.terms is not None:
            closed_at = max(closed_at, market.terms.closed_at)
    if closes_at != 0 or may_trade or state.rules_version < since.CLOSED_POOLS_HAVE_DATES:
        return closes_at
    # Closing deletes a market's times. A parlay whose legs all have results has none either.
    return closed_at if closed_at != 0 else state.stamp_ns


def write_date(out: BytesWriter, first: Market, state: State) -> None:
    """Append the date of the pool that is named after a market, in seconds."""
    resolve_by = closing_time(state, first) // NANOSECONDS_PER_SECOND  # Rounds down.
    if resolve_by == 0:
        resolve_by = state.stamp_ns // NANOSECONDS_PER_SECOND + RESOLVE_WITHIN
    out.append(resolve_by >> 32)
    write_i32_be(out, i32((resolve_by & 0xFFFFFFFF) - ((resolve_by & 0x80000000) << 1)))


def write_positions(out: BytesWriter, changes: list[MarketChanges]) -> i64:
    """Append the changed positions by pool; return by how many lots the collateral has grown."""
    pools: dict[int, list[MarketChanges]] = {}
    for market_changes in changes:
        if len(market_changes.moved) > 0:
            pooled = market_changes.market.pooled
            assert pooled is not None
            pools.setdefault(pooled.pool, []).append(market_changes)
    write_count(out, len(pools))
    locked: i64 = 0
    for number in sorted(pools):
        pool = pools[number]
        # An outcome that has lost gets no sets from then on, which changes nothing that is owed.
        remaining = [changed for changed in pool if not has_lost(changed.market)]
        sets = sum_of(remaining[0]) if len(remaining) > 0 else 0
        write_i32_be(out, i32(number))
        write_i64_be(out, sets)
        write_count(out, len(pool))
        locked += sets
        for market_changes in remaining:
            require(
                sum_of(market_changes) == sets, "longs and shorts of a pool have changed unequally"
            )
        for market_changes in pool:
            locked += write_market(out, market_changes)
        whole = sets == 0 or len(remaining) == count_remaining(pool[0].market.event)
        require(whole, "a set has not come to every market of its pool")
    return locked


def has_lost(market: Market) -> bool:
    """Return whether an outcome of an exclusive event is settled at 0."""
    return market.is_settled and market.price == 0 and market.event.is_exclusive


def count_remaining(event: Event) -> i64:
    """Return how many outcomes of an event have not lost."""
    return len([market for market in event.markets if not has_lost(market)])


def sum_of(changes: MarketChanges) -> i64:
    """Return by how many lots longs less shorts have changed."""
    total: i64 = 0
    for position_change in changes.moved:
        total += position_change.change
    return total


def write_market(out: BytesWriter, changes: MarketChanges) -> i64:
    """Append the positions of one market; return by how many lots all shorts have grown."""
    write_i32_be(out, i32(changes.market.number))
    write_count(out, len(changes.moved))
    total: i64 = 0
    for position_change in changes.moved:
        write_i32_be(out, i32(position_change.vault_account.number))
        write_i64_be(out, position_change.change)
        total += shorter(position_change)
    return total


def write_prices(out: BytesWriter, markets: list[Market]) -> None:
    """Append the prices that are new to the vault."""
    write_count(out, len(markets))
    for market in sorted(markets, key=number_of):
        write_i32_be(out, i32(market.number))
        write_i16_be(out, i16(market.price))


def write_payouts(out: BytesWriter, changes: list[MarketChanges]) -> None:
    """Append the vault accounts to pay at the final price of a market."""
    paying = [market_changes for market_changes in changes if len(market_changes.paid) > 0]
    write_count(out, len(paying))
    for market_changes in paying:
        write_i32_be(out, i32(market_changes.market.number))
        write_count(out, len(market_changes.paid))
        for position_change in market_changes.paid:
            write_i32_be(out, i32(position_change.vault_account.number))


def write_cash(out: BytesWriter, holders: list[VaultAccount], locked: i64) -> None:
    """Append the cash changes of the vault accounts in ascending order.

    Their sum is what the collateral has lost.
    """
    gaining = [vault_account for vault_account in holders if vault_account.cash_change != 0]
    write_count(out, len(gaining))
    total: i64 = 0
    for vault_account in gaining:
        write_i32_be(out, i32(vault_account.number))
        write_i64_be(out, vault_account.cash_change)
        total += vault_account.cash_change
    require(total == -PRICE_SCALE * locked, "cash has not gained what collateral has lost")


def write_withdrawals(out: BytesWriter, amounts: dict[int, int]) -> None:
    """Append the withdrawals by vault account."""
    write_count(out, len(amounts))
    for number in sorted(amounts):
        write_i32_be(out, i32(number))
        write_i64_be(out, amounts[number])


def write_new_dates(out: BytesWriter, firsts: list[Market], state: State, *, is_last: bool) -> None:
    """Append the new dates of pools. The vault ignores those that are not later than its own.

    An empty section is left out if it `is_last`: version 1 of the vault has no such section.
    """
    still_open = [first for first in firsts if is_pool_open(first)]
    if len(still_open) == 0 and is_last:
        return
    write_count(out, len(still_open))
    for first in sorted(still_open, key=number_of):
        write_i32_be(out, i32(first.number))
        write_date(out, first, state)


def write_fallbacks(out: BytesWriter, prices: dict[int, int]) -> None:
    """Append new fallback prices by market, if there are any."""
    if len(prices) == 0:
        return
    write_count(out, len(prices))
    for number in sorted(prices):
        write_i32_be(out, i32(number))
        write_i16_be(out, i16(prices[number]))


def is_pool_open(first: Market) -> bool:
    """Return whether any market of a pool has not closed. One that has closed has no date."""
    return any(market.is_alive for market in first.pool())


def pools_only(firsts: list[Market], state: State) -> bytes:
    """Return the payload of a batch that only begins pools."""
    out = BytesWriter()
    write_pools(out, firsts, state)
    for _ in range(5):
        write_count(out, 0)
    return out.getvalue()

"""Conservation: nothing appears or vanishes, and locks are exactly what orders need.

An independent walk over canonical records with unbounded integers. It knows the rules as
`docs/contributors/architecture.md` states them, not as the engine computes them.
"""

from collections import defaultdict
from collections.abc import Iterable
from fractions import Fraction
from math import floor, prod
from struct import iter_unpack
from typing import Final, NamedTuple

from quorumbook.node.audit.canonical import CanonicalState
from quorumbook.node.audit.canonical_records import (
    AccountRecord,
    MarketRecord,
    OrderRecord,
    ParlayRecord,
    PositionChangeRecord,
    ScheduleRecord,
)
from quorumbook.node.audit.shares import SETTLED, check_shares, held_for_shares
from quorumbook.node.domain.terms import (
    AUCTION,
    CLOSED,
    FIRST_PARLAY,
    FLAT,
    GROUP_ACTIVE,
    HALTED,
    NET,
    RESOLVED,
    SELL_NO,
    SELL_YES,
    UNCROSSING,
    VOIDED,
    LegResult,
    ParlayState,
)
from quorumbook.node.domain.units import FEE_SCALE, MAX_LOTS, MAX_PRICE, MIN_PRICE, PRICE_SCALE

_MOST_FINDINGS: Final = 100
_CROSSING: Final = frozenset({AUCTION, UNCROSSING, CLOSED})
"""In these states, a market's book may be crossed by orders from an auction.

This is also true after the auction ended by closing, until its orders are cancelled.
"""
_RUNNING = (ParlayState.BID, ParlayState.OPEN)
_FEE_HOLDER: Final = 1


class Totals(NamedTuple):
    """The sums that conservation compares, in micro-USDC; `sets` and `open_lots` are lots."""

    deposits: int
    withdrawn: int
    pending: int
    cash_free: int
    cash_locked: int
    collateral: int
    fees: int
    sets: int
    open_orders: int
    open_lots: int
    accounts: int
    markets: int


class Conservation(NamedTuple):
    """The totals, and each contradiction that was found (at most a hundred). None means exact."""

    totals: Totals
    findings: list[str]


def check_conservation(state: CanonicalState) -> Conservation:
    """Return the totals of `state` and every way in which money, locks or books are wrong."""
    findings = [
        *_check_treasury(state),
        *_check_withdrawals(state),
        *check_shares(state),
        *check_parlays(state),
        *check_vault(state),
        *_check_accounts(state),
        *_check_positions(state),
        *_check_orders(state),
        *_check_groups(state),
        *_check_schedules(state),
        *_check_books(state),
    ]
    return Conservation(_totals(state), findings[:_MOST_FINDINGS])


def largest_fee_left(order: OrderRecord, schedule: ScheduleRecord) -> int:
    """Return the most that a buy order's unfilled lots can add to its fee, in micro-USDC.

    One lot at the owner's price p adds bps x p x (10,000 - p) / 1e8, or with a proportional
    schedule bps x p x 10,000 / 1e8. An order may fill at any price up to its limit, and the first
    product is largest at one half. The total fee is rounded up, and at most the cap.
    """
    price = order.price if schedule.shape == FLAT else min(order.price, PRICE_SCALE // 2)
    base = PRICE_SCALE if schedule.shape == FLAT else PRICE_SCALE - price
    so_far = order.fee_whole * FEE_SCALE + order.fee_rest
    most = so_far + max(schedule.taker_bps, schedule.maker_bps) * price * base * order.leaves
    totals = (-(-so_far // FEE_SCALE), -(-most // FEE_SCALE))  # Both round up.
    before, after = (min(total, schedule.cap) if schedule.cap else total for total in totals)
    return after - before


def _totals(state: CanonicalState) -> Totals:
    live = [market for market in state.markets if market.state not in (RESOLVED, VOIDED)]
    return Totals(
        deposits=state.treasury.deposits,
        withdrawn=state.treasury.withdrawn,
        pending=sum(request.amount + request.fee for request in state.withdrawals),
        cash_free=sum(account.cash_free for account in state.accounts),
        cash_locked=sum(account.cash_locked for account in state.accounts),
        collateral=held_for_shares(state),
        fees=state.treasury.fees,
        # In sets' worth; exact unless an exclusive event is settled in part.
        sets=(
            sum(market.collateral for market in live)
            + sum(event.collateral for event in state.events if event.settled < event.markets)
        )
        // PRICE_SCALE,
        open_orders=len(state.orders),
        open_lots=sum(order.leaves for order in state.orders),
        accounts=len(state.accounts),
        markets=sum(one.number < FIRST_PARLAY for one in state.markets) + state.archived_markets,
    )


def _check_treasury(state: CanonicalState) -> Iterable[str]:
    totals = _totals(state)
    treasury = state.treasury
    held = totals.cash_free + totals.cash_locked + totals.collateral + totals.fees
    if held + totals.pending != totals.deposits - totals.withdrawn:
        yield (
            f"deposits are {totals.deposits}, withdrawn {totals.withdrawn}, waiting "
            f"{totals.pending}, but cash, collateral and fees are {held} micro-USDC"
        )
    if treasury.collateral != totals.collateral:
        yield (
            f"the treasury counts {treasury.collateral} of collateral, the "
            f"markets and events hold {totals.collateral}"
        )
    with_rules = sum(one.market < FIRST_PARLAY for one in state.rules)
    for name, counted, listed in (
        ("accounts", treasury.accounts, len(state.accounts)),
        ("events", treasury.events, len(state.events) + state.archived_events),
        ("markets", treasury.markets, totals.markets),
        ("schedules", treasury.schedules, len(state.schedules)),
        ("markets", treasury.markets, with_rules + state.archived_markets),
    ):
        if counted != listed:
            yield f"the treasury counts {counted} {name}, there are {listed}"
    kept = sum(account.positions for account in state.accounts)
    if kept != len(state.positions) or kept > treasury.positions:
        yield (
            f"accounts count {kept} positions, there are {len(state.positions)}, of "
            f"{treasury.positions} ever taken"
        )
    if treasury.fee_account and treasury.fees:
        yield f"the treasury keeps {treasury.fees} that are account {treasury.fee_account}'s fees"
    if treasury.fee_account > len(state.accounts):
        yield f"the fee account {treasury.fee_account} does not exist"
    if min(treasury) < 0:
        yield f"the treasury has a negative amount or counter: {treasury}"


def _check_withdrawals(state: CanonicalState) -> Iterable[str]:
    treasury = state.treasury
    asked = sum(request.amount + request.fee for request in state.withdrawals)
    if treasury.pending != asked:
        yield (
            f"the treasury counts {treasury.pending} to be withdrawn, requests come to "
            f"{asked} micro-USDC"
        )
    accounts = {account.number for account in state.accounts}
    # An exit without money is answered with an amount of 0.
    least = 1 if state.vault is None else 0
    for request in state.withdrawals:
        if request.account not in accounts or request.amount < least:
            yield f"withdrawal {request.id} is {request.amount} of account {request.account}"
        if not 1 <= request.id <= treasury.withdrawals:
            yield f"withdrawal {request.id} is none of {treasury.withdrawals}"


def _locking(state: CanonicalState) -> Iterable[tuple[OrderRecord, int]]:
    """Yield the resting and the waiting orders, each with the most that it may cost, or 0."""
    yield from ((order, 0) for order in state.orders)
    yield from state.waiting


def _check_accounts(state: CanonicalState) -> Iterable[str]:
    schedules = {schedule.number: schedule for schedule in state.schedules}
    locked: defaultdict[int, int] = defaultdict(int)
    orders: defaultdict[int, int] = defaultdict(int)
    for order in state.orders:
        orders[order.account] += 1
    for order, spend in _locking(state):
        schedule = schedules.get(order.schedule)
        if schedule is None:
            yield f"order {order.id} agreed to schedule {order.schedule}, which there is not"
        elif order.is_buy:
            cost = order.price * order.leaves + largest_fee_left(order, schedule)
            locked[order.account] += min(cost, spend or cost)
    for account in state.accounts:
        yield from _check_account(account, locked[account.number], orders[account.number])


def _check_account(account: AccountRecord, locked: int, orders: int) -> Iterable[str]:
    if account.cash_free < 0 or account.cash_locked < 0:
        yield (
            f"account {account.number} has {account.cash_free} free and "
            f"{account.cash_locked} locked micro-USDC"
        )
    if account.cash_locked != locked:
        yield (
            f"account {account.number} has locked {account.cash_locked}, its buy "
            f"orders need {locked} micro-USDC"
        )
    if account.orders != orders:
        yield f"account {account.number} counts {account.orders} open orders, there are {orders}"


def _check_positions(state: CanonicalState) -> Iterable[str]:
    locked: defaultdict[tuple[int, int, int], int] = defaultdict(int)
    for order, _ in _locking(state):
        if not order.is_buy:
            locked[order.account, order.market, order.intent] += order.leaves
    unsettled = {one.number for one in state.markets if one.state not in (RESOLVED, VOIDED)}
    net = {account.number for account in state.accounts if account.mode == NET}
    owners: set[tuple[int, int]] = set()
    for position in state.positions:
        owner = (position.account, position.market)
        name = f"the position of account {position.account} in market {position.market}"
        if owner in owners:
            yield f"{name} exists twice"
        owners.add(owner)
        if min(position.yes_free, position.yes_locked, position.no_free, position.no_locked) < 0:
            yield f"{name} is negative: {position}"
        needed = (locked.pop((*owner, SELL_YES), 0), locked.pop((*owner, SELL_NO), 0))
        if (position.yes_locked, position.no_locked) != needed:
            yield (
                f"{name} has locked {(position.yes_locked, position.no_locked)} "
                f"lots, its sales need {needed}"
            )
        if (
            position.account in net
            and position.market in unsettled
            and min(position.yes_free, position.no_free) > 0
        ):
            yield f"{name} keeps free pairs although the account is NET"
    for account, market, _ in locked:
        yield f"account {account} sells in market {market} without a position"


def _check_orders(state: CanonicalState) -> Iterable[str]:
    client_ids: set[tuple[int, int]] = set()
    for order, _ in _locking(state):
        if not (
            0 < order.leaves <= order.lots <= MAX_LOTS and MIN_PRICE <= order.price <= MAX_PRICE
        ):
            yield (
                f"order {order.id} rests with {order.leaves} of {order.lots} "
                f"lots at price {order.price}"
            )
        if (order.account, order.client_order_id) in client_ids:
            yield (
                f"account {order.account} has two open orders with client order "
                f"id {order.client_order_id}"
            )
        client_ids.add((order.account, order.client_order_id))


def _check_groups(state: CanonicalState) -> Iterable[str]:
    groups = {(group.account, group.number): group for group in state.groups}
    now_ns = state.venue.stamp_ns if state.venue is not None else 0
    for group in state.groups:
        filled = group.filled(now_ns)
        if group.state == GROUP_ACTIVE and not 0 <= filled < group.limit:
            yield (
                f"group {group.number} of account {group.account} is active with {filled} of "
                f"{group.limit} lots filled"
            )
    for order in state.orders:
        if order.group and (order.account, order.group) not in groups:
            yield f"order {order.id} is of group {order.group}, which there is not"


def _check_schedules(state: CanonicalState) -> Iterable[str]:
    schedules = {schedule.number: schedule for schedule in state.schedules}
    markets = {market.number: market for market in state.markets}
    for rules in state.rules:
        schedule, market = schedules.get(rules.schedule), markets.get(rules.market)
        if schedule is None or market is None:
            yield f"market {rules.market} has schedule {rules.schedule}: one of them is missing"
        elif (market.taker_fee_bps, market.maker_fee_bps) != schedule[2:4]:
            yield f"market {rules.market} says other rates than its schedule {rules.schedule}"


def _check_books(state: CanonicalState) -> Iterable[str]:
    best_bid: dict[int, int] = {}
    best_ask: dict[int, int] = {}
    count: defaultdict[int, int] = defaultdict(int)
    for order in state.orders:
        price = order.yes_price
        count[order.market] += 1
        if order.is_bid:
            best_bid[order.market] = max(price, best_bid.get(order.market, price))
        else:
            best_ask[order.market] = min(price, best_ask.get(order.market, price))
    for market in state.markets:
        bid, ask = best_bid.get(market.number, 0), best_ask.get(market.number, PRICE_SCALE)
        is_emptying = market.state == HALTED and market.sweeps > 0  # An auction that was halted.
        if bid >= ask and market.state not in _CROSSING and not is_emptying:
            yield f"the book of market {market.number} is crossed: bid {bid}, ask {ask}"
        if market.orders != count[market.number]:
            yield (
                f"market {market.number} counts {market.orders} open orders, "
                f"there are {count[market.number]}"
            )


def check_parlays(state: CanonicalState) -> Iterable[str]:
    """Yield what is wrong with the parlays. `check_shares` checks their collateral."""
    markets = {one.number: one for one in state.markets}
    parlays = {one.number: one for one in state.parlays}
    if alone := parlays.keys() ^ {number for number in markets if number >= FIRST_PARLAY}:
        yield f"parlay {min(alone)} lacks its market or its legs"
        return
    counted = state.house.open if state.house else 0
    running = sum(one.state in _RUNNING for one in state.parlays)
    if counted != running:
        yield f"the house counts {counted} open parlays, there are {running}"
    for parlay in state.parlays:
        yield from _check_legs(parlay, markets)
        yield from _check_price(parlay, markets[parlay.number])
    for position in state.positions:
        if held := parlays.get(position.market):
            shares = (
                position.yes_free + position.yes_locked,
                position.no_free + position.no_locked,
            )
            allowed = {held.account: (held.lots, 0), held.house: (0, held.lots)}
            if any(shares) and shares != allowed.get(position.account):
                yield f"account {position.account} has {shares} lots of parlay {held.number}"


def _legs(parlay: ParlayRecord) -> list[tuple[int, int, int]]:
    return [leg for leg in iter_unpack("<ihh", parlay.legs) if leg[0]]


def _check_legs(parlay: ParlayRecord, markets: dict[int, MarketRecord]) -> Iterable[str]:
    for outcome, _, result in _legs(parlay):
        market = markets.get(abs(outcome))  # None once it is archived.
        if result == LegResult.OPEN:
            is_over = market is None or (market.state in SETTLED and not market.sweeps)
            if is_over and parlay.state in _RUNNING:
                yield f"parlay {parlay.number} has missed the result of market {abs(outcome)}"
        elif market is not None:
            value = market.price if outcome > 0 else PRICE_SCALE - market.price
            real = {0: LegResult.LOST, PRICE_SCALE: LegResult.WON}.get(value, LegResult.DROPPED)
            if market.state not in SETTLED or result != real:
                yield f"parlay {parlay.number} has a wrong result for market {market.number}"


def _check_price(parlay: ParlayRecord, market: MarketRecord) -> Iterable[str]:
    if parlay.state in {ParlayState.BID, ParlayState.CASHED_OUT, ParlayState.UNSOLD}:
        if market.collateral:
            yield f"parlay {parlay.number} has no holder, but {market.collateral} of collateral"
        return
    legs = _legs(parlay)
    results = {result for _, _, result in legs}
    dropped = (
        Fraction(paid, PRICE_SCALE) for _, paid, result in legs if result == LegResult.DROPPED
    )
    due = None if LegResult.OPEN in results else floor(PRICE_SCALE * prod(dropped))
    due = 0 if LegResult.LOST in results else due
    price = market.price if market.state in SETTLED else None
    if price != due:
        yield f"parlay {parlay.number} has the final price {price}, but its legs give {due}"


class _Ledger(NamedTuple):
    """Cash by vault account, and YES minus NO in lots by market.

    A lot of NO counts as 10,000 of cash.
    """

    cash: defaultdict[int, int]
    net: defaultdict[tuple[int, int], int]


def check_vault(state: CanonicalState) -> Iterable[str]:
    """Yield every vault account whose balance in the vault will differ from the venue's.

    To the vault an owner's accounts are one. Cash there is free and locked cash, open withdrawals
    and the worth of pairs of YES and NO; beside it stands the net position in each market. What has
    changed since the last batch is in lanes, in which a lot of NO counts as 10,000 micro-USDC of
    cash.
    """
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

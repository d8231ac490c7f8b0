"""Records each change of a net position for the next batch, while it happens.

Nothing here is called unless a vault is bound.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.limits import BATCH_GAS, BATCH_SECONDS, BATCHES_PENDING
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.market import BEGINS, Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.timer import BATCH_SEAL
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.records.vault_account import (
    CHANGED,
    GONE,
    IDLE,
    PAID,
    PositionChange,
    SlotGroup,
    vault_account_of,
)
from quorumbook.node.engine.settlement.batch_payload import BYTES_OF_DATE
from quorumbook.node.engine.settlement.fallback_prices import (
    count_trade,
    establish_before_result,
    note_untraded,
)
from quorumbook.node.engine.settlement.gas_budget import (
    DATE_GAS,
    ENTRY_GAS,
    FINAL_PRICE_GAS,
    LANE_GAS,
    MARKET_GAS,
    PAYOUT_GAS,
    POOL_CHANGE_GAS,
    POOL_GAS,
    PRICE_GAS,
    USED_WORD_GAS,
    WORD_GAS,
    full_at,
)
from quorumbook.node.engine.settlement.pieces import (
    BYTES_OF_ENTRY,
    BYTES_OF_MOVED_MARKET,
    BYTES_OF_MOVED_POOL,
    BYTES_OF_NEW_MARKET,
    BYTES_OF_NEW_POOL,
    BYTES_OF_PAYOUT,
    BYTES_OF_PRICE,
    bytes_of_full_piece,
    has_pieces,
    most_piece_bytes,
)
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.state import State

MOST_VALUE: Final[i64] = 1 << 49
"""The value of a position change may grow for as long as money circulates.

At 560 million USDC the batch is sealed, so that the sum over all position changes of a batch, some
thousands, fits into 64 bits too.
"""


def record_fill(
    state: State, maker: Order, taker: Order, value: i64, lots: i64, maker_fee: i64, taker_fee: i64
) -> None:
    """Note a fill of `lots` for `value` micro-USDC in YES terms, and the fees of both."""
    if maker.is_bid:
        record_position_change(state, maker.position, lots, -value - maker_fee)
        record_position_change(state, taker.position, -lots, value - taker_fee)
    else:
        record_position_change(state, maker.position, -lots, value - maker_fee)
        record_position_change(state, taker.position, lots, -value - taker_fee)
    vault = state.vault
    assert vault is not None
    if vault.has_fallbacks:
        one_owner, other_owner = owner_number(maker.position), owner_number(taker.position)
        if one_owner != other_owner:
            pair = (min(one_owner, other_owner) << 32) | max(one_owner, other_owner)
            count_trade(state, vault, maker.position.market, pair, value, lots)
            note_new_fallbacks(state, maker.position.market)


def owner_number(position: Position) -> i64:
    """Return the number of the vault account of a position that has just changed."""
    position_change = position.position_change
    assert position_change is not None
    return position_change.vault_account.number


def note_new_fallbacks(state: State, market: Market) -> None:
    """Have the next piece name the fallback prices that have changed in a market's pool."""
    vault = state.vault
    if vault is None or not vault.has_fallbacks or market.pooled is None:
        return
    first = market.first_of_pool()
    period = vault.fallback_of(first)
    if period.is_due:
        return
    schedule_batch(state)
    state.touch(vault.page)
    state.touch(period.page)
    period.is_due = True
    vault.revalued.append(first)
    add_bytes(state, vault, BYTES_OF_PRICE * len(first.pool()))


def record_position_change(state: State, position: Position, lots: i64, value: i64) -> None:
    """Note that a position has changed by `lots` of YES less NO, and its owner's cash by `value`.

    A lot of NO counts as 10,000 of cash.
    """
    position_change = position.position_change
    if position_change is None or position_change.state != CHANGED:
        position_change = position_change_of(state, position)
    state.touch(position_change.page)
    position_change.change += lots
    position_change.value += value
    if position_change.value > MOST_VALUE or position_change.value < -MOST_VALUE:
        state.batch_due = True


def position_change_of(state: State, position: Position) -> PositionChange:
    """Return the position change for a position that is about to change.

    The next batch includes it.
    """
    vault = state.vault
    assert vault is not None
    position_change = position.position_change
    if position_change is None or position_change.state == GONE:
        position_change = find_position_change(state, vault, position)
        position.position_change = position_change
    if position_change.state == IDLE:
        add_to_batch(state, vault, position_change, CHANGED)
    return position_change


def find_position_change(state: State, vault: Vault, position: Position) -> PositionChange:
    """Return the position change that a position shares with its owner's others.

    Create it if needed.
    """
    vault_account = vault_account_of(position.account)
    require(vault_account is not None, "an account that the vault does not know has money")
    assert vault_account is not None
    market = position.market
    position_change = vault_account.lanes.get(market.number)
    if position_change is None:
        if market.pooled is None:
            begin_pool(state, vault, market)
        state.touch(vault.page)
        vault.lanes_made += 1
        position_change = PositionChange(vault.lanes_made, vault_account, market)
        vault.add_position_change(position_change)
    return position_change


def add_to_batch(state: State, vault: Vault, position_change: PositionChange, to: i64) -> None:
    """Include a position in the next batch that has not changed since the last one."""
    if vault.lanes_changed == 0:
        schedule_batch(state)
    state.touch(vault.page)
    state.touch(position_change.page)
    position_change.state = to
    if has_pieces(state, vault):
        add_bytes(state, vault, bytes_of_change(vault, position_change))
    else:
        add_gas(state, vault, gas_of_change(state, vault, position_change))
    vault.carry(position_change)


def bytes_of_change(vault: Vault, position_change: PositionChange) -> i64:
    """Return the most bytes that one more position adds to a piece."""
    size: i64 = BYTES_OF_ENTRY
    if len(position_change.vault_account.changed) == 0:
        size += BYTES_OF_ENTRY
    market = position_change.market
    if market.key not in vault.markets_changed:
        size += BYTES_OF_MOVED_MARKET
        if market.first_of_pool().key not in vault.pools_changed:
            size += BYTES_OF_MOVED_POOL
    return size


def gas_of_change(state: State, vault: Vault, position_change: PositionChange) -> i64:
    """Return the gas for one more position in a batch, and mark its storage slots as counted."""
    strict = state.rules_version >= since.FULL_GAS_ESTIMATE
    gas: i64 = LANE_GAS
    if strict:
        gas = gas_of_entry(vault, position_change.market)
    word = position_change.slot
    if word.batch <= vault.sequence:
        word.batch = vault.sequence + 1
        gas += USED_WORD_GAS if word.used > 0 else WORD_GAS
    vault_account = position_change.vault_account
    if len(vault_account.changed) == 0:
        gas += gas_of_cash(vault, vault_account.slot_group, ENTRY_GAS if strict else LANE_GAS)
    return gas


def gas_of_entry(vault: Vault, market: Market) -> i64:
    """Return the gas for one more position in a market, without its storage slot."""
    gas: i64 = ENTRY_GAS
    if market.key not in vault.markets_changed:
        gas += MARKET_GAS
        if market.first_of_pool().key not in vault.pools_changed:
            gas += POOL_CHANGE_GAS
    return gas


def gas_of_cash(vault: Vault, quad: SlotGroup, of_entry: i64) -> i64:
    """Return the gas for the cash of one more vault account in a slot group."""
    if quad.batch > vault.sequence:
        return of_entry
    quad.batch = vault.sequence + 1
    for vault_account in quad.members:
        if vault_account.cash != 0:
            return of_entry + USED_WORD_GAS
    return of_entry + WORD_GAS


def add_gas(state: State, vault: Vault, gas: i64) -> None:
    """Add gas to the next batch, whose page is touched; seal it at once when it is full."""
    vault.gas += gas
    if vault.gas >= gas_of_full_batch(state):
        state.batch_due = True


def add_bytes(state: State, vault: Vault, size: i64) -> None:
    """Add bytes to the next piece; the vault's page is touched. Seal it at once when it is full."""
    vault.gas += size
    if vault.gas >= bytes_of_full_piece(state):
        state.batch_due = True


def add_cost(state: State, vault: Vault, gas: i64, size: i64) -> None:
    """Add a change's bytes to the next piece, or its gas to the next batch."""
    if has_pieces(state, vault):
        add_bytes(state, vault, size)
    else:
        add_gas(state, vault, gas)


def gas_of_full_batch(state: State) -> i64:
    """Return the gas at which a batch is sealed at once."""
    if state.rules_version >= since.FULL_GAS_ESTIMATE:
        return full_at(state.limits, state.registers.widest_event)
    most: i64 = state.limits[BATCH_GAS]
    return most


def schedule_batch(state: State) -> None:
    """Schedule the next batch, some time after the first change in it."""
    if state.timers.get(BATCH_SEAL, 0) is None:
        seconds: i64 = state.limits[BATCH_SECONDS]
        state.timers.set(BATCH_SEAL, 0, state.stamp_ns + seconds * NANOSECONDS_PER_SECOND)


def begin_pool(state: State, vault: Vault, market: Market) -> None:
    """Have the next batch begin the pool of a market, which is all of an exclusive event."""
    state.touch(vault.page)
    markets = market.pool()
    first = markets[0]
    vault.beginning.append(first)
    for outcome in markets:
        vault.add_pooled(outcome, first.number, BEGINS)
        if outcome.is_settled:
            record_final_price(state, outcome)
    note_untraded(state, vault, markets)
    size = BYTES_OF_NEW_POOL + BYTES_OF_NEW_MARKET * len(markets)
    add_cost(state, vault, POOL_GAS * (len(markets) + 1), size)
    note_new_fallbacks(state, market)


def record_final_price(state: State, market: Market) -> None:
    """Have the next batch name the price of a market that has just got it, if the vault cares."""
    vault = state.vault
    assert vault is not None
    if market.pooled is not None:
        schedule_batch(state)
        state.touch(vault.page)
        vault.priced.append(market)
        gas: i64 = FINAL_PRICE_GAS if state.rules_version >= since.FULL_GAS_ESTIMATE else PRICE_GAS
        add_cost(state, vault, gas, BYTES_OF_PRICE)
        if market.event.is_exclusive:
            establish_before_result(state, market)
            note_new_fallbacks(state, market)


def note_new_date(state: State, market: Market) -> None:
    """Have the next batch name a market's new closing time, if the vault knows another one.

    Version 1 of the vault keeps the first one.
    """
    vault = state.vault
    if (
        vault is None
        or vault.version < 2
        or market.pooled is None
        or state.rules_version < since.NEW_DATES_REACH_VAULT
    ):
        return
    first = market.first_of_pool()
    pooled = first.pooled
    assert pooled is not None
    if pooled.state == BEGINS or pooled.is_postponed:
        return  # The next batch has the date that is valid then.
    schedule_batch(state)
    state.touch(vault.page)
    state.touch(pooled.page)
    pooled.is_postponed = True
    vault.postponed.append(first)
    add_cost(state, vault, DATE_GAS, BYTES_OF_DATE)


def note_fees(state: State, amount: i64) -> None:
    """Record the fees that the fee account received for a fill that was recorded before."""
    vault = state.vault
    assert vault is not None
    state.touch(vault.page)
    vault.fees += amount


def note_conversion(state: State, account: Account, outcomes: list[Market], lots: i64) -> None:
    """Record a conversion of `lots`, or (below 0) a merge of outcomes: one more of each outcome.

    A set of YES is worth 1 USDC, so the same amount of cash is removed, with a lot of NO counted as
    cash.
    """
    if state.vault is None:
        return
    value = -PRICE_SCALE * lots
    for market in outcomes:
        record_position_change(state, state.position(account, market), lots, value)
        value = 0


def note_payout(state: State, position: Position) -> None:
    """Let the next batch pay a position whose market has a final price, as the venue does now.

    The vault already counts pairs as cash, and pays several accounts of an owner together.
    """
    vault = state.vault
    vault_account = vault_account_of(position.account)
    assert vault is not None
    assert vault_account is not None
    position_change = vault_account.lanes.get(position.market.number)
    if (
        position_change is None
        or position_change.before + position_change.change == 0
        or position_change.state == PAID
    ):
        return
    if position_change.state == IDLE:
        add_to_batch(state, vault, position_change, PAID)
    else:
        state.touch(position_change.page)
        position_change.state = PAID
    if state.rules_version >= since.FULL_GAS_ESTIMATE:
        state.touch(vault.page)
        add_cost(state, vault, PAYOUT_GAS, BYTES_OF_PAYOUT)


def update_backlog(state: State) -> None:
    """Update whether so many batches wait for the chain that no command may fill another one.

    Every command reads this, so it is computed here, whenever a batch, the chain or the limit
    changes.
    """
    vault = state.vault
    if vault is None:
        return
    vault.is_behind = is_backlog_over(state, vault, 1)
    full = bytes_of_full_piece(state) if has_pieces(state, vault) else gas_of_full_batch(state)
    if state.rules_version >= since.FULL_GAS_ESTIMATE and vault.gas >= full:
        state.batch_due = True  # A limit is lower than before.


def note_new_rules(state: State) -> None:
    """Measure the backlog as the new rules do, because a restored venue would."""
    vault = state.vault
    if vault is not None:
        vault.is_behind = is_backlog_over(state, vault, 1)


def is_backlog_over(state: State, vault: Vault, times: i64) -> bool:
    """Return whether more pieces or batches wait for the chain than a multiple of the limit."""
    if has_pieces(state, vault):
        return vault.piece_bytes > times * most_piece_bytes(state)
    most: i64 = state.limits[BATCHES_PENDING]
    return vault.sequence - vault.final > times * most


def is_far_behind(state: State) -> bool:
    """Return whether twice as many batches wait: then nothing changes hands at all.

    Orders run first in each log entry, and this limit leaves room for background jobs. Otherwise,
    somebody who trades with itself could block payouts, and after them the exits of owners.
    """
    vault = state.vault
    return vault is not None and is_backlog_over(state, vault, 2)


def remove_position_change(vault: Vault, position_change: PositionChange) -> None:
    """Delete a position change that is 0 in the vault. Positions that refer to it will notice."""
    vault.lane_pages.drop(position_change.number)
    del position_change.vault_account.lanes[position_change.market.number]
    position_change.slot.lanes -= 1
    if position_change.slot.lanes == 0:
        del position_change.vault_account.slot_group.words[position_change.market.number]
    position_change.state = GONE

"""Checks that a state owes exactly what the vault must cover, however its open markets end."""

from collections import Counter
from collections.abc import Mapping
from typing import NamedTuple

from quorumbook.cluster.settlement.ledger.pools import PRICE_SCALE
from quorumbook.cluster.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.settlement.state_tree.state import State


class SolvencyError(Exception):
    """A state owes more or less than the vault holds for it."""


class Owed(NamedTuple):
    """What a state owes, in micro-USDC. Queued withdrawals and later credits come on top."""

    cash: int
    locked: int


def check_solvency(state: State, credited: Mapping[int, int], withdrawn: int) -> Owed:
    """Return what a state owes, or raise SolvencyError.

    Both arguments come from the chain. `credited` has each account's deposits and returned
    withdrawals, up to the inbox cursor of the state's batch. `withdrawn` is the sum of all
    withdrawals that batches have queued up to that batch, whatever became of them.
    """
    if missing := credited.keys() - state.accounts.keys():
        raise SolvencyError(f"account {min(missing)} was credited, but is not in the state")
    cash = 0
    longs: Counter[int] = Counter()
    shorts: Counter[int] = Counter()
    for account, holdings in state.accounts.items():
        own = holdings[CASH] + credited.get(account, 0)
        if own < 0:
            raise SolvencyError(f"account {account} has {own} micro-USDC of cash")
        cash += own
        for market, lots in holdings.items():
            if market != CASH:
                (longs if lots > 0 else shorts)[market] += abs(lots)
    for number, pool in state.pools.items():
        owes = _pool_owes(state, number, longs, shorts)
        if owes != pool.locked:
            raise SolvencyError(f"pool {number} owes {owes} micro-USDC, but holds {pool.locked}")
    locked = sum(pool.locked for pool in state.pools.values())
    covered = sum(credited.values()) - withdrawn
    if cash + locked != covered:
        raise SolvencyError(f"the state owes {cash + locked} micro-USDC, the vault has {covered}")
    return Owed(cash, locked)


def _pool_owes(state: State, number: int, longs: Counter[int], shorts: Counter[int]) -> int:
    """Return what a pool's positions will pay. Raises SolvencyError if that depends on prices.

    At price x, a market pays x * (longs - shorts) + PRICE_SCALE * shorts. The open markets of an
    exclusive event share what is left of PRICE_SCALE, so longs - shorts must be the same in all
    of them. A single market can end at any price, so there it must be 0.
    """
    markets = state.pools[number].markets
    prices = {market: state.prices[market] for market in markets if market in state.prices}
    left = PRICE_SCALE - sum(prices.values())
    if left < 0 or (left > 0 and len(prices) == len(markets) > 1):
        raise SolvencyError(f"the prices of pool {number} add up to {PRICE_SCALE - left}")
    sets = {longs[market] - shorts[market] for market in markets if market not in prices}
    if len(sets) > 1 or (len(markets) == 1 and any(sets)):
        raise SolvencyError(f"the long and short positions of pool {number} do not balance")
    owes = left * sum(sets) + PRICE_SCALE * sum(shorts[market] for market in markets)
    return owes + sum(price * (longs[market] - shorts[market]) for market, price in prices.items())

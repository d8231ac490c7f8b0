"""Checks that a state owes exactly what the vault must cover, however its open markets end."""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from quorumbook.cluster.services.settlement.ledger.pools import PRICE_SCALE
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.state_tree.difference import Difference
from quorumbook.cluster.services.settlement.state_tree.state import State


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
    return Solvency().check(state, credited, withdrawn)


class Solvency:
    """The sums of a solvent state, so that the check of the next batch reads only its changes."""

    def __init__(self) -> None:
        self._sequence = -1  # of the state that the sums describe
        self._cash = 0  # less credits
        self._longs: Counter[int] = Counter()
        self._shorts: Counter[int] = Counter()

    def check(
        self,
        state: State,
        credited: Mapping[int, int],
        withdrawn: int,
        difference: Difference | None = None,
    ) -> Owed:
        """Do what `check_solvency` does. `difference` is the last one that the state has applied.

        Credits must only have grown since the last call, unless the difference is a whole state.
        """
        last, self._sequence = self._sequence, -1  # After a failure, everything is read again.
        if max(credited, default=0) > len(state.accounts) or 0 in credited:
            missing = min(credited.keys() - state.accounts.keys())
            raise SolvencyError(f"account {missing} was credited, but is not in the state")
        if difference is None or difference.is_whole or difference.sequence != last + 1:
            accounts, pools = self._add_all(state)
        else:
            accounts, pools = self._add_changes(state, difference)
        for account in accounts:
            if (own := state.accounts[account][CASH] + credited.get(account, 0)) < 0:
                raise SolvencyError(f"account {account} has {own} micro-USDC of cash")
        for number in pools:
            owes = _pool_owes(state, number, self._longs, self._shorts)
            if owes != (holds := state.pools[number].locked):
                raise SolvencyError(f"pool {number} owes {owes} micro-USDC, but holds {holds}")
        credits_total = sum(credited.values())
        owed = Owed(self._cash + credits_total, sum(pool.locked for pool in state.pools.values()))
        if sum(owed) != (covered := credits_total - withdrawn):
            raise SolvencyError(f"the state owes {sum(owed)} micro-USDC, the vault has {covered}")
        self._sequence = state.sequence
        return owed

    def _add_all(self, state: State) -> tuple[Iterable[int], Iterable[int]]:
        """Add up a state; return the accounts and the pools to check."""
        self._cash, self._longs, self._shorts = 0, Counter(), Counter()
        for holdings in state.accounts.values():
            self._cash += holdings[CASH]
            for market, lots in holdings.items():
                if market != CASH:
                    (self._longs if lots > 0 else self._shorts)[market] += abs(lots)
        return state.accounts, state.pools

    def _add_changes(
        self, state: State, difference: Difference
    ) -> tuple[Iterable[int], Iterable[int]]:
        """Add a difference to the sums; return the accounts and the pools to check."""
        cash = difference.amounts.get(CASH, {})
        self._cash += sum(cash.values()) + sum(difference.new_accounts)
        for market, changes in difference.amounts.items():
            if market != CASH:
                for account, change in changes.items():
                    lots = state.amount(account, market)
                    self._longs[market] += max(lots, 0) - max(lots - change, 0)
                    self._shorts[market] += max(-lots, 0) - max(change - lots, 0)
        new = range(difference.accounts_before + 1, len(state.accounts) + 1)
        return (*cash, *new), sorted(state.changed_pools(difference) - difference.removed_pools)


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

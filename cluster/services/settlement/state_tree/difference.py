"""The net change of the state in one batch."""

from typing import Final

import msgspec

NUMBER_MAX: Final = 2**32 - 1
"""The highest number of an account or a market."""


class DataError(Exception):
    """Published data is malformed, or does not fit the state before it."""


class Difference(msgspec.Struct, frozen=True, kw_only=True):
    """What a batch changes. No change is 0, and no market has an empty table of changes.

    A whole state is the difference from the empty state. Cash is always less what the inbox has
    credited to the account, so a deposit changes nothing.
    """

    sequence: int
    is_whole: bool = False
    accounts_before: int = 0
    new_accounts: tuple[int, ...] = ()
    """The cash of each new account. Listing all keeps a reader's work in step with the bytes."""
    removed_pools: frozenset[int] = frozenset()
    new_pools: dict[int, tuple[int, ...]] = {}
    """All markets of each, ascending. A pool has the number of its first market."""
    dates: dict[int, int] = {}
    """Changes in seconds, by pool. A new pool starts at 0."""
    collateral: dict[int, int] = {}
    """Changes in micro-USDC, by pool, beyond those that `State.locked_by_shorts` implies."""
    prices: dict[int, int] = {}
    """Prices that became final, by market."""
    fallbacks: dict[int, int] = {}
    """New fallback prices of open markets, or NO_FALLBACK. Older vaults get none."""
    amounts: dict[int, dict[int, int]] = {}
    """Changes in lots, by market and account. Market 0 is the cash of accounts that are not new."""

"""What accounts have, by book, and the way back to before a batch that is refused."""

from typing import Any, Final

from quorumbook.cluster.runtime.chain.payload import Amounts
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError

CASH: Final = 0
"""The book of cash in micro-USDC, never negative; any other is a market's net lots."""
LANE_MIN: Final = -(2**63)
LANE_MAX: Final = 2**63 - 1


class Undo:
    """Tables of numbers and frozen records that change together or not at all."""

    def __init__(self) -> None:
        self._before: list[tuple[dict[Any, Any], Any, Any]] = []

    def put(self, table: dict[Any, Any], key: object, value: object) -> None:
        """Change an entry and store its old value; None means no entry."""
        self._before.append((table, key, table.get(key)))
        _put(table, key, value)

    def undo(self) -> None:
        """Undo all changes since the last `commit`."""
        while self._before:
            _put(*self._before.pop())

    def commit(self) -> None:
        """Make all changes so far final."""
        self._before.clear()


def _put(table: dict[Any, Any], key: object, value: object) -> None:
    if value is None:
        table.pop(key, None)
    else:
        table[key] = value


class VaultBalances:
    """The vault's balances: one signed 64-bit number for each account and asset."""

    def __init__(self, undo: Undo) -> None:
        self._undo = undo
        self._lanes: dict[int, dict[int, int]] = {CASH: {}}
        self.touched: dict[int, bool] = {}
        """Accounts whose cash may differ from the tree over liabilities."""

    def get(self, asset: int, account: int) -> int:
        """Return an account's balance of an asset."""
        return self._lanes.get(asset, {}).get(account, 0)

    def items(self, asset: int) -> list[tuple[int, int]]:
        """Return the balances of an asset that are not 0, by account."""
        return sorted(self._lanes.get(asset, {}).items())

    def numbers(self) -> list[int]:
        """Return the books in which anybody has something."""
        return sorted(asset for asset, lanes in self._lanes.items() if lanes)

    def forget(self, asset: int) -> None:
        """Delete all balances of a market. This cannot be undone."""
        self._lanes.pop(asset, None)

    def set(self, asset: int, values: dict[int, int]) -> None:
        """Set balances of an asset by account, or raise RefusedError. This cannot be undone."""
        least, most = min(values.values(), default=0), max(values.values(), default=0)
        if least < LANE_MIN or most > LANE_MAX:
            raise RefusedError("LaneOverflow")
        if asset == CASH:
            if least < 0:
                raise RefusedError("CashBelowZero")
            self.touched.update(dict.fromkeys(values, True))
        lanes = self._lanes.setdefault(asset, {})
        lanes.update(values)
        for account in [account for account, value in values.items() if value == 0]:
            del lanes[account]

    def total(self, asset: int) -> int:
        """Return the sum of all balances of an asset."""
        return sum(self._lanes.get(asset, {}).values())

    def change(self, asset: int, account: int, delta: int) -> int:
        """Change one balance, and return by how much its shortfall below 0 grew."""
        lanes = self._lanes.setdefault(asset, {})
        before = lanes.get(account, 0)
        value = before + delta
        if not LANE_MIN <= value <= LANE_MAX:
            raise RefusedError("LaneOverflow")
        if asset == CASH:
            if value < 0:
                raise RefusedError("CashBelowZero")
            self._undo.put(self.touched, account, True)  # noqa: FBT003
        self._undo.put(lanes, account, value or None)
        return min(before, 0) - min(value, 0)

    def apply(self, asset: int, deltas: Amounts, accounts: int) -> tuple[int, int]:
        """Apply a section's changes to a book.

        Returns their sum, and by how much all shorts together grew.
        """
        last = total = shorter = 0
        for account, delta in deltas:
            if account <= last or delta == 0:
                raise RefusedError("NotCanonical")
            last = account
            total += delta
            shorter += self.change(asset, account, delta)
        if last > accounts:
            raise RefusedError("UnknownAccount")
        return total, shorter

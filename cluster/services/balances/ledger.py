"""What the vault's inbox says about an import. Nothing else is recorded, so nothing can be lost.

A killed run leaves signed transactions behind, which may be executed at any time. So before a
wallet pays, it announces a round: with a small deposit for itself, whose mark gives each of its
next nonces to one row. Any run with the same rows then signs the same payment for the same nonce.

A row is paid once because of three rules:

1. A payment is signed only for its nonce in a round whose announcement is final.
2. An announcement within the nonces of an earlier round does not count. So when one is final, all
   nonces of the wallet's earlier rounds are finally used.
3. A row that has a final payment is not signed for, and nor is any while an earlier round of
   another wallet has nonces left.
"""

import struct
from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import copy
from hashlib import sha256
from itertools import islice
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.paying_wallet import Deposit, Page, PayingWallet, Payment
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.services.balances.file import Problem, Row
from quorumbook.contracts.addresses import checksummed

MARK: Final = b"quorumbook import"
_ROUND_MARK: Final = b"quorumbook round"
_ROUND: Final = struct.Struct(f">{len(_ROUND_MARK)}sQH32s")
_BY_HAND: Final = "Remove the row, and pay what is missing with `quorumbook account deposit`"
_MOVED: Final = (
    "has cash from an earlier vault. Imports into that vault cannot be seen here, also for rows "
    "that are not named: use a file with only the users who were never imported. If this "
    f"user is one of those: {_BY_HAND}"
)


class Round(NamedTuple):
    """The nonces that a wallet has given to some rows."""

    announcement: Deposit
    after: int
    """Its rows are the first, by address, that had no payment up to this entry of the inbox."""
    size: int
    digest: bytes

    @property
    def nonces(self) -> range:
        """One for each row."""
        first = self.announcement.nonce + 1
        return range(first, first + self.size)

    @property
    def identity(self) -> tuple[range, bytes]:
        """What stays the same if a reorganisation moves its announcement."""
        return self.nonces, self.digest


class Ledger:
    """The deposits that concern the rows of one file, up to an entry of the inbox."""

    def __init__(
        self, rows: Mapping[bytes, Row], wallet: PayingWallet, payers: Collection[bytes] = ()
    ) -> None:
        """Begin before the first entry. With `payers`, no other wallets' rounds count."""
        self._payers: Final = {wallet.address, *payers} if payers else None
        self.rows: Final = dict(sorted(rows.items()))
        self._wallet: Final = wallet
        self.cursor = 0
        self.payments: dict[bytes, tuple[Deposit, ...]] = {}
        self.accounts: dict[bytes, int] = {}
        """The numbers in the vault of those owners that have had a deposit."""
        self.rounds: dict[bytes, Round] = {}
        """By wallet, those that still have unused nonces."""
        self.nonce = 0
        """The next one of the paying wallet."""
        self._ends: dict[bytes, int] = {}
        self.doubts: dict[bytes, str] = {}
        """By owner, why a deposit that is no import may have been its balance."""

    def copy(self) -> Ledger:
        """Return a ledger that can read on without changing this one."""
        other = copy(self)
        for name in ("payments", "accounts", "rounds", "_ends", "doubts"):
            setattr(other, name, dict(getattr(self, name)))
        return other

    async def read_page(self, *, is_final: bool) -> bool:
        """Read on; return whether deposits and nonces are now those of one block."""
        asked = sorted({self._wallet.address, *self.rounds})
        page = await self._wallet.page(self.cursor, asked, self._is_wanted, is_final=is_final)
        self._add(page)
        return not page.has_more and self.rounds.keys() <= {*asked}

    def _is_wanted(self, owner: bytes, amount: int) -> bool:
        return owner in self.rows or amount == self._wallet.least_amount

    def _add(self, page: Page) -> None:
        for one in page.deposits:
            if one.mark and one.mark.startswith(_ROUND_MARK) and len(one.mark) == _ROUND.size:
                self._add_round(Round(one, *_ROUND.unpack(one.mark)[1:]))
            if one.owner in self.rows:
                self._add_deposit(one)
        for payer, nonce in page.nonces.items():
            if payer in self.rounds and nonce >= self.rounds[payer].nonces.stop:
                del self.rounds[payer]
        self.cursor, self.nonce = page.cursor, page.nonces.get(self._wallet.address, self.nonce)

    def _add_round(self, found: Round) -> None:
        one = found.announcement
        if self._payers and one.payer not in self._payers:
            return
        # Every run must see the same rounds, whichever other deposits its file makes it read.
        if one.amount == self._wallet.least_amount and one.nonce >= self._ends.get(one.payer, 0):
            self.rounds[one.payer], self._ends[one.payer] = found, found.nonces.stop

    def _add_deposit(self, one: Deposit) -> None:
        self.accounts[one.owner] = one.account
        is_by_hand = one.mark == b"" and one.payer == self._wallet.address
        if one.mark == MARK:
            self.payments[one.owner] = (*self.payments.get(one.owner, ()), one)
        elif one.is_moved:
            self.doubts[one.owner] = _MOVED
        elif is_by_hand and one.amount == self.rows[one.owner].amount:
            self.doubts[one.owner] = (
                f"has got this amount from the wallet without an import. {_BY_HAND}"
            )

    def unpaid(self) -> list[Row]:
        """Return the rows that have no payment, by address."""
        return [row for owner, row in self.rows.items() if owner not in self.payments]

    def paid(self) -> Iterator[tuple[Row, Deposit]]:
        """Yield the rows that have got their amount, each with its payment."""
        for owner, payments in self.payments.items():
            row = self.rows[owner]
            if right := [one for one in payments if one.amount == row.amount]:
                yield row, right[0]

    def problems(self) -> list[Problem]:
        """Return the rows of which only a person can say what they are still owed."""
        reasons = {owner: why for owner, why in self.doubts.items() if owner not in self.payments}
        for owner, payments in self.payments.items():
            if all(one.amount != self.rows[owner].amount for one in payments):
                amount, payer = usdc(payments[0].amount), checksummed(payments[0].payer)
                reasons[owner] = f"was imported with another amount: {amount} USDC, by {payer}. "
                reasons[owner] += _BY_HAND
        return sorted(
            Problem(self.rows[owner].line, f"{checksummed(owner)} {reason}")
            for owner, reason in reasons.items()
        )

    def repeated(self) -> list[str]:
        """Return a sentence for each row with several payments. A stranger can cause that."""
        return [
            f"line {self.rows[owner].line} was paid more than once: "
            + ", ".join(f"{usdc(one.amount)} USDC by {checksummed(one.payer)}" for one in payments)
            for owner, payments in self.payments.items()
            if len(payments) > 1
        ]

    def announcement(self, rows: Sequence[Row]) -> Payment:
        """Return the deposit that begins a round for the first of the unpaid rows."""
        mark = _ROUND.pack(_ROUND_MARK, self.cursor, len(rows), _digest(rows))
        return Payment(self._wallet.address, self._wallet.least_amount, mark)

    def rows_of(self, found: Round) -> list[Row] | None:
        """Return the rows of a round in the order of its nonces; None if this file lacks them."""
        unpaid = (
            row
            for owner, row in self.rows.items()
            if all(one.number > found.after for one in self.payments.get(owner, ()))
        )
        rows = list(islice(unpaid, found.size))
        return rows if len(rows) == found.size and _digest(rows) == found.digest else None


def _digest(rows: Sequence[Row]) -> bytes:
    return sha256(b"".join(one.owner + one.amount.to_bytes(8) for one in rows)).digest()

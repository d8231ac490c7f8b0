"""Pays the rows of a file, round by round. `ledger` says why each is paid once."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Collection, Mapping
from functools import partial
from typing import Final

from quorumbook.cluster.runtime.chain.paying_wallet import Holdings, PayingWallet, Payment
from quorumbook.cluster.runtime.chain.sender import IN_FLIGHT_MAX
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import bar
from quorumbook.cluster.services.balances.file import Problem, Row
from quorumbook.cluster.services.balances.ledger import MARK, Ledger, Round
from quorumbook.contracts.addresses import checksummed

ROUND_MAX: Final = 10_000
"""Each round waits for finality once. A changed file must use up the rest of one."""
RETRY_SECONDS: Final = 60.0
"""For so long, a failure of the chain is tried again."""
STUCK_SECONDS: Final = 2 * 3_600.0
_PAUSE_SECONDS: Final = 5.0
_DEVELOPMENT_PAUSE_SECONDS: Final = 0.2
_SPARE_ROUNDS: Final = 3
"""For rows whose transaction has failed, or whose nonce something else has taken."""


class ImportStoppedError(DeploymentError):
    """A person must decide how the import goes on."""


def rounds_for(count: int) -> int:
    """Return how many rounds so many rows need, if nothing fails."""
    return -(-count // ROUND_MAX)


class Importer:
    """One run. Its methods raise ImportStoppedError."""

    def __init__(
        self,
        wallet: PayingWallet,
        rows: Mapping[bytes, Row],
        show: Callable[[str], None],
        *,
        payers: Collection[bytes] = (),
    ) -> None:
        """With `payers`, do not stop for the unfinished rounds of any other wallets."""
        self.wallet: Final = wallet
        self.show: Final = show
        self.final: Final = Ledger(rows, wallet, payers)
        self.newest = self.final
        """As of the last `look`."""
        self.refused: Final[dict[bytes, Problem]] = {}
        """The rows that the vault has refused during this run."""
        self._strays: list[str] = []
        self.pause: Final = _DEVELOPMENT_PAUSE_SECONDS if wallet.is_development else _PAUSE_SECONDS
        self._rounds_left = rounds_for(len(rows)) + _SPARE_ROUNDS
        self._abandoned: Round | None = None
        self._nonce, self._advanced_at = -1, time.monotonic()

    async def look(self) -> Ledger:
        """Read the chain up to its newest block."""
        await self._read(self.final, is_final=True)
        self.newest = await self._read(self.final.copy(), is_final=False)
        return self.newest

    async def _read(self, ledger: Ledger, *, is_final: bool) -> Ledger:
        while not await self.retried(partial(ledger.read_page, is_final=is_final)):
            self.show(f"reading the vault's deposits: {ledger.cursor:,}")
        return ledger

    def round_of_other_rows(self) -> Round | None:
        """Return the wallet's unfinished round at the last look, if it is for another file."""
        own = self.newest.rounds.get(self.wallet.address)
        return own if own and self.newest.rows_of(own) is None else None

    def other_imports(self, ledger: Ledger, before: float = float("inf")) -> list[str]:
        """Return a sentence for each other wallet with an unfinished round from before an entry."""
        return [
            f"{checksummed(payer)} has an unfinished import, which may pay the same rows. Finish "
            "it with that wallet. If it is a stranger's, or its key is gone and no run has used it "
            f"for an hour, name your wallets in use with --only-imports-of"
            for payer, one in ledger.rounds.items()
            if payer != self.wallet.address and one.announcement.number < before
        ]

    async def retried[Result](self, work: Callable[[], Awaitable[Result]]) -> Result:
        """Repeat work until it succeeds, or has failed for a while in which nothing was sent."""
        since = float("inf")
        while True:
            try:
                return await work()
            except ChainError as error:
                since = min(since, time.monotonic())
                if time.monotonic() >= max(since, self._advanced_at) + RETRY_SECONDS:
                    raise ImportStoppedError(str(error)) from error
                self.show(f"trying again: {error}")
                await asyncio.sleep(self.pause)

    async def pay(self) -> None:
        """Return when each row has a final payment or a problem. Call `look` first."""
        # Only the round that the operator was shown. Two runs would otherwise end each other's.
        self._abandoned, self._advanced_at = self.round_of_other_rows(), time.monotonic()
        while not await self.retried(self._step):
            pass
        if self._abandoned:
            await self._find_strays(self._abandoned)

    async def _find_strays(self, old: Round) -> None:
        """Note what the round of an earlier file has paid to wallets that this file lacks."""
        cursor, has_more = min(old.after, old.announcement.number), True
        while has_more:
            deposits, cursor, _, has_more = await self.retried(
                partial(self.wallet.page, cursor, (), self._is_stray, is_final=False)
            )
            self._strays += [
                f"the earlier file has paid {usdc(one.amount)} USDC to "
                f"{checksummed(one.owner)}, which is not in this one"
                for one in deposits
                if one.mark == MARK and one.payer == self.wallet.address and one.nonce in old.nonces
            ]

    def _is_stray(self, owner: bytes, _amount: int) -> bool:
        return owner not in self.final.rows

    def extra_payments(self) -> list[str]:
        """Return a sentence for each known payment that the file does not ask for."""
        return [*self.newest.repeated(), *self._strays]

    async def _step(self) -> bool:
        """Do what comes next; return whether all is done."""
        final, address = await self._read(self.final, is_final=True), self.wallet.address
        own, unpaid = final.rounds.get(address), self._has_payable(final)
        if own and (await self._holdings()).nonce < own.nonces.stop:
            rows = final.rows_of(own)
            if rows is not None or unpaid:
                await self._finish(own, rows)
                return False
        if not unpaid:
            self.newest = final
            return True
        newest = await self.look()
        self._noted(newest.nonce)
        if address in newest.rounds or not self._has_payable(newest):
            await self._await_final(newest)
        else:
            await self._announce(newest)
        return False

    def problems(self) -> list[Problem]:
        """Return the rows that this run has had to leave out."""
        refused = (one for owner, one in self.refused.items() if owner not in self.newest.payments)
        return [*self.newest.problems(), *refused]

    def _has_payable(self, ledger: Ledger) -> bool:
        left_out = self.refused.keys() | ledger.doubts.keys()
        return any(one.owner not in left_out for one in ledger.unpaid())

    async def _holdings(self) -> Holdings:
        held = await self.retried(self.wallet.holdings)
        self._noted(held.nonce)
        return held

    def _noted(self, nonce: int) -> None:
        """Note the wallet's next nonce, and give up if it stays the same for too long."""
        if nonce > self._nonce:
            self._nonce, self._advanced_at = nonce, time.monotonic()
        if time.monotonic() > self._advanced_at + STUCK_SECONDS:
            raise ImportStoppedError("no transaction was executed or became final for two hours")

    async def _announce(self, newest: Ledger) -> None:
        if others := self.other_imports(newest):
            raise ImportStoppedError("; ".join(others))
        if self._rounds_left <= 0:
            raise ImportStoppedError(
                f"{_SPARE_ROUNDS} more rounds have not paid all rows: stop whatever else sends "
                f"transactions of {checksummed(self.wallet.address)}"
            )
        self.show("announcing the next round")
        held = await self._holdings()
        if held.allowance < held.usdc:
            await self.wallet.approve()
        else:
            await self.wallet.pay(newest.nonce, [newest.announcement(newest.unpaid()[:ROUND_MAX])])

    async def _await_final(self, newest: Ledger) -> None:
        """Wait until what the wallet has sent is final, or a reorganisation has undone it."""
        while True:
            self.show(f"{bar(len(newest.payments), len(newest.rows))} sent; waiting for finality")
            await asyncio.sleep(self.pause)
            is_final = (await self._read(self.final, is_final=True)).nonce >= newest.nonce
            if is_final or (await self._holdings()).nonce < newest.nonce:
                return

    async def _finish(self, own: Round, rows: list[Row] | None) -> None:
        """Use all nonces of a round: for its rows, or for nothing if it is another file's."""
        if rows is None and not (self._abandoned and self._abandoned.identity == own.identity):
            raise ImportStoppedError(
                "this wallet has begun an import of other rows meanwhile. Let that run end, or "
                "stop it, and repeat this command"
            )
        if rows and (others := self.other_imports(self.final, own.announcement.number)):
            raise ImportStoppedError("; ".join(others))
        later = len(self.final.unpaid()) - sum(map(self._is_unpaid, rows or ()))
        while (held := await self._holdings()).nonce < own.nonces.stop:
            if held.nonce not in own.nonces:
                raise ChainError("the chain's node lags behind its own final block")
            place, left = own.nonces.index(held.nonce), own.nonces.stop - held.nonce
            if rows is None:
                self.show(f"{bar(place, own.size)} nonces of the earlier file used up")
                await self.wallet.pay(held.nonce, [None] * min(left, IN_FLIGHT_MAX))
            elif held.allowance < held.usdc:
                await self.wallet.approve()  # The row of this nonce comes in the next round.
            else:
                total = len(self.final.rows)
                self.show(f"{bar(max(0, total - later - left), total)} sent")
                await self._send(held.nonce, rows[place : place + IN_FLIGHT_MAX], held.usdc)
        self._rounds_left -= rows is not None

    def _is_unpaid(self, row: Row) -> bool:
        return row.owner not in self.final.payments and row.owner not in self.final.doubts

    async def _send(self, nonce: int, rows: list[Row], held: int) -> None:
        payments = {
            row: Payment(row.owner, row.amount, MARK) for row in filter(self._is_unpaid, rows)
        }
        # Each is tried without the others, so only their sum shows that the last would fail.
        if sum(row.amount for row in payments) > held:
            raise ChainError(
                f"{checksummed(self.wallet.address)} has too little USDC: send it some"
            )
        for owner, error in (await self.wallet.refusals([*payments.values()])).items():
            row = self.final.rows[owner]
            reason = f"the vault refuses a deposit for {checksummed(owner)}: {error}"
            self.refused[owner] = Problem(row.line, reason)
            del payments[row]
        await self.wallet.pay(nonce, [payments.get(row) for row in rows])

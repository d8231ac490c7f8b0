"""Pays what is due as deposits in the vault.

Each transaction is noted before it is signed. Its owner then gets no other, from any wallet, until
its nonce is used in a final block, and the payments up to that block are copied.

A marker at the end of the calldata identifies a payment, whichever wallet has made it. The vault
ignores those bytes, so this needs no contract of its own.
"""

import asyncio
import time
from collections.abc import Callable, Mapping
from functools import partial
from typing import Final

import structlog

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.cluster.runtime.catalogue.reward_terms import Settings, read_settings
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.chain.paying_wallet import (
    Holdings,
    OvertakenError,
    Page,
    PayingWallet,
    Payment,
)
from quorumbook.cluster.runtime.chain.sender import IN_FLIGHT_MAX
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.services.rewards import dues
from quorumbook.cluster.services.rewards.dues import Due, Pending
from quorumbook.cluster.services.rewards.status import PayerStatus
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.units import MAX_SUPPLY

MARK: Final = b"quorumbook reward"
SENDING_NS: Final = 10 * 10**9
"""For so long, another process with the same wallet may still be sending what it has noted."""
IDLE_SECONDS: Final = 120
STUCK_NS: Final = 2 * 3_600 * 10**9
_log = structlog.get_logger()


class VaultPayer:
    """Several may run on one database, also with different wallets."""

    def __init__(
        self, open_wallet: Callable[[], PayingWallet], store: Store, status: PayerStatus
    ) -> None:
        """Call `open_wallet` in a thread, until it succeeds."""
        self._open_wallet = open_wallet
        self._wallet: PayingWallet | None = None
        self._store = store
        self._status = status
        self._idle_until = float("-inf")

    async def close(self) -> None:
        """Close the connection to the chain."""
        if self._wallet is not None:
            await self._wallet.close()

    async def pay_due(self) -> bool:
        """Pay some owners; return whether it did. Raises ChainError, DatabaseError."""
        if self._wallet is None:
            self._wallet = await asyncio.to_thread(self._open_wallet)
        if time.monotonic() < self._idle_until:
            return False
        wallet = self._wallet
        held = await wallet.holdings()
        self._status.usdc, self._status.wei = held.usdc, held.wei
        settings = await self._store.read(read_settings)
        if settings is None:
            self._idle(wallet)
            return False
        self._status.reserve.note(held.wei, wallet.gas_price)
        cursor = await self._copy_payments(wallet, settings)
        pending = await self._store.read(dues.all_pending)
        if await self._end_unsent(wallet, pending):
            return False
        if await self._store.read(dues.largest_due):
            try:
                if await self._pay(wallet, settings, cursor):
                    return True
            except OvertakenError:
                return False
        await self._require_nothing_stuck(wallet, pending)
        self._idle(wallet)
        return False

    def _idle(self, wallet: PayingWallet) -> None:
        """Leave the chain alone for a while, because providers count calls."""
        if not wallet.is_development:
            self._idle_until = time.monotonic() + IDLE_SECONDS

    async def _copy_payments(self, wallet: PayingWallet, settings: Settings) -> int:
        """Copy all final payments; return the last inbox entry that was read."""

        def place(transaction: Transaction) -> tuple[int, list[bytes]]:
            wallets = sorted({one.wallet for one in dues.all_pending(transaction)})
            return dues.cursor_of(transaction, settings, wallet.vault), wallets

        def note(transaction: Transaction, after: int, found: Page) -> None:
            _require_cursor(transaction, settings, wallet.vault, after)
            paid = [
                (one.number, one.owner, one.amount) for one in found.deposits if one.mark == MARK
            ]
            dues.note_payments(transaction, wallet.vault, found.cursor, paid)
            for address, used in found.nonces.items():
                dues.end_pending(transaction, address, used)

        while True:
            after, wallets = await self._store.read(place)
            found = await wallet.page(after, wallets, is_final=True)
            if found.cursor > after or found.nonces:
                await self._store.write(partial(note, after=after, found=found))
            if not found.has_more:
                return found.cursor

    async def _end_unsent(self, wallet: PayingWallet, pending: list[Pending]) -> bool:
        """Use up the nonces that are noted and in no block; return whether there are any."""
        own = [one for one in pending if one.wallet == wallet.address]
        used = (await wallet.holdings()).nonce if own else 0
        unsent = [one for one in own if one.nonce >= used]
        if unsent and time.time_ns() - unsent[-1].since_ns >= SENDING_NS:
            _log.info("payments_withdrawn", count=len(unsent))
            await wallet.use_nonces(min(IN_FLIGHT_MAX, max(one.nonce for one in unsent) + 1 - used))
        return bool(unsent)

    async def _pay(self, wallet: PayingWallet, settings: Settings, cursor: int) -> bool:
        # A restored database has lost the notes of payments that are not final yet.
        recent, held = await wallet.recently_paid(cursor, MARK)
        chosen = await self._choose(held, recent)
        if not chosen:
            return False
        if held.allowance < held.usdc:
            await wallet.approve()
            return True
        chosen = await self._accepted(wallet, chosen)
        by_nonce = dict(enumerate(chosen, held.nonce))

        def reserve(costs: Mapping[int, int]) -> int:
            with self._store.database.transaction() as transaction:
                _require_cursor(transaction, settings, wallet.vault, cursor)
                count = dues.reserve(transaction, wallet.address, {n: by_nonce[n] for n in costs})
            if not count:
                raise OvertakenError
            return count

        for one in (
            chosen[: await wallet.pay(held.nonce, _marked(chosen), reserve)] if chosen else ()
        ):
            self._status.payments += 1
            _log.info("reward_sent", wallet=f"0x{one.address.hex()}", amount=one.amount)
        return True

    async def _choose(self, held: Holdings, recent: set[bytes]) -> list[Due]:
        """Return the next payments that the wallet's USDC covers together."""
        left, chosen = held.usdc, []
        find = partial(dues.next_dues, most=min(left, MAX_SUPPLY), limit=IN_FLIGHT_MAX)
        for one in await self._store.write(find):
            if one.address not in recent and one.amount <= left:
                left -= one.amount
                chosen.append(one)
        return chosen

    async def _accepted(self, wallet: PayingWallet, chosen: list[Due]) -> list[Due]:
        """Return the payments that the vault would take, and postpone the others."""
        if refused := await wallet.refusals(_marked(chosen)):
            _log.warning("rewards_postponed", count=len(refused))
            await self._store.write(partial(dues.postpone, addresses=[*refused]))
        return [one for one in chosen if one.address not in refused]

    async def _require_nothing_stuck(self, wallet: PayingWallet, pending: list[Pending]) -> None:
        if (largest := await self._store.read(dues.largest_due)) > self._status.usdc:
            raise ChainError(
                f"{checksummed(wallet.address)} has {usdc(self._status.usdc)} USDC, and one owner "
                f"is due {usdc(largest)}: send it some"
            )
        if pending and time.time_ns() - pending[0].since_ns > STUCK_NS:
            raise ChainError(
                f"a payment from {checksummed(pending[0].wallet)} has not become final in two "
                "hours: run a payer with that wallet, or `quorumbook rewards forget` it"
            )


def _marked(chosen: list[Due]) -> list[Payment]:
    return [Payment(one.address, one.amount, MARK) for one in chosen]


def _require_cursor(transaction: Transaction, settings: Settings, vault: bytes, seen: int) -> None:
    if dues.cursor_of(transaction, settings, vault) < seen:
        raise DatabaseError("the database was restored just now")

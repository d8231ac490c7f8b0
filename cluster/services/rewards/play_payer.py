"""Pays what is due as grants of play money.

A grant directly follows a deposit to the account that marks the play money, whose amount is the
number of the recipient's account. So the log alone says what an owner was paid. Deposits are
numbered without gaps, so the engine rejects both if another deposit has come since the payer
read that log.
"""

import asyncio
from functools import partial
from typing import Final

import structlog

from quorumbook.client import Client, RejectedError
from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.client.history.records import EntryType
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.runtime.catalogue.reward_terms import Settings, read_settings
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.play_money import MARK_ACCOUNT, play_currency
from quorumbook.cluster.services.rewards import dues
from quorumbook.cluster.services.rewards.dues import Due
from quorumbook.cluster.services.rewards.status import PayerStatus
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.protocol.messages import EXECUTIONS

_AT_ONCE: Final = 100
_LOOK_SECONDS: Final = 0.05
_LOOKS: Final = 400
_NO_VAULT: Final = b""
_DEPOSITS: Final = (
    "SELECT stamp_ns, log_index, ordinal, amount FROM history_entries "  # noqa: S608
    f"WHERE account = ? AND kind = {int(EntryType.DEPOSIT)} AND stamp_ns >= ? "
)
_IN_ORDER: Final = "ORDER BY stamp_ns, log_index, ordinal"
_log = structlog.get_logger()


class PlayPayer:
    """Several may run at once, and each may be killed at any time."""

    def __init__(self, client: Client, store: Store, status: PayerStatus) -> None:
        """Use a client with an operator's key."""
        self._client = client
        self._store = store
        self._status = status

    async def close(self) -> None:
        """Log out."""
        await self._client.close()

    async def pay_due(self) -> bool:
        """Pay some owners; return whether any waited. Raises ClientError, DeploymentError."""
        client = self._client
        if client.session.failure is not None or not client.session.number:
            await client.open()
        if not await play_currency(client):
            raise DeploymentError("this exchange has no play money: give the payer a --wallet")
        settings = await self._store.read(read_settings)
        if settings is None or not await self._store.read(dues.largest_due):
            return False
        cursor = (await client.queries.treasury()).deposit_cursor
        await self._await_history()
        for due in await self._store.write(partial(_next_dues, settings=settings)):
            try:
                cursor = await self._grant(due, cursor)
            except RejectedError as error:
                if error.code is Code.DEPOSIT_ALREADY_CREDITED:
                    break
                await self._store.write(partial(dues.postpone, addresses=[due.address]))
                raise
        return True

    async def _await_history(self) -> None:
        log_index = (await self._client.queries.status(linearizable=True)).log_index
        for _ in range(_LOOKS):
            if await self._store.read(_complete_index) >= log_index:
                return
            await asyncio.sleep(_LOOK_SECONDS)
        raise DatabaseError("the history is behind the log: does the recorder run?")

    async def _grant(self, due: Due, cursor: int) -> int:
        """Pay with the two deposits after `cursor`; return the number of the last one."""
        account = await self._client.queries.account_at(due.address)
        if account is None:  # The exchange was restored to a time before it joined.
            await self._store.write(partial(dues.postpone, addresses=[due.address]))
            return cursor
        await self._client.admin.deposit(MARK_ACCOUNT, account.number, cursor + 1)
        await self._client.admin.deposit(account.number, due.amount, cursor + 2)
        self._status.payments += 1
        _log.info("reward_sent", wallet=f"0x{due.address.hex()}", amount=due.amount)
        return cursor + 2


def _complete_index(transaction: Transaction) -> int:
    require_readable(transaction)
    row = transaction.row(
        "SELECT complete_index FROM history_streams WHERE feed = ?", (EXECUTIONS,)
    )
    return int(row[0]) if row else 0


def _next_dues(transaction: Transaction, settings: Settings) -> list[Due]:
    """Copy the payments that the history has, and return who is paid next."""
    since_ns = dues.cursor_of(transaction, settings, _NO_VAULT)
    marks = transaction.rows(_DEPOSITS + _IN_ORDER, (MARK_ACCOUNT, since_ns))
    payments = []
    for mark, following in zip(marks, [*marks[1:], None], strict=False):
        stamp_ns, log_index, ordinal, account = mark
        grant = transaction.row(
            f"{_DEPOSITS} AND (log_index, ordinal) > (?, ?) {_IN_ORDER} LIMIT 1",
            (account, stamp_ns, log_index, ordinal),
        )
        if grant and account != MARK_ACCOUNT and (following is None or grant < following):
            ((address,),) = transaction.rows(
                "SELECT address FROM history_accounts WHERE account = ?", (account,)
            )
            # By time, because a restored exchange uses log indexes a second time.
            payments.append((grant[0], bytes(address), grant[3]))
    dues.note_payments(transaction, _NO_VAULT, marks[-1][0] if marks else since_ns, payments)
    return dues.next_dues(transaction, MAX_SUPPLY, _AT_ONCE)

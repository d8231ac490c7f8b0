"""Which wallet owns which account, in the log that the cluster has now."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Final

import structlog

from quorumbook.client import Client, ClientError, NotConnectedError
from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.event_types.venue_events import AccountOpened
from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import parse_accounts
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.subscription import Subscription
from quorumbook.client.transport.connection import Connection
from quorumbook.cluster.runtime.venue.play_money import MARK_ACCOUNT, currency_in
from quorumbook.cluster.runtime.venue.trading_rules import require_known_rules
from quorumbook.node.protocol.messages import ACCOUNTS, VENUE

WAIT_SECONDS: Final = 10.0
_CONNECTED_SECONDS: Final = 6.0
"""How long an answer counts while its connection is open. A silent node is left sooner."""
_DISCONNECTED_SECONDS: Final = 2.0
"""How long it counts afterwards. No cluster is restored and serves again in that time."""
_ASK_SECONDS: Final = 0.5
_log = structlog.get_logger()


def owner_text(cluster: bytes, address: bytes) -> str:
    """Return what identifies an account even when its number is given to somebody else."""
    return f"{cluster.hex()} {address.hex()}"


class Owners:
    """All accounts with their addresses.

    A restored cluster gives the numbers of lost accounts to new ones. A restore ends every
    connection, so the accounts are read again with each new connection, and callers wait for that.
    If another node answers too soon for a restore, as during an upgrade, callers do not wait: the
    list is then compared with that node's in the background.

    That list is one node's word. Once commands are signed, two nodes confirm each account when it
    is first used.
    """

    def __init__(self, reader: Reader, clock: Callable[[], float], client: Client) -> None:
        """Read through a broker's connection that nobody else uses. `client` asks two nodes."""
        self._client = client
        self._two_nodes = client.two_nodes
        self._agreed: dict[int, bytes] = {}
        """The addresses that two nodes have confirmed, by account."""
        self._reader = reader
        self._queries = Queries(reader)
        self._clock = clock
        self._accounts: dict[bytes, int] = {}
        self._addresses: dict[int, bytes] = {}
        self._several: dict[bytes, set[int]] = {}
        """All accounts of the owners that have subaccounts."""
        self._connection: Connection | None = None
        self._compared_up_to = 0
        """The last account that this comparison has reached; 0 if none is going on."""
        self._log_index = 0
        self._confirmed_at = float("-inf")
        self._confirmed = asyncio.Event()
        self.cluster = b""
        """The cluster's ID; empty until a node has answered."""
        self.play_currency = ""
        """The name of the play money that the first account marks, once that is known."""
        self.readings = 0
        """How many connections the accounts were read from. Each may have had another log."""
        self.restored: Final = asyncio.Event()
        """Set when the log has lost entries that this process has seen."""

    @property
    def requires_signatures(self) -> bool:
        """Return whether commands must be signed. It is known once `current` has returned."""
        return self._two_nodes.requires_signatures

    @property
    def is_current(self) -> bool:
        """Return whether a node has confirmed the accounts a moment ago."""
        if self.restored.is_set():
            return False  # All else in this process is of the lost log. It starts again.
        is_open = self._connection is not None and self._connection.is_open
        age = self._clock() - self._confirmed_at
        return age < (_CONNECTED_SECONDS if is_open else _DISCONNECTED_SECONDS)

    async def current(self) -> None:
        """Return when the accounts are confirmed. Raises NotConnectedError."""
        if self.is_current:
            return
        try:
            async with asyncio.timeout(WAIT_SECONDS):
                while not self.is_current:
                    if self.restored.is_set():
                        raise NotConnectedError("the cluster was restored")
                    self._confirmed.clear()
                    await self._confirmed.wait()
        except TimeoutError as error:
            raise NotConnectedError("no node says who owns the accounts") from error

    async def account_of(self, address: bytes) -> int:
        """Return the account that an address owns, 0 for none. Raises ClientError."""
        await self.current()
        account = self.last_account_of(address)
        if account and self.requires_signatures and await self._agreed_address(account) != address:
            _log.error("false_owner", account=account, address=f"0x{address.hex()}")
            record = await self._client.queries.account_at(address)
            return record.number if record else 0
        return account

    async def _agreed_address(self, account: int) -> bytes:
        if account not in self._agreed:
            record = await self._client.queries.account(account)
            if record is None:
                return b""
            self._agreed[account] = record.address
        return self._agreed[account]

    def last_account_of(self, address: bytes) -> int:
        """Return the same without waiting. It may be shown, but permits nothing."""
        return self._accounts.get(address, 0)

    def last_address_of(self, account: int) -> bytes:
        """Return the address of an account without waiting; empty if there is none."""
        return self._addresses.get(account, b"")

    def accounts_with(self, account: int) -> list[int]:
        """Return an account and all others of its owner, without waiting."""
        return sorted(self._several.get(self.last_address_of(account), {account}))

    async def owner_of(self, account: int) -> str:
        """Return the `owner_text` of an account, "" if there is none. Raises ClientError."""
        await self.current()
        if self.requires_signatures:
            address = await self._agreed_address(account)
            return owner_text(self.cluster, address) if address else ""
        if account in self._addresses:
            return self.last_owner_of(account)
        record = await self._queries.account(account)  # Our node may be a moment late.
        return owner_text(self.cluster, record.address) if record else ""

    def last_owner_of(self, account: int) -> str:
        """Return the same without waiting. It permits nothing."""
        address = self._addresses.get(account)
        return "" if address is None else owner_text(self.cluster, address)

    async def run(self) -> None:
        """Follow the accounts, however often the cluster is gone."""
        try:
            while True:
                try:
                    await self._follow()
                except ClientError as error:
                    _log.warning("accounts_unavailable", reason=str(error))
                    await asyncio.sleep(_ASK_SECONDS)
        finally:
            await self._reader.close()

    async def _follow(self) -> None:
        """Read all accounts and follow new ones, until the connection ends."""
        if (await self._queries.status()).log_index < self._log_index:
            # This moves to the leader. Only in another log can the leader lag, too.
            newest = (await self._queries.status(linearizable=True)).log_index
            if newest < self._log_index:
                self._note_restore()
                self._log_index = newest
        connection = await self._reader.connected()
        if (await self._queries.status()).log_index < self._log_index:
            return
        await require_known_rules(self._queries)  # Without the accounts, no order is accepted.
        await self._two_nodes.are_needed(self._log_index)
        stream = await self._reader.subscribe(VENUE, 0)  # First: nobody is missed between the two.
        try:
            if not await self._resume(connection):
                accounts = await self._queries.accounts(linearizable=False)
                if not connection.is_open:
                    return
                self._replace(connection, {one.number: one.address for one in accounts})
            while await self._confirm(connection):
                await self._take_new(connection, stream)
                if self._compared_up_to:
                    self._compared_up_to = await self._compare(connection, self._compared_up_to)
        finally:
            stream.close()

    async def _resume(self, connection: Connection) -> bool:
        """Read only the newest and the oldest accounts; return False if that is not enough."""
        if not self.is_current or connection.cluster != self.cluster:
            return False
        cursor = max(len(self._addresses) - 1, 0)  # Accounts are numbered from 1, without gaps.
        while cursor := await self._compare(connection, cursor):
            pass
        self._compared_up_to = await self._compare(connection, 0)
        self._connection = connection
        self.readings += 1
        return True

    async def _compare(self, connection: Connection, after: int) -> int:
        """Check one page of accounts, and add new ones. Return the next cursor, or 0 at the end."""
        answer = await self._reader.ask(ACCOUNTS, linearizable=False, cursor=after)
        if not connection.is_open:
            return 0  # Another node has answered. The next `_confirm` fails.
        self._log_index = max(self._log_index, answer.log_index)
        accounts = parse_accounts(answer.records)
        if not answer.cursor and after + len(accounts) < len(self._addresses):
            self._note_restore()
        for one in accounts:
            if one.number not in self._addresses:
                self._add(one.address, one.number)
            elif self._addresses[one.number] != one.address:
                self._note_restore()
        return answer.cursor

    def _replace(self, connection: Connection, addresses: dict[int, bytes]) -> None:
        is_same = self.cluster in {b"", connection.cluster}
        if not is_same or not self._addresses.items() <= addresses.items():
            self._note_restore()
        self.cluster, self._connection = connection.cluster, connection
        self.readings += 1
        self._compared_up_to = 0
        self._accounts, self._addresses, self._several = {}, {}, {}
        for account, address in addresses.items():
            self._add(address, account)

    async def _confirm(self, connection: Connection) -> bool:
        asked_at = self._clock()
        status = await self._queries.status() if connection.is_open else None
        if status is not None:
            await self._two_nodes.are_needed(status.log_index)
        if self._two_nodes.is_misled:
            self.restored.set()  # The process starts again, and forgets what it was told.
        if status is None or not connection.is_open:
            return False
        self._log_index = max(self._log_index, status.log_index)
        self._confirmed_at = asked_at
        self._confirmed.set()
        return True

    async def _take_new(self, connection: Connection, stream: Subscription) -> None:
        with suppress(TimeoutError):
            async with asyncio.timeout(_ASK_SECONDS):
                while (frames := await stream.batch()) and connection.is_open:
                    for event in iterate_events(frames):
                        self._log_index = max(self._log_index, event.header.log_index)
                        if isinstance(event, AccountOpened):
                            self._add(event.address, event.account)

    def _add(self, address: bytes, account: int) -> None:
        """Note an account. Of two with one address, the first is the owner's."""
        self._addresses[account] = address
        if account == MARK_ACCOUNT:
            self.play_currency = currency_in(address)
        first = self._accounts.get(address, account)
        self._accounts[address] = min(account, first)
        if first != account:
            self._several.setdefault(address, {first}).add(account)

    def _note_restore(self) -> None:
        if not self.restored.is_set():
            _log.warning("cluster_restored", seen_index=self._log_index)
            self.restored.set()
            self._confirmed.set()

"""The asynchronous client."""

import random as randomness
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from types import TracebackType
from typing import Self

from nacl.signing import SigningKey

from quorumbook.client.arguments import check_kind, rule_of
from quorumbook.client.commands.accounts import Accounts
from quorumbook.client.commands.administration import Administration
from quorumbook.client.commands.delayed_orders import DelayedOrders
from quorumbook.client.commands.lone_orders import LoneOrders
from quorumbook.client.commands.order_entry import CommandSender, OrderEntry, ReplyWaiters
from quorumbook.client.commands.order_groups import OrderGroups
from quorumbook.client.commands.parlays import Parlays
from quorumbook.client.commands.resolving import Resolving
from quorumbook.client.commands.vault import Vault
from quorumbook.client.gap import StreamGap
from quorumbook.client.keys import load_key
from quorumbook.client.local_cluster import find_cluster, folder_of
from quorumbook.client.queries import Queries
from quorumbook.client.streams.compared_fields import NAMES_AND_TERMS, Comparison
from quorumbook.client.streams.confirming_reader import ConfirmingReader
from quorumbook.client.streams.market_data import MarketData
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.two_nodes import TwoNodes
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.client.transport.loop_binding import StaysHere
from quorumbook.client.transport.session import TradeSession
from quorumbook.client.transport.tls import Tls, context_of
from quorumbook.config import chance

DEFAULT_WINDOW = 1_024


class Client(StaysHere):
    """Trades on a cluster, queries it and follows its streams, also when the leader changes.

    Use it as an async context manager, or call `open` and `close`. `orders`, `accounts` and `admin`
    need an open client. `queries` and `market_data` work without: they connect to any node by
    themselves. Use the client in one event loop only. After `close` you can open it in another one.
    """

    def __init__(
        self,
        addresses: Sequence[tuple[str, int]],
        key: SigningKey,
        *,
        window: int = DEFAULT_WINDOW,
        timing: ClientTiming | None = None,
        random: randomness.Random | None = None,
        on_replies: Callable[[bytes], None] | None = None,
        tls: Tls = None,
        on_gap: Callable[[StreamGap], None] | None = None,
        two_nodes: bool | Comparison = False,
    ) -> None:
        """Create a client for the cluster at `addresses`, any of its nodes, with a private key.

        With more than one address, the client learns new ones when nodes are replaced.

        `window` is the number of commands that may wait for a reply. `on_replies` gets the raw
        frames of all replies, for programs that send in bulk. `random` is the source of client
        order IDs and of the jitter of reconnects; tests pass one with a seed. `tls` is the file of
        trusted authorities (`authority/authorities.pem`) or an SSL context, if the client port uses
        TLS. `on_gap` is called when events were missing from a stream; the client has requested
        them again by then. Raises KeyFileError if the file of `tls` cannot be used.

        With `two_nodes`, once commands are signed, queries return names, terms, keys and votes only
        if two of `addresses` agree on them. Otherwise they raise NotConfirmedError.
        """
        places = KnownNodes.of(addresses)
        check_kind(key, SigningKey, "key")
        rule_of("window", "int").check("window", window)
        chosen = timing or ClientTiming()
        source = random or chance.source()
        context_of(tls)  # A file that cannot be used is a mistake now, later a reason to try again.
        self._waiters = ReplyWaiters()
        self._on_replies = on_replies
        self.session = TradeSession(
            places,
            key,
            window=window,
            timing=chosen,
            random=source,
            on_replies=self._take_replies,
            on_lost=self._waiters.take_loss,
            tls=tls,
        )
        self.two_nodes = TwoNodes(places, key, timing=chosen, random=source, tls=tls)
        make_reader: Callable[..., Reader] = Reader
        if two_nodes:
            comparison = two_nodes if isinstance(two_nodes, Comparison) else NAMES_AND_TERMS
            make_reader = partial(ConfirmingReader, self.two_nodes, comparison)
            self.session.before_signing = self.two_nodes.before_signing
        self._reader = make_reader(
            places,
            key,
            timing=chosen,
            random=source,
            tls=tls,
            on_gap=on_gap,
            leader_index=lambda: self.session.log_index,
            binding=self.session.binding,
            acknowledged_index=lambda: self._waiters.log_index,
        )
        sender = self._sender = CommandSender(
            self.session, self._waiters, chosen.reply, self._reader.names
        )
        lone = LoneOrders(self.session, self._waiters, chosen.reply) if on_replies is None else None
        self.queries = Queries(self._reader)
        delayed = DelayedOrders(self.queries.delay_result, chosen.reply)
        self.orders = OrderEntry(sender, source, lone, delayed)
        self.order_groups = OrderGroups(sender)
        self.parlays = Parlays(sender, source)
        self.accounts = Accounts(sender)
        self.admin = Administration(sender)
        self.resolving = Resolving(sender)
        self.vault = Vault(sender, self._reader)
        self.market_data = MarketData(self._reader)

    @classmethod
    def local(
        cls,
        data: Path | str | None = None,
        key: str | SigningKey = "operator",
        *,
        timing: ClientTiming | None = None,
    ) -> Client:
        """Return a client for a cluster on this machine.

        `data` is the cluster's folder, by default QUORUMBOOK_DATA or `.quorumbook`. `key` is a
        private key, the name of a key from `quorumbook keys init`, or "operator".
        """
        root = folder_of(data)
        cluster = find_cluster(root)
        if isinstance(key, str):
            file = root / "operator.key" if key == "operator" else root / "keys" / f"{key}.key"
            key = load_key(file)
        return cls(cluster.addresses, key, timing=timing, tls=cluster.tls)

    @property
    def cluster_id(self) -> bytes:
        """The ID of the cluster, for which attestations are signed. Known after `open`."""
        return self._sender.cluster_id

    async def open(self) -> Self:
        """Log in and open a session. Raises NotConnectedError or LoginRefusedError.

        A key that may only read gets no session (SESSION_NOT_OPENED): use `queries` and
        `market_data` without `open`. If the last session is over, this opens a new one. Set
        `cancel_on_disconnect` again then, and check what happened to orders without a reply.
        """
        self.session.binding.check()
        self._reader.open()
        self.two_nodes.open()
        await self.session.open()
        return self

    async def close(self) -> None:
        """Log out and close all connections.

        In a forked child process this does nothing, because the connections belong to the parent.
        """
        binding = self.session.binding
        if binding.is_forked:
            return
        binding.check()
        await self.session.close()
        await self._reader.close()
        await self.two_nodes.close()
        self._waiters.log_index = 0  # The cluster may have been restored when it is opened again.
        binding.release()

    async def __aenter__(self) -> Self:
        """Open."""
        return await self.open()

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Close."""
        await self.close()

    def _take_replies(self, frames: bytes) -> None:
        self._waiters.take_replies(frames)
        if self._on_replies is not None:
            self._on_replies(frames)

"""The one entry to the recognition of retries."""

from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial

from blake3 import blake3

from quorumbook.client import ClientError, OutcomeUnknownError, RejectedError
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.exchange.venue.kept_feeds import KeptFeeds
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, WaitingFor
from quorumbook.cluster.services.web.transport.http.problems import UNKNOWN, Problem, problem_of
from quorumbook.cluster.services.web.users.retries.answers import (
    Idempotency,
    Name,
    as_repeated,
    key_reused,
    signature_reused,
)
from quorumbook.cluster.services.web.users.retries.earlier_orders import EarlierOrders, answer_since
from quorumbook.cluster.services.web.users.retries.order_copies import Signed, original_key
from quorumbook.cluster.services.web.users.retries.order_feed import OrderFeed
from quorumbook.cluster.services.web.users.retries.order_ids import order_id_for_key
from quorumbook.cluster.services.web.users.retries.shared_requests import SharedRequests
from quorumbook.cluster.services.web.views.order_views import OrderRequest, Placed

Work = Callable[[], Awaitable[bytes]]


class Retries:
    """What a web process knows of earlier requests, its own and those of other processes."""

    def __init__(self, store: Store, exchange: Exchange, feeds: KeptFeeds[OrderFeed]) -> None:
        """Use the web processes' database, and the feeds of accounts."""
        self._answers = Idempotency()
        self._shared = SharedRequests(store)
        self._exchange = exchange
        self._feeds = feeds

    async def run(self) -> None:
        """Tell other processes of requests, until cancelled."""
        await self._shared.run()

    def first_key(self, signature: str, key: str) -> str:
        """Return the key with which a signature came to this process first. Raises Problem."""
        return self._answers.first_key(signature, key)

    def share_key(self, signature: str, key: str) -> None:
        """Tell other processes with which key a signature came, unless one has done so."""
        self._shared.add(signature, key)

    async def shared_key(self, signature: str, *, is_patient: bool = False) -> str | None:
        """Return what `share_key` was told first; None if that is not known now."""
        return await self._shared.find([signature], is_patient=is_patient)

    async def key_of_orders(
        self, account: int, signature: str, key: str, time_ms: int, orders: Sequence[OrderRequest]
    ) -> str:
        """Return the key with which signed orders came to any process first. Raises Problem."""
        feed = self._feeds.running(account)
        if feed is None:
            with WaitingFor(Stage.NODES):
                feed = await self._feeds.of(account)
        # Otherwise each recent order came through this process, which knows its signature.
        if not feed.recent_orders.are_all_own:
            key = await original_key(self._shared, feed, Signed(signature, key, time_ms), orders)
        self._shared.add(signature, key)
        return key

    async def once(
        self,
        name: Name,
        request: tuple[object, ...],
        work: Work,
        signature: str = "",
        *,
        is_shared: bool = False,
    ) -> bytes:
        """Return the JSON that `work` answers, or the first answer to the request of this name.

        With `is_shared`, other processes give that answer too. Raises Problem, ClientError.
        """
        if is_shared:
            work = partial(self._once_everywhere, name, signature, request, work)
        try:
            return await self._answers.run(name, request, work)
        except RejectedError as error:
            if signature:
                self._answers.note_rejection(signature, problem_of(error))
            raise

    def begin_part(self, name: Name, request: tuple[object, ...], signature: str) -> bytes | None:
        """Return the first answer to a request that has come as a part of a larger one.

        Without one, return None: run it and call `end_part`. `signature` is that of the whole.
        Raises Problem, StillRunningError.
        """
        self._answers.check_not_rejected(f"{signature} {name[1]}")
        return self._answers.begin_without_waiting(name, request)

    def end_part(self, name: Name, outcome: bytes | BaseException, signature: str) -> None:
        """Remember the outcome of such a part, as `once` does for a whole request."""
        self._answers.end(name, outcome)
        if signature and isinstance(outcome, RejectedError):
            self._answers.note_rejection(f"{signature} {name[1]}", problem_of(outcome))

    async def earlier_orders(self, account: int, *, may_repeat: bool) -> EarlierOrders:
        """Return what knows the retries among a request's orders. Raises ClientError, Problem."""
        feed = self._feeds.running(account)
        if may_repeat:
            if feed is None or not (feed.recent_orders.are_all_own and feed.is_fresh):
                with WaitingFor(Stage.NODES):
                    feed = feed or await self._feeds.of(account)
                    await feed.learn_enough()
        elif feed is None:
            # Without a feed, the answer lacks the prices of its fills.
            with suppress(ClientError, Problem), WaitingFor(Stage.NODES):
                feed = await self._feeds.of(account)
        return EarlierOrders(self._exchange, feed, may_repeat=may_repeat)

    def has_recent_orders(self, account: int) -> bool:
        """Return whether this process knows of any order that a request could repeat."""
        feed = self._feeds.running(account)
        return feed is not None and not feed.recent_orders.is_empty

    async def order_of_key(self, account: int, key: str, since_ns: int) -> Placed | None:
        """Return the first answer to the order with an idempotency key. Raises the same."""
        feed = await self._feeds.of(account)
        return await answer_since(self._exchange, feed, order_id_for_key(account, key, 0), since_ns)

    @asynccontextmanager
    async def claim(self, account: int, keys: Sequence[str]) -> AsyncIterator[None]:
        """Run a block unless a request with one of these keys may have sent its command.

        This is for a command without an ID, by which the exchange would reject a second one.
        """
        names = list({f"sent {account} {one}" for one in keys if one})
        if names and not await self._shared.claim(names):
            message = (
                "an earlier request with this idempotency key was sent, and its answer is not "
                "known here: try again in a second, or look at the account"
            )
            raise Problem(504, "outcome_unknown", message, status=UNKNOWN)
        try:
            yield
        except (ClientError, Problem) as error:
            if names and not isinstance(error, OutcomeUnknownError):
                await self._shared.release(names)
            raise

    async def _once_everywhere(
        self, name: Name, signature: str, request: tuple[object, ...], work: Work
    ) -> bytes:
        account, key = name
        names = [f"{account} {key}", *filter(None, [signature])]
        digest = blake3(repr(request).encode()).hexdigest(16)
        earlier = await self._shared.find(names)
        if earlier is not None:
            if not earlier.startswith(digest):
                raise key_reused()
            if signature not in {"", key} and await self._shared.find(names[:1]) is None:
                raise signature_reused()
            return as_repeated(earlier.removeprefix(digest).encode())
        answer = await work()
        for shared_name in names:
            self._shared.add(shared_name, digest + answer.decode())
        return answer

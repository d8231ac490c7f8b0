"""Places, amends and cancels orders, and splits, merges, converts and redeems shares."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from random import Random

from quorumbook.client.arguments import (
    ORDINAL,
    acceptor_of,
    check_fields,
    check_kind,
    checked,
    checks_itself,
    rule_of,
)
from quorumbook.client.commands.batch import NewOrder, QuoteLeg
from quorumbook.client.commands.command_sender import CommandSender, ReplyWaiters, SlotSender, Write
from quorumbook.client.commands.delayed_orders import DelayedOrders, OrderTerms, writes_of
from quorumbook.client.commands.lone_orders import LoneOrders
from quorumbook.client.commands.random_ids import id_source
from quorumbook.client.errors import ArgumentError, ClientError, RejectedError
from quorumbook.client.record_types.records import DelayResultRecord
from quorumbook.client.replies import Reply
from quorumbook.client.units import (
    EventId,
    MarketId,
    Money,
    Price,
    Shares,
    lots_of,
    money_units,
    price_units,
)
from quorumbook.node.domain.commands import QUOTE_LEGS
from quorumbook.node.domain.identifiers import OUTCOMES_SIZE
from quorumbook.node.domain.terms import EXPIRES_WITH_QUOTE, Intent, SelfTrade, Side, TimeInForce

__all__ = ["CommandSender", "OrderEntry", "ReplyWaiters"]
_SLOT = rule_of("slot", "int")
_NO_ORDER_NAMED = (
    "The call named no order, so yours may still be open. The first argument is the market: "
    "write cancel(market, order_id=ID)"
)
_NUMBER_MAX = (1 << 31) - 1
"""Allowed as a market, a price and a number of lots."""
_ZERO = 0
_CANCEL_RESTING = SelfTrade.CANCEL_RESTING
"""Defaults of `place`. They are compared by identity, because 0.0 is equal and not allowed."""
_ORDER_ID = rule_of("order_id", "int")


@checked
class OrderEntry:
    """Orders and shares of one account, or of any account with a broker's key.

    Each method returns the reply to a command that was executed. It raises RejectedError if the
    exchange rejected the command: that is final, and nothing has changed. It raises
    OutcomeUnknownError if no reply came in time: the command may have been executed. A wrong
    argument raises ArgumentError, and nothing is sent.
    """

    def __init__(
        self,
        sender: CommandSender,
        random: Random,
        lone: LoneOrders | None = None,
        delayed: DelayedOrders | None = None,
    ) -> None:
        """Send with `sender`, or with `lone` if it can, and draw client order IDs from `random`."""
        self._new_id = id_source(random)
        self._random = random
        self._lone = lone
        self.delayed = delayed
        self.sender = sender
        """For programs that encode commands themselves: see `CommandSender.submit`."""

    def in_slot(self, slot: int) -> OrderEntry:
        """Return these methods for a broker that acts under the owners' approvals in a slot."""
        _SLOT.check("slot", slot)
        return OrderEntry(SlotSender(self.sender, slot), self._random, None, self.delayed)

    @checks_itself
    async def place(  # noqa: PLR0913 - an order has as many terms as it has
        self,
        market: MarketId,
        intent: Intent,
        price: Price,
        lots: int = 0,
        *,
        shares: Shares | None = None,
        time_in_force: TimeInForce = TimeInForce.GTC,
        client_order_id: int | None = None,
        account: int | None = None,
        expiry_ns: int = 0,
        accept_by_ns: int = 0,
        self_trade: SelfTrade = SelfTrade.CANCEL_RESTING,
        spend: Money = 0,
        flags: int = 0,
        group: int = 0,
        wait: bool = True,
    ) -> Reply:
        """Place a limit order; `result` is its ID, `filled` what filled at once.

        `market` is a number or a name. `price` is that of the outcome in `intent`, YES or NO: text
        such as "0.40" in USDC, or an integer in units of 0.0001 USDC. The size is a number of
        `shares` such as "5", or `lots` of 0.01 share.

        Without a `client_order_id`, the order gets a random one. `expiry_ns` ends GTD and POST_ONLY
        orders. `accept_by_ns` rejects an order that is executed later. Both are log timestamps, in
        ns since 1970. `self_trade` says what happens if the order meets another one of its own
        account. `flags` are of `OrderFlag`. `group` is the number of an order group, 0 for none.

        `spend` is the most that an IOC or FOK buy may cost, including fees: text in USDC, or an
        integer in micro-USDC. With it you can leave out the size, to buy as many shares as it pays
        for.

        If the order has to wait for a taker delay, so does this call, and `filled` is what filled
        then. With `wait=False` it returns at once: see `Reply.is_waiting` and `result_of`.
        """
        # Defaults and values that are plainly allowed need no call of a check.
        if not (
            type(market) is int
            and type(price) is int
            and type(lots) is int
            and 0 <= market | price | lots <= _NUMBER_MAX
            and type(intent) is Intent
        ):
            market, intent, price, lots = _check_place(
                market=market, intent=intent, price=price, lots=lots
            )
        if shares is not None or type(time_in_force) is not TimeInForce or wait is not True:
            shares, time_in_force, wait = _check_place(
                shares=shares, time_in_force=time_in_force, wait=wait
            )
        if client_order_id is not None or account is not None:
            client_order_id, account = _check_place(
                client_order_id=client_order_id, account=account
            )
        is_plain = expiry_ns is accept_by_ns is spend is flags is group is _ZERO
        is_plain = is_plain and self_trade is _CANCEL_RESTING
        if not is_plain:
            expiry_ns, accept_by_ns, self_trade = _check_place(
                expiry_ns=expiry_ns, accept_by_ns=accept_by_ns, self_trade=self_trade
            )
            spend, flags, group = _check_place(spend=spend, flags=flags, group=group)
        sender = self.sender
        if isinstance(market, str):
            market = await sender.names.market(market)
        if not isinstance(price, int):
            price = price_units(price)
        if shares is not None:
            lots = lots_of(lots, shares)
        if not isinstance(spend, int):
            spend = money_units(spend, "spend")
        name = self._new_id() if client_order_id is None else client_order_id
        delayed = self.delayed
        if is_plain and (delayed is None or not delayed.may_wait):
            try:
                if self._lone is not None:
                    sent = self._lone.place(
                        account, market, name, price, intent, time_in_force, lots
                    )
                    if sent is not None:
                        return await sent
                terms = (sender.owner(account), market, name, price, intent, time_in_force, lots)
                if sender.session.has_room:
                    return await sender.submit(lambda frames: frames.place(*terms))
            except RejectedError as error:
                if delayed is None or not delayed.needs_other_flag(error, had_flag=False):
                    raise
        terms = (sender.owner(account), market, name, price, intent, time_in_force, lots)
        order = OrderTerms(*terms, expiry_ns, accept_by_ns, self_trade, flags, spend, group)
        if delayed is None:
            return await sender.execute(order.write(may_wait=False))
        return await delayed.place(sender, order, wait=wait)

    async def result_of(self, reply: Reply, *, account: int | None = None) -> DelayResultRecord:
        """Wait for the end of an order's taker delay, and return what the order did.

        `reply` is from `place(..., wait=False)`. Results are kept for 10 minutes.
        """
        check_kind(reply, Reply, "reply")
        if not reply.is_waiting or self.delayed is None:
            raise ArgumentError("reply", reply, "that of a waiting order: see `is_waiting`")
        return await self.delayed.result_of(reply, self.sender.owner(account), 0)

    async def place_many(
        self, orders: Iterable[NewOrder], *, account: int | None = None, wait: bool = True
    ) -> list[Reply | ClientError]:
        """Place several orders; return the reply or the error of each, in order.

        They are sent together and executed in order. A rejected order does not stop the others. As
        many as the session's window are sent at a time. Orders that wait for a taker delay are
        awaited as in `place`, unless `wait` is false, and later ones can overtake them.
        """
        owner = self.sender.owner(account)
        rows = list(orders)
        for number, one in enumerate(rows):
            check_kind(one, NewOrder, f"order {number + 1}")
            if isinstance(one.market, str):
                rows[number] = replace(one, market=await self._number_of(one.market, rows))
        checked_orders = [terms_of(owner, one, self._name) for one in rows]
        if self.delayed is None:
            return await self.sender.execute_many(writes_of(checked_orders, may_wait=False))
        return await self.delayed.place_many(self.sender, checked_orders, wait=wait)

    async def quote(
        self,
        legs: Iterable[QuoteLeg],
        *,
        accept_by_ns: int = 0,
        expiry_ns: int = 0,
        account: int | None = None,
    ) -> Reply:
        """Place up to 8 post-only orders in one step: all of them, or none.

        `result` is the ID of the first order; the others have the following IDs. If one order is
        invalid, none is placed, and the RejectedError's `result` is its position, from 1.
        With `expiry_ns`, which needs rules 6, all its orders expire at that time.
        """
        if expiry_ns and accept_by_ns:  # The command has one field for both.
            raise ArgumentError("accept_by_ns", accept_by_ns, "0 in a quote with expiry_ns")
        expires = EXPIRES_WITH_QUOTE if expiry_ns else 0
        owner = self.sender.owner(account)
        wanted = list(legs)
        if not 1 <= len(wanted) <= QUOTE_LEGS:
            raise ArgumentError("the number of legs", len(wanted), f"1 to {QUOTE_LEGS}")
        for number, one in enumerate(wanted):
            check_kind(one, QuoteLeg, f"leg {number + 1}")
            if isinstance(one.market, str):
                wanted[number] = replace(one, market=await self._number_of(one.market, wanted))
            check_fields(wanted[number], QuoteLeg, f"leg {number + 1}")
        rows = [
            (
                one.market,
                one.price,
                int(one.intent),
                int(one.flags) | expires,
                one.group,
                one.lots,
                self._name(one.client_order_id),
                one.replaces,
            )
            for one in wanted
        ]
        until_ns = expiry_ns or accept_by_ns
        return await self.sender.execute(lambda frames: frames.quote(owner, rows, until_ns))

    async def cancel_many(
        self, order_ids: Iterable[int], *, account: int | None = None
    ) -> list[Reply | ClientError]:
        """Cancel several orders in any markets; return the reply or the error of each, in order.

        They are sent and executed as in `place_many`.
        """
        owner = self.sender.owner(account)
        return await self.sender.execute_many(cancelling(owner, one) for one in order_ids)

    async def cancel(
        self,
        market: MarketId,
        *,
        order_id: int = 0,
        client_order_id: int = 0,
        account: int | None = None,
    ) -> Reply:
        """Cancel an order by `order_id` or `client_order_id`; `order_id` counts if both are given.

        Here and in the methods below, `market` is the order's market, or 0 if you do not know it.
        """
        if isinstance(market, str):
            market = await self.sender.names.market(market)
        owner = self.sender.owner(account)
        try:
            return await self.sender.execute(
                lambda frames: frames.cancel(owner, market, order_id, client_order_id)
            )
        except RejectedError as error:
            # Not an ArgumentError: programs pass on the ID 0 that `replace` can return.
            if not order_id and not client_order_id:
                error.args = (f"{error}. {_NO_ORDER_NAMED}",)
            raise

    async def reduce(
        self,
        market: MarketId,
        lots: int = 0,
        *,
        shares: Shares | None = None,
        order_id: int = 0,
        client_order_id: int = 0,
        account: int | None = None,
    ) -> Reply:
        """Reduce an order by `lots` or `shares`. It keeps its time priority.

        An order that is reduced to 0 is cancelled.
        """
        if isinstance(market, str):
            market = await self.sender.names.market(market)
        lots = lots_of(lots, shares)
        owner = self.sender.owner(account)
        return await self.sender.execute(
            lambda frames: frames.reduce(owner, market, order_id, client_order_id, lots)
        )

    async def amend(
        self,
        market: MarketId,
        *,
        price: Price = 0,
        lots: int = 0,
        shares: Shares | None = None,
        order_id: int = 0,
        client_order_id: int = 0,
        accept_by_ns: int = 0,
        account: int | None = None,
        expiry_ns: int = 0,
    ) -> Reply:
        """Change the price, the total size or the expiry of an open order; 0 leaves each as it is.

        The size includes what has filled already: if that is as much, the order is closed. The
        order keeps its time priority if its price stays the same and it does not grow. Otherwise it
        becomes the newest order at its price, and `filled` is what it filled at once. Here, in
        `replace` and in `quote`, `accept_by_ns` rejects a command that is executed later.

        An `expiry_ns` needs rules 2, and a GTD or POST_ONLY order. It does not change the order's
        time priority.
        """
        if isinstance(market, str):
            market = await self.sender.names.market(market)
        if not isinstance(price, int):
            price = price_units(price)
        lots = lots_of(lots, shares)
        owner = self.sender.owner(account)
        return await self.sender.execute(
            lambda frames: frames.amend(
                owner, market, order_id, client_order_id, price, lots, accept_by_ns, expiry_ns
            )
        )

    async def replace(
        self,
        market: MarketId,
        *,
        price: Price = 0,
        lots: int = 0,
        shares: Shares | None = None,
        order_id: int = 0,
        client_order_id: int = 0,
        new_client_order_id: int | None = None,
        expiry_ns: int = 0,
        accept_by_ns: int = 0,
        account: int | None = None,
    ) -> Reply:
        """Cancel an order and place another one in the same step. Rejected if the order is gone.

        The size is the total of both orders, including what the old one has filled. `result` is the
        ID of the new order, or 0 if the old one had filled as much already. With an `expiry_ns` of
        0, the new order has the old one's expiry.
        """
        if isinstance(market, str):
            market = await self.sender.names.market(market)
        if not isinstance(price, int):
            price = price_units(price)
        lots = lots_of(lots, shares)
        owner = self.sender.owner(account)
        name = self._name(new_client_order_id)
        return await self.sender.execute(
            lambda frames: frames.replace(
                *(owner, market, order_id, client_order_id, price, lots),
                *(name, accept_by_ns, expiry_ns),
            )
        )

    async def cancel_all(
        self,
        market: MarketId = 0,
        *,
        event: EventId = 0,
        side: Side | None = None,
        account: int | None = None,
    ) -> Reply:
        """Cancel all orders in `market`, in all markets of `event`, or everywhere.

        `side` is a side of the YES book: a bid buys YES or sells NO. None means both. `filled` is
        the number of orders that were cancelled at once. The others follow automatically, and
        cannot trade any more.
        """
        if isinstance(market, str):
            market = await self.sender.names.market(market)
        if isinstance(event, str):
            event = await self.sender.names.event(event)
        owner = self.sender.owner(account)
        return await self.sender.execute(
            lambda frames: frames.cancel_all(owner, market, event, side or 0)
        )

    async def heartbeat(
        self,
        timeout_ns: int,
        *,
        tag: int = 0,
        unless_running: bool = False,
        account: int | None = None,
    ) -> Reply:
        """Have this key's orders in the account cancelled, unless you call again within a time.

        It needs rules 7, and costs no tokens. A `timeout_ns` of 0 turns it off. A broker's `tag`
        covers only the orders whose `expiry_ns % 1_000_000` is that tag. `result` is the deadline,
        and `filled` is 1 if the last one was still running. `unless_running` leaves such a one.
        """
        terms = (self.sender.owner(account), tag, timeout_ns, int(unless_running))
        return await self.sender.execute(lambda frames: frames.keep_alive(*terms))

    async def split(
        self,
        market: MarketId,
        lots: int = 0,
        *,
        shares: Shares | None = None,
        account: int | None = None,
    ) -> Reply:
        """Split cash into complete sets, each one share of YES and one of NO."""
        if isinstance(market, str):
            market = await self.sender.names.market(market)
        lots = lots_of(lots, shares)
        owner = self.sender.owner(account)
        return await self.sender.execute(lambda frames: frames.split(owner, market, lots))

    async def merge(
        self,
        market: MarketId,
        lots: int = 0,
        *,
        shares: Shares | None = None,
        account: int | None = None,
    ) -> Reply:
        """Merge complete sets into cash."""
        if isinstance(market, str):
            market = await self.sender.names.market(market)
        lots = lots_of(lots, shares)
        owner = self.sender.owner(account)
        return await self.sender.execute(lambda frames: frames.merge(owner, market, lots))

    async def convert(
        self,
        event: EventId,
        lots: int = 0,
        ordinals: Iterable[int] = (),
        *,
        shares: Shares | None = None,
        account: int | None = None,
    ) -> Reply:
        """Convert NO of some outcomes of an exclusive event into cash and YES of all others.

        `ordinals` are the positions of the outcomes in their event, from 0. `result` is the cash in
        micro-USDC: 1 USDC per share for every outcome but one, less the fee.
        """
        if isinstance(event, str):
            event = await self.sender.names.event(event)
        lots = lots_of(lots, shares)
        owner = self.sender.owner(account)
        bits = 0
        for ordinal in ordinals:
            ORDINAL.check("one of ordinals", ordinal)
            bits |= 1 << ordinal
        outcomes = bits.to_bytes(OUTCOMES_SIZE, "little")
        return await self.sender.execute(
            lambda frames: frames.convert(owner, event, lots, outcomes)
        )

    async def merge_outcomes(
        self,
        event: EventId,
        lots: int = 0,
        *,
        shares: Shares | None = None,
        account: int | None = None,
    ) -> Reply:
        """Merge YES of all outcomes of an exclusive event into cash, 1 USDC per share."""
        if isinstance(event, str):
            event = await self.sender.names.event(event)
        lots = lots_of(lots, shares)
        owner = self.sender.owner(account)
        return await self.sender.execute(lambda frames: frames.merge_outcomes(owner, event, lots))

    async def redeem(self, market: MarketId, *, account: int | None = None) -> Reply:
        """Redeem the shares of a resolved market now, before the exchange does so by itself.

        Rejected with NOTHING_TO_REDEEM if it has done so already.
        """
        if isinstance(market, str):
            market = await self.sender.names.market(market)
        owner = self.sender.owner(account)
        return await self.sender.execute(lambda frames: frames.redeem(owner, market))

    async def _number_of(self, name: str, rows: Iterable[object]) -> int:
        """Look up a market, and at once those of the other rows, which may be unchecked yet."""
        return await self.sender.names.market(name, (getattr(one, "market", 0) for one in rows))

    def _name(self, client_order_id: int | None) -> int:
        return self._new_id() if client_order_id is None else client_order_id


_check_place = acceptor_of(OrderEntry.place)


def terms_of(
    owner: int, one: NewOrder, choose_id: Callable[[int | None], int]
) -> OrderTerms | ClientError:
    """Return the terms of an order of a batch, or what is wrong with them."""
    try:
        check_fields(one, NewOrder)
    except ArgumentError as error:
        return error
    name = choose_id(one.client_order_id)
    terms = (owner, one.market, name, one.price, one.intent, one.time_in_force, one.lots)
    times = (one.expiry_ns, one.accept_by_ns)
    return OrderTerms(*terms, *times, one.self_trade, one.flags, one.spend, one.group)


def cancelling(owner: int, order_id: int) -> Write | ClientError:
    """Return what cancels an order of a batch, or what is wrong with its id."""
    try:
        _ORDER_ID.check("order_id", order_id)
    except ArgumentError as error:
        return error
    return lambda frames: frames.cancel(owner, 0, order_id, 0)

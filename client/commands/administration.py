"""Commands of operators. Staff and other narrow roles may send some of them."""

from collections.abc import Iterable
from typing import Final, NamedTuple

from quorumbook.client.arguments import check_fields, check_kind, checked, rule_of
from quorumbook.client.commands.order_entry import CommandSender
from quorumbook.client.errors import ArgumentError
from quorumbook.client.market_rules import key_number
from quorumbook.client.record_types.key_records import VoteRecord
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
from quorumbook.node.domain import commands
from quorumbook.node.domain.event_results import (
    LISTED_SIZE,
    WINNERS_SIZE,
    WITHDRAWN_SIZE,
    market_list,
    winner_bits,
)
from quorumbook.node.domain.identifiers import RULES_HASH_SIZE
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import (
    AccountMode,
    EventKind,
    FeeShape,
    PauseLevel,
    PauseScope,
    Role,
    Scope,
)
from quorumbook.node.domain.vote_ids import id_of

_MARKET: Final = rule_of("market", "int")


class TradingLimits(NamedTuple):
    """Limits of an account or of everybody in a market; 0 means no limit.

    Sizes are in lots and values in micro-USDC: `TradingLimits(order_lots=shares("50"))`. A market
    has limits for sizes, values and positions only.
    """

    reduce_only: bool = False
    open_orders: int = 0
    positions: int = 0
    order_lots: int = 0
    order_value: int = 0
    position_lots: int = 0


def _market_field(name: str, markets: Iterable[int], size: int) -> bytes:
    """Return a list of markets as MARKETS_PROPOSE has it. Raises ArgumentError."""
    numbers, most = list(markets), size // 4
    for market in numbers:
        _MARKET.check(f"one of {name}", market)
    if len(set(numbers)) > most:
        raise ArgumentError(name, numbers, f"at most {most} markets")
    return market_list(list(set(numbers)), size)


@checked
class Administration:
    """Accounts, deposits, events, markets, fees, keys and limits.

    Replies and errors are as for `OrderEntry`.
    """

    def __init__(self, sender: CommandSender) -> None:
        """Send with `sender`."""
        self._sender = sender

    async def open_account(
        self, address: bytes, public_key: bytes, mode: AccountMode = AccountMode.NET
    ) -> Reply:
        """Open an account and register a trader's key for it; `result` is the account's number."""
        return await self._sender.execute(lambda f: f.account_open(mode, address, public_key))

    async def deposit(self, account: int, micro_usdc: int, cursor: int) -> Reply:
        """Credit a deposit. `cursor` is its number: deposits are numbered from 1, without gaps."""
        return await self._sender.execute(lambda f: f.deposit(account, micro_usdc, cursor))

    async def confirm_withdrawal(self, withdrawal: int) -> Reply:
        """Confirm that a withdrawal was paid."""
        kind = commands.WITHDRAW_CONFIRM
        return await self._sender.execute(lambda f: f.withdraw_answer(kind, withdrawal))

    async def reject_withdrawal(self, withdrawal: int) -> Reply:
        """Reject a withdrawal, and return its money to the account."""
        kind = commands.WITHDRAW_REJECT
        return await self._sender.execute(lambda f: f.withdraw_answer(kind, withdrawal))

    async def set_trading_limits(self, scope: Scope, subject: int, bounds: TradingLimits) -> Reply:
        """Set all limits of an account, or of every account in a market; 0 removes a limit."""
        check_fields(bounds, TradingLimits, "bounds")
        return await self._sender.execute(lambda f: f.bounds_set(scope, subject, *bounds))

    async def create_event(
        self, name: str, *, exclusive: bool, augmented: bool = False, key: str | None = None
    ) -> Reply:
        """Create an event, which groups markets; `result` is its number.

        In an `exclusive` event exactly one market wins. In an `augmented` one, the first market is
        "Other", and further markets can be created with the name "" and named later.

        A `key` creates at most one event, ever. If that exists, `result` is its number and `filled`
        is 1. Keys need rules 3.
        """
        kind = EventKind.EXCLUSIVE if exclusive else EventKind.INDEPENDENT
        if augmented:
            kind = EventKind.AUGMENTED
        if key is not None:
            once = key_number(key)
            return await self._sender.execute(lambda f: f.event_create_once(kind, name, once))
        return await self._sender.execute(lambda f: f.event_create(kind, name))

    async def create_market(
        self,
        event: EventId,
        name: str,
        *,
        tick: Price = 1,
        taker_fee_bps: int = 0,
        maker_fee_bps: int = 0,
        key: str | None = None,
    ) -> Reply:
        """Create a market in an event; `result` is its number.

        A `key` creates at most one market, in whichever event: see `create_event`.
        """
        event = await self._sender.names.event(event)
        units = price_units(tick, "tick")
        fields = (event, units, taker_fee_bps, maker_fee_bps, name)
        if key is not None:
            once = key_number(key)
            return await self._sender.execute(lambda f: f.market_create_once(*fields, once))
        return await self._sender.execute(lambda f: f.market_create(*fields))

    async def set_market_terms(
        self,
        market: MarketId,
        *,
        challenge_seconds: int | None = None,
        quorum: int | None = None,
        rules_hash: bytes = bytes(RULES_HASH_SIZE),
    ) -> Reply:
        """Set how a market is resolved, before it opens. Needs rules 3.

        None leaves the challenge window or the resolvers' quorum to the exchange's limits.
        `quorumbook.client.market_rules.rules_hash` computes the hash from the text of the rules.
        """
        market = await self._sender.names.market(market)
        seconds = -1 if challenge_seconds is None else challenge_seconds
        return await self._sender.execute(
            lambda f: f.market_terms(market, seconds, quorum or 0, rules_hash)
        )

    async def open_market(self, market: MarketId) -> Reply:
        """Open a new or halted market for trading."""
        return await self._lifecycle(commands.MARKET_OPEN, market)

    async def halt_market(self, market: MarketId) -> Reply:
        """Halt trading in a market. Orders stay open and can be cancelled."""
        return await self._lifecycle(commands.MARKET_HALT, market)

    async def close_market(self, market: MarketId) -> Reply:
        """Close a market permanently and cancel its orders."""
        return await self._lifecycle(commands.MARKET_CLOSE, market)

    async def resolve_market(self, market: MarketId, price: Price) -> Reply:
        """Resolve a closed market at a price for YES from "0" to "1", and pay all positions.

        In an exclusive event, "1" names the winner and resolves all markets of the event.
        """
        return await self._lifecycle(commands.MARKET_RESOLVE, market, price_units(price))

    async def void_market(self, market: MarketId) -> Reply:
        """Void a closed market: its positions are paid without a winner."""
        return await self._lifecycle(commands.MARKET_VOID, market)

    async def schedule_auction(self, market: MarketId, *, begins_at_ns: int = 0) -> Reply:
        """Start an auction in a new or halted market, now or at the log timestamp `begins_at_ns`.

        Orders then rest and may cross. When the market opens, they trade at one price. A negative
        time cancels a scheduled auction.
        """
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.auction_call(market, begins_at_ns))

    async def set_market_times(
        self,
        market: MarketId,
        *,
        opens_at_ns: int = 0,
        closes_at_ns: int = 0,
        starts_at_ns: int = 0,
    ) -> Reply:
        """Set when a market opens and closes by itself, as log timestamps; 0 clears a time.

        At `starts_at_ns`, when the game starts that the market is about, all open orders are
        cancelled and trading goes on.
        """
        market = await self._sender.names.market(market)
        return await self._sender.execute(
            lambda f: f.market_times(market, opens_at_ns, closes_at_ns, starts_at_ns)
        )

    async def name_outcome(self, market: MarketId, name: str) -> Reply:
        """Name a placeholder market of an augmented event, so that it can be opened."""
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.outcome_name(market, name))

    async def resolve_event(self, event: EventId, winner: MarketId) -> Reply:
        """Resolve an exclusive event: the market `winner` at 1 and all others at 0."""
        event = await self._sender.names.event(event)
        winner = await self._sender.names.market(winner)
        return await self._sender.execute(lambda f: f.event_resolve(event, winner))

    async def propose_resolution(self, market: MarketId, price: Price, evidence: bytes) -> Reply:
        """Propose the resolution of a closed market. It is final if nobody disputes it in time.

        In an exclusive event, a price of "1" means that the market has won the event. Since
        rules 3, that replaces an undisputed proposal of another winner. `evidence` is a hash of 32
        bytes.
        """
        market = await self._sender.names.market(market)
        units = price_units(price)
        return await self._sender.execute(lambda f: f.propose(market, units, evidence))

    async def close_event(self, event: EventId, last_market: int) -> Reply:
        """Close all markets of an event at once. It needs rules 9.

        It is rejected if the event has got a market with a higher number than `last_market`.
        """
        event = await self._sender.names.event(event)
        return await self._sender.execute(lambda f: f.event_close(event, last_market))

    async def propose_event(
        self,
        event: EventId,
        unsettled: Iterable[int],
        winners: Iterable[int] | None,
        evidence: bytes,
    ) -> Reply:
        """Propose YES for `winners` and NO for the other markets of an event. It needs rules 9.

        `unsettled` are the numbers of all its markets without a final price; it is rejected if they
        have changed. It replaces every proposal and decides every dispute, or changes nothing.
        With None as `winners`, the event is void, and all outcomes are paid the same. The markets
        are halted until the result is final, and close then; under rules 9, they close at once.
        """
        event = await self._sender.names.event(event)
        markets, chosen = list(unsettled), list(winners or ())
        for market in markets:
            _MARKET.check("one of unsettled", market)
        markets = sorted(set(markets))
        if not 0 < len(markets) <= 8 * WINNERS_SIZE:
            raise ArgumentError("unsettled", markets, f"1 to {8 * WINNERS_SIZE:,} markets")
        if any(market not in markets for market in chosen):
            raise ArgumentError("winners", chosen, "among `unsettled`")
        bits = winner_bits([markets.index(market) for market in chosen])
        fields = (event, markets[-1], len(markets), int(winners is None), evidence, bits)
        return await self._sender.execute(lambda f: f.event_propose(*fields))

    async def propose_markets(
        self,
        event: EventId,
        markets: Iterable[int],
        price: Price,
        evidence: bytes,
        withdrawn: Iterable[int] = (),
    ) -> Reply:
        """Propose one price for up to 40 markets of an event, whose others go on. It needs rules 9.

        In an exclusive event, the price is 0, and the outcomes are eliminated. Up to 12 outcomes
        that are `withdrawn` lose an elimination that is not final, and trade again.
        """
        event = await self._sender.names.event(event)
        listed = _market_field("markets", markets, LISTED_SIZE)
        taken_back = _market_field("withdrawn", withdrawn, WITHDRAWN_SIZE)
        fields = (event, price_units(price), evidence, listed, taken_back)
        return await self._sender.execute(lambda f: f.markets_propose(*fields))

    async def clarify_event(self, event: EventId, text_hash: bytes, market: MarketId = 0) -> Reply:
        """Add a note to the rules of an event, or of one of its markets. It needs rules 9.

        The markets are halted and lose their orders. `text_hash` is `rules_hash` of the note.
        """
        event = await self._sender.names.event(event)
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.event_clarify(event, market, text_hash))

    async def withdraw_results(
        self, event: EventId, evidence: bytes, markets: Iterable[int] = ()
    ) -> Reply:
        """Delete the results of an event that are not final, or of up to 40 of its markets.

        The markets stay halted until they are opened. It needs rules 10.
        """
        event = await self._sender.names.event(event)
        listed = _market_field("markets", markets, LISTED_SIZE)
        return await self._sender.execute(lambda f: f.results_withdraw(event, evidence, listed))

    async def halt_event(self, event: EventId, market: MarketId = 0) -> Reply:
        """Halt an event, or one of its markets, until a command opens it. It needs rules 10.

        That includes markets that are in an auction, or that would open by themselves later.
        """
        event = await self._sender.names.event(event)
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.event_halt(event, market))

    async def reopen_event(self, event: EventId) -> Reply:
        """Open all halted markets of an event that have no proposed result. It needs rules 9."""
        event = await self._sender.names.event(event)
        return await self._sender.execute(lambda f: f.event_reopen(event))

    async def set_event_times(
        self, event: EventId, last_market: int, *, closes_at_ns: int, starts_at_ns: int = 0
    ) -> Reply:
        """Move the close and the game's start of all markets of an event. It needs rules 9."""
        event = await self._sender.names.event(event)
        fields = (event, last_market, closes_at_ns, starts_at_ns)
        return await self._sender.execute(lambda f: f.event_times(*fields))

    async def add_outcome(self, market: MarketId, name: str) -> Reply:
        """Name a placeholder of an augmented event and open it, in one step. It needs rules 9."""
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.outcome_add(market, name))

    async def appoint_staff(self, public_key: bytes, name: str) -> Reply:
        """Give a person's key the role of staff; `result` is its number. It needs rules 9."""
        return await self._sender.execute(lambda f: f.staff_appoint(public_key, name))

    async def set_staff_limits(self, *, collateral: Money, maker_budget: Money) -> Reply:
        """Set the collateral that staff may decide in 24 hours, and their budget for makers."""
        limits = (money_units(collateral, "collateral"), money_units(maker_budget, "maker_budget"))
        return await self._sender.execute(lambda f: f.staff_limits_set(*limits))

    async def set_maker(self, address: bytes) -> Reply:
        """Name the wallet of the exchange's own market maker. It needs rules 9."""
        return await self._sender.execute(lambda f: f.maker_set(address))

    async def fund_maker(self, market: MarketId, price: Price, liquidity: Money) -> Reply:
        """Set once where that maker starts in a market, and the most that it may lose there."""
        market = await self._sender.names.market(market)
        terms = (price_units(price), money_units(liquidity, "liquidity"))
        return await self._sender.execute(lambda f: f.maker_fund(market, *terms))

    async def pause_maker(self, event: EventId, market: MarketId = 0, *, paused: bool) -> Reply:
        """Take that maker out of an event or one of its markets, or let it quote there again."""
        event = await self._sender.names.event(event)
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.maker_pause(event, market, int(bool(paused))))

    async def decide_resolution(self, market: MarketId, price: Price, evidence: bytes) -> Reply:
        """Decide a disputed resolution. It is final after the rest of the challenge window.

        Since rules 4, another price than the proposed one starts a new window.
        """
        market = await self._sender.names.market(market)
        units = price_units(price)
        return await self._sender.execute(lambda f: f.decide(market, units, evidence))

    async def pause(self, scope: PauseScope, level: PauseLevel, subject: int = 0) -> Reply:
        """Pause the venue, an event, a market or an account at a level; level 0 ends the pause."""
        return await self._sender.execute(lambda f: f.pause(scope, subject, level))

    async def _lifecycle(self, kind: int, market: MarketId, price: int = 0) -> Reply:
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.lifecycle(kind, market, price))

    async def grant_key(self, role: Role, public_key: bytes, account: int = 0) -> Reply:
        """Register a key for a role; a trader's also needs an `account`. `result` is its number."""
        return await self._sender.execute(lambda f: f.key_grant(role, account, public_key))

    async def revoke_key(self, public_key: bytes) -> Reply:
        """Revoke a key."""
        return await self._sender.execute(lambda f: f.key_revoke(public_key))

    async def configure(self, limit: Limit, value: int) -> Reply:
        """Set one of the exchange's replicated limits."""
        return await self._sender.execute(lambda f: f.configure(limit, value))

    async def set_withdrawal_terms(self, *, minimum: Money, fee: Money, per_day: int) -> Reply:
        """Set the minimum and the fee of withdrawals, and an owner's requests a day (0: no limit).

        It needs rules 4. Open requests keep their fee, and exits are exempt.
        """
        terms = (money_units(minimum, "minimum"), money_units(fee, "fee"), per_day)
        return await self._sender.execute(lambda f: f.withdrawal_terms_set(*terms))

    async def create_fee_schedule(
        self,
        *,
        shape: FeeShape = FeeShape.SHAPED,
        taker_bps: int = 0,
        maker_bps: int = 0,
        rebate_bps: int = 0,
        cap: Money = 0,
    ) -> Reply:
        """Create a fee schedule; `result` is its number. Equal schedules have the same number.

        `rebate_bps` is the maker's share of the taker's fee. `cap` is the highest fee of an order,
        0 for no cap.
        """
        terms = (shape, taker_bps, maker_bps, rebate_bps, money_units(cap, "cap"))
        return await self._sender.execute(lambda f: f.schedule_create(*terms))

    async def assign_fee_schedule(self, market: MarketId, schedule: int) -> Reply:
        """Assign another fee schedule to a market. Open orders keep their old one."""
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.schedule_assign(market, schedule))

    async def set_grid(
        self,
        market: MarketId,
        tick: Price,
        *,
        edge: Price = 0,
        edge_tick: Price = 0,
        min_lots: int = 0,
        min_shares: Shares | None = None,
        min_value: Money = 0,
    ) -> Reply:
        """Set the tick sizes and minimum order sizes of a market. What you leave out is removed.

        Prices closer than `edge` to 0 or 1 must be multiples of `edge_tick`, all others of `tick`.
        Every order needs at least `min_shares` (or `min_lots`); an order that can trade at once
        must also be worth `min_value` at its limit. Open orders with invalid prices are cancelled.
        """
        market = await self._sender.names.market(market)
        grid = (
            price_units(tick, "tick"),
            price_units(edge, "edge"),
            price_units(edge_tick, "edge_tick"),
            lots_of(min_lots, min_shares),
            money_units(min_value, "min_value"),
        )
        return await self._sender.execute(lambda f: f.grid_set(market, *grid))

    async def set_taker_delay(self, market: MarketId, delay_ns: int) -> Reply:
        """Let orders wait before they take from a market's book: up to 10 s, or 0 for no delay.

        It needs rules 5. Orders that already wait keep their time.
        """
        market = await self._sender.names.market(market)
        return await self._sender.execute(lambda f: f.taker_delay_set(market, delay_ns))

    async def set_circuit_breaker(
        self,
        market: MarketId,
        *,
        reference: Price = 0,
        band: Price = 0,
        move: Price = 0,
        window_ns: int = 0,
        pause_ns: int = 0,
    ) -> Reply:
        """Set the price band and the circuit breaker of a market. What you leave out is removed.

        Orders further than `band` from the reference price are rejected. You can set that price
        here. It then follows the fills: under rules 1 at once, under rules 2 only when the market
        keeps trading at the new price. A fill that would move the price by more than `move` within
        `window_ns` halts the market for `pause_ns` instead.
        """
        market = await self._sender.names.market(market)
        prices = (
            price_units(reference, "reference"),
            price_units(band, "band"),
            price_units(move, "move"),
        )
        return await self._sender.execute(
            lambda f: f.guards_set(market, *prices, window_ns, pause_ns)
        )

    async def name_fee_account(self, account: int) -> Reply:
        """Credit all fees to an account, including those collected so far."""
        return await self._sender.execute(lambda f: f.fee_account_name(account))

    async def set_rules(self, version: int) -> Reply:
        """Switch to newer trading rules, from the next log entry on. There is no way back.

        The leader refuses while a node is missing or does not support them.
        """
        return await self._sender.execute(lambda f: f.rules_set(version))

    async def protect(self, operators: int = 2) -> Reply:
        """Protect the exchange permanently, or change its quorum. That many operators must vote.

        From then on, a command that needs them all is rejected with VOTES_MISSING until the last
        one has sent it.
        """
        return await self._sender.execute(lambda f: f.protect(operators))

    async def require_signatures(self) -> Reply:
        """Vote to require a signature on every write permanently. The exchange must be protected.

        It is rejected with VOTES_MISSING until the last operator has sent it. Afterwards, clients
        that cannot sign can only read.
        """
        return await self._sender.execute(lambda f: f.signatures_require())

    async def set_late_limit(self, micro_usdc: int) -> Reply:
        """Set the value of late fills and cancels that a node confirms by itself in 24 hours.

        It needs rules 5. A lying leader can gain that much.
        """
        return await self._sender.execute(lambda f: f.late_limit_set(micro_usdc))

    async def set_rate_factor(self, address: bytes, factor: int) -> Reply:
        """Multiply the rate limit of a wallet's accounts by 1 to 1,000. It needs rules 7.

        With a vault, this also works before the wallet's first deposit.
        """
        return await self._sender.execute(lambda f: f.rate_set(address, factor))

    async def set_house(self, address: bytes, most_open: int, schedule: int = 0) -> Reply:
        """Let a subaccount of a wallet sell parlays; `result` is that account. It needs rules 7.

        The subaccount is opened unless the wallet has the house already. `most_open` limits the
        open parlays, and 0 allows no new ones. `schedule` is their fee schedule, 0 for no fees.
        """
        return await self._sender.execute(lambda f: f.house_set(address, most_open, schedule))

    async def join_vote(self, vote: VoteRecord) -> Reply:
        """Send the command of another operator's vote, from `queries.votes()`."""
        check_kind(vote, VoteRecord, "vote")
        body = vote.body[: vote.length]
        return await self._sender.execute(lambda f: f.repeat(vote.command, body))

    async def end_vote(self, vote: VoteRecord) -> Reply:
        """Withdraw one vote of this key, or refuse another person's result or note.

        The vote is from `queries.votes()` or `staff_votes()`. It needs rules 10.
        """
        check_kind(vote, VoteRecord, "vote")
        command_id = id_of(vote.command, vote.body[: vote.length])
        return await self._sender.execute(lambda f: f.vote_end(vote.number, command_id))

    async def withdraw_votes(self) -> Reply:
        """Withdraw all waiting votes of this key."""
        return await self._sender.execute(lambda f: f.votes_withdraw())

    async def checkpoint(self) -> Reply:
        """Make every node take a snapshot at this command's log index, which is `result`."""
        return await self._sender.execute(lambda f: f.checkpoint())

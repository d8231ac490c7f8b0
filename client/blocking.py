"""The methods of `Client` for programs without asyncio, with the same arguments and results.

Each method is named here so that editors and type checkers know it. Its description is with the
asynchronous method.
"""

from collections.abc import Callable, Coroutine
from functools import update_wrapper, wraps
from typing import Any, Concatenate, Protocol

from quorumbook.client.commands.accounts import Accounts
from quorumbook.client.commands.administration import Administration
from quorumbook.client.commands.order_entry import OrderEntry
from quorumbook.client.commands.order_groups import OrderGroups
from quorumbook.client.commands.parlays import Parlays
from quorumbook.client.commands.resolving import Resolving
from quorumbook.client.commands.vault import Vault
from quorumbook.client.queries import Queries
from quorumbook.client.streams.market_data import MarketData


class Runner(Protocol):
    """Runs coroutines in an event loop of its own, as `SyncClient` does."""

    def run[Result](self, work: Coroutine[Any, Any, Result]) -> Result:
        """Run a coroutine and return its result."""


class Blocking[Methods_co]:
    """A group of asynchronous methods that block until they are done."""

    def __init__(self, client: Runner, methods: Methods_co) -> None:
        """Run `methods` in the event loop of `client`."""
        self._client = client
        self._methods = methods


def blocking[Methods, **Arguments, Result](
    method: Callable[Concatenate[Methods, Arguments], Coroutine[Any, Any, Result]],
) -> Callable[Concatenate[Blocking[Methods], Arguments], Result]:
    """Return a method that blocks until the asynchronous one is done."""

    @wraps(method)
    def done(
        self: Blocking[Methods], /, *values: Arguments.args, **named: Arguments.kwargs
    ) -> Result:
        return self._client.run(method(self._methods, *values, **named))

    return done


class BlockingOrderEntry(Blocking[OrderEntry]):
    """Orders, splits, merges and redemptions."""

    place = blocking(OrderEntry.place)
    result_of = blocking(OrderEntry.result_of)
    place_many = blocking(OrderEntry.place_many)
    quote = blocking(OrderEntry.quote)
    cancel_many = blocking(OrderEntry.cancel_many)
    cancel = blocking(OrderEntry.cancel)
    reduce = blocking(OrderEntry.reduce)
    amend = blocking(OrderEntry.amend)
    replace = blocking(OrderEntry.replace)
    cancel_all = blocking(OrderEntry.cancel_all)
    heartbeat = blocking(OrderEntry.heartbeat)
    split = blocking(OrderEntry.split)
    merge = blocking(OrderEntry.merge)
    convert = blocking(OrderEntry.convert)
    merge_outcomes = blocking(OrderEntry.merge_outcomes)
    redeem = blocking(OrderEntry.redeem)

    def in_slot(self, slot: int) -> BlockingOrderEntry:
        """Return these methods for a broker that acts under the owners' approvals in a slot."""
        return BlockingOrderEntry(self._client, self._methods.in_slot(slot))

    update_wrapper(in_slot, OrderEntry.in_slot, ())  # As a decorator, it would confuse mypy.


class BlockingOrderGroups(Blocking[OrderGroups]):
    """Groups of an account's orders."""

    limit = blocking(OrderGroups.limit)
    delete = blocking(OrderGroups.delete)
    reset = blocking(OrderGroups.reset)
    trigger = blocking(OrderGroups.trigger)


class BlockingParlays(Blocking[Parlays]):
    """Bets on several markets at once."""

    place = blocking(Parlays.place)
    cash_out = blocking(Parlays.cash_out)
    accept = blocking(Parlays.accept)
    decline = blocking(Parlays.decline)

    def in_slot(self, slot: int) -> BlockingParlays:
        """Return these methods for a broker that acts under the owners' approvals in a slot."""
        return BlockingParlays(self._client, self._methods.in_slot(slot))

    update_wrapper(in_slot, Parlays.in_slot, ())


class BlockingAccounts(Blocking[Accounts]):
    """Subaccounts, withdrawals, agents and safeguards of an owner."""

    open_subaccount = blocking(Accounts.open_subaccount)
    transfer = blocking(Accounts.transfer)
    request_withdrawal = blocking(Accounts.request_withdrawal)
    set_agent = blocking(Accounts.set_agent)
    revoke_agent = blocking(Accounts.revoke_agent)
    approve = blocking(Accounts.approve)
    end_approval = blocking(Accounts.end_approval)
    tighten_approval = blocking(Accounts.tighten_approval)
    activate_kill_switch = blocking(Accounts.activate_kill_switch)
    lift_kill_switch = blocking(Accounts.lift_kill_switch)
    set_dead_mans_switch = blocking(Accounts.set_dead_mans_switch)
    cancel_on_disconnect = blocking(Accounts.cancel_on_disconnect)


class BlockingAdministration(Blocking[Administration]):
    """Accounts, deposits, events, markets, fees, keys and limits."""

    open_account = blocking(Administration.open_account)
    deposit = blocking(Administration.deposit)
    confirm_withdrawal = blocking(Administration.confirm_withdrawal)
    reject_withdrawal = blocking(Administration.reject_withdrawal)
    set_trading_limits = blocking(Administration.set_trading_limits)
    create_event = blocking(Administration.create_event)
    create_market = blocking(Administration.create_market)
    set_market_terms = blocking(Administration.set_market_terms)
    open_market = blocking(Administration.open_market)
    halt_market = blocking(Administration.halt_market)
    close_market = blocking(Administration.close_market)
    resolve_market = blocking(Administration.resolve_market)
    void_market = blocking(Administration.void_market)
    schedule_auction = blocking(Administration.schedule_auction)
    set_market_times = blocking(Administration.set_market_times)
    name_outcome = blocking(Administration.name_outcome)
    resolve_event = blocking(Administration.resolve_event)
    close_event = blocking(Administration.close_event)
    propose_event = blocking(Administration.propose_event)
    propose_markets = blocking(Administration.propose_markets)
    clarify_event = blocking(Administration.clarify_event)
    withdraw_results = blocking(Administration.withdraw_results)
    halt_event = blocking(Administration.halt_event)
    reopen_event = blocking(Administration.reopen_event)
    set_event_times = blocking(Administration.set_event_times)
    add_outcome = blocking(Administration.add_outcome)
    appoint_staff = blocking(Administration.appoint_staff)
    set_staff_limits = blocking(Administration.set_staff_limits)
    set_maker = blocking(Administration.set_maker)
    fund_maker = blocking(Administration.fund_maker)
    pause_maker = blocking(Administration.pause_maker)
    propose_resolution = blocking(Administration.propose_resolution)
    decide_resolution = blocking(Administration.decide_resolution)
    pause = blocking(Administration.pause)
    grant_key = blocking(Administration.grant_key)
    revoke_key = blocking(Administration.revoke_key)
    configure = blocking(Administration.configure)
    create_fee_schedule = blocking(Administration.create_fee_schedule)
    assign_fee_schedule = blocking(Administration.assign_fee_schedule)
    set_grid = blocking(Administration.set_grid)
    set_circuit_breaker = blocking(Administration.set_circuit_breaker)
    name_fee_account = blocking(Administration.name_fee_account)
    set_rules = blocking(Administration.set_rules)
    protect = blocking(Administration.protect)
    set_taker_delay = blocking(Administration.set_taker_delay)
    set_late_limit = blocking(Administration.set_late_limit)
    set_rate_factor = blocking(Administration.set_rate_factor)
    set_house = blocking(Administration.set_house)
    require_signatures = blocking(Administration.require_signatures)
    join_vote = blocking(Administration.join_vote)
    set_withdrawal_terms = blocking(Administration.set_withdrawal_terms)
    end_vote = blocking(Administration.end_vote)
    withdraw_votes = blocking(Administration.withdraw_votes)
    checkpoint = blocking(Administration.checkpoint)


class BlockingResolving(Blocking[Resolving]):
    """Attestations and disputes of resolutions."""

    attest = blocking(Resolving.attest)
    dispute = blocking(Resolving.dispute)


class BlockingQueries(Blocking[Queries]):
    """Queries of the exchange's state."""

    account = blocking(Queries.account)
    accounts = blocking(Queries.accounts)
    account_at = blocking(Queries.account_at)
    positions = blocking(Queries.positions)
    open_orders = blocking(Queries.open_orders)
    newest_orders = blocking(Queries.newest_orders)
    auction_price = blocking(Queries.auction_price)
    order_groups = blocking(Queries.order_groups)
    order = blocking(Queries.order)
    order_by_client_id = blocking(Queries.order_by_client_id)
    preview = blocking(Queries.preview)
    market = blocking(Queries.market)
    markets = blocking(Queries.markets)
    event = blocking(Queries.event)
    events = blocking(Queries.events)
    archived_markets = blocking(Queries.archived_markets)
    archived_events = blocking(Queries.archived_events)
    event_by_key = blocking(Queries.event_by_key)
    market_by_key = blocking(Queries.market_by_key)
    market_terms = blocking(Queries.market_terms)
    fee_schedules = blocking(Queries.fee_schedules)
    rules = blocking(Queries.rules)
    market_times = blocking(Queries.market_times)
    taker_delay = blocking(Queries.taker_delay)
    waiting_orders = blocking(Queries.waiting_orders)
    delay_result = blocking(Queries.delay_result)
    parlays = blocking(Queries.parlays)
    parlay = blocking(Queries.parlay)
    house = blocking(Queries.house)
    rate_limit = blocking(Queries.rate_limit)
    rate_factors = blocking(Queries.rate_factors)
    parlay_deadline = blocking(Queries.parlay_deadline)
    market_timers = blocking(Queries.market_timers)
    resolution = blocking(Queries.resolution)
    pauses = blocking(Queries.pauses)
    market_restrictions = blocking(Queries.market_restrictions)
    kill_switches = blocking(Queries.kill_switches)
    keys = blocking(Queries.keys)
    own_key = blocking(Queries.own_key)
    withdrawals = blocking(Queries.withdrawals)
    withdrawal_terms = blocking(Queries.withdrawal_terms)
    trading_limits = blocking(Queries.trading_limits)
    agents = blocking(Queries.agents)
    approvals = blocking(Queries.approvals)
    subaccounts = blocking(Queries.subaccounts)
    depth = blocking(Queries.depth)
    treasury = blocking(Queries.treasury)
    protection = blocking(Queries.protection)
    signing = blocking(Queries.signing)
    members = blocking(Queries.members)
    votes = blocking(Queries.votes)
    staff_limits = blocking(Queries.staff_limits)
    staff_members = blocking(Queries.staff_members)
    staff_votes = blocking(Queries.staff_votes)
    staff_acts = blocking(Queries.staff_acts)
    staff_markets = blocking(Queries.staff_markets)
    staff_events = blocking(Queries.staff_events)
    maker = blocking(Queries.maker)
    fundings = blocking(Queries.fundings)
    notes = blocking(Queries.notes)
    status = blocking(Queries.status)


class BlockingMarketData(Blocking[MarketData]):
    """Subscriptions. End them with `SyncClient.unsubscribe`."""

    executions = blocking(MarketData.executions)
    market = blocking(MarketData.market)
    venue = blocking(MarketData.venue)
    book = blocking(MarketData.book)
    tickers = blocking(MarketData.tickers)
    orders = blocking(MarketData.orders)


class BlockingVault(Blocking[Vault]):
    """Commands and queries about the vault."""

    bind = blocking(Vault.bind)
    report_inbox_entry = blocking(Vault.report_inbox_entry)
    sign_batch = blocking(Vault.sign_batch)
    report_progress = blocking(Vault.report_progress)
    state = blocking(Vault.state)
    silent_at_ns = blocking(Vault.silent_at_ns)
    batch = blocking(Vault.batch)
    batches = blocking(Vault.batches)
    pieces = blocking(Vault.pieces)
    stage = blocking(Vault.stage)
    accounts = blocking(Vault.accounts)
    account = blocking(Vault.account)
    position_changes = blocking(Vault.position_changes)
    reported_entries = blocking(Vault.reported_entries)
    replicas = blocking(Vault.replicas)
    confirmation = blocking(Vault.confirmation)

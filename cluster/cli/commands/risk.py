"""`quorumbook risk`: kill switches, trading limits and agents."""

from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

import click

from quorumbook.client import Client, Reply
from quorumbook.client.commands.administration import TradingLimits
from quorumbook.client.record_types.life_records import KillSwitchRecord, PauseRecord
from quorumbook.client.record_types.owner_records import RateLimitRecord, TradingLimitsRecord
from quorumbook.client.record_types.parlay_records import HouseRecord
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.subjects import subject_number
from quorumbook.cluster.cli.commands.options.values import NUMBER, SHARES, USDC
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.risk_agents import COMMANDS
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.console import shares
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.node.domain.commands import MAX_RATE_FACTOR
from quorumbook.node.domain.terms import PauseLevel, PauseScope, Scope, StopReason

SCOPES = click.Choice([scope.name.lower() for scope in Scope])
REASONS = click.Choice([reason.name.lower() for reason in StopReason])
_OF_ACCOUNTS = frozenset({"reduce_only", "open_orders", "positions"})


@click.group(
    "risk",
    short_help="kill switches, trading limits and agents",
)
def command() -> None:
    """Use kill switches, set trading limits, and let agents trade within a budget.

    Example: quorumbook risk stop account alice --reason risk
    """


for _one in COMMANDS:
    command.add_command(_one)


def _act_options(function: Callable[..., Result]) -> Callable[..., None]:
    """Add the options of commands that activate or lift a kill switch."""
    command = prints_result(function)
    for option in (
        data_option,
        click.option(
            "--by", default=OPERATOR, help="Name of the owner's key. Default: the operator's key."
        ),
        click.option("--of", type=NUMBER, help="With --by: the subaccount whose agent it is."),
        click.option(
            "--reference", type=int, default=0, help="Any number; it is stored in the log."
        ),
        click.option(
            "--reason",
            type=REASONS,
            default="request",
            show_default=True,
            help="Reason to store in the log.",
        ),
        click.argument("subject", required=False),
        click.argument("scope", type=SCOPES),
    ):
        command = option(command)
    return command


@command.command("stop", short_help="activate a kill switch")
@_act_options
def stop(**said: Any) -> Result:  # noqa: ANN401 - the options of `_act_options`
    """Activate the kill switch of a key, an account, a market or the venue.

    All its open orders are cancelled, and commands that add risk are rejected until `quorumbook
    risk lift`. SUBJECT is a number, or the name of an account, a key or a market. `quorumbook
    account keys` and `quorumbook keys roles` list the numbers of keys.

    A stopper's key is enough. A machine without operator.key uses keys/stopper.key.

    An owner can lift a kill switch that the owner activated (--by), and can withdraw meanwhile.

    Example: quorumbook risk stop account alice --reason risk --reference 4711
    """
    return _act("activated", lambda client: client.accounts.activate_kill_switch, **said)


@command.command("lift", short_help="lift a kill switch")
@_act_options
def lift(**said: Any) -> Result:  # noqa: ANN401 - the options of `_act_options`
    """Lift a kill switch. SUBJECT is as in `quorumbook risk stop`.

    Example: quorumbook risk lift account alice
    """
    return _act("lifted", lambda client: client.accounts.lift_kill_switch, **said)


def _act(
    done: str,
    method: Callable[[Client], Callable[..., Awaitable[Reply]]],
    *,
    scope: str,
    subject: str | None,
    reason: str,
    reference: int,
    by: str,
    of: int | None,
    data: Path,
) -> Result:
    what, why = Scope[scope.upper()], StopReason[reason.upper()]
    number = subject_number(data, what, subject)
    if of is not None and (by == OPERATOR or what is not Scope.KEY):
        raise click.UsageError("--of goes with --by, and with a key")
    # An owner gives the account it acts for: its own, or the subaccount that it stops.
    owned = {} if by == OPERATOR else {"account": number if what is Scope.ACCOUNT else of}
    reply = trade(
        data, lambda client: method(client)(what, number, why, reference=reference, **owned), by
    )
    return Result(
        {"scope": scope, "subject": number, "stops": reply.result},
        f"kill switch {done}; active kill switches: {reply.result}",
    )


@command.command("show", short_help="show kill switches, pauses and limits")
@data_option
@prints_result
def show(*, data: Path) -> Result:
    """Show all active kill switches, pauses and trading limits.

    Example: quorumbook risk show
    """

    async def work(
        client: Client,
    ) -> tuple[
        list[KillSwitchRecord], list[PauseRecord], list[TradingLimitsRecord], dict[int, int]
    ]:
        asked = client.queries
        return (
            await asked.kill_switches(),
            await asked.pauses(),
            await asked.trading_limits(0),
            await asked.rate_factors(),
        )

    stops, pauses, bounded, factors = read(data, work)
    stop_rows = [
        (
            Scope(one.scope).name.lower(),
            one.subject,
            StopReason(one.reason).name.lower(),
            one.by,
            one.reference,
            "closing" if one.closing else "closed",
        )
        for one in stops
    ]
    pause_rows = [
        (PauseScope(one.scope).name.lower(), one.subject, PauseLevel(one.level).name.lower())
        for one in pauses
    ]
    limits = [one._asdict() | {"scope": Scope(one.scope).name.lower()} for one in bounded]
    texts = [_bounds_text(TradingLimits._make(one[2:])) for one in bounded]
    rows = [(one["scope"], one["subject"], text) for one, text in zip(limits, texts, strict=True)]
    rows += [
        ("account", owner, f"{factor} times the usual rate") for owner, factor in factors.items()
    ]
    raised = {"rate_factors": list(factors.items())} if factors else {}
    return Result(
        {"stops": stop_rows, "pauses": pause_rows, "bounds": limits, **raised},
        Table(
            ("scope", "number", "reason", "by key", "reference", "its orders"),
            stop_rows,
            "kill switches",
        ),
        Table(("scope", "number", "level"), pause_rows, "pauses"),
        Table(("scope", "number", "at most"), rows, "trading limits"),
    )


@command.command("limits", short_help="show and set trading limits")
@click.argument("scope", type=click.Choice(["account", "market"]))
@click.argument("subject")
@click.option(
    "--reduce-only/--any-order",
    default=None,
    help="Accept only orders that reduce a position, and cancel the others; or accept any "
    "order again.",
)
@click.option("--open-orders", type=click.IntRange(0), help="Largest number of open orders.")
@click.option(
    "--positions", type=click.IntRange(0), help="Largest number of markets with a position."
)
@click.option("--order-size", "order_lots", type=SHARES, help="Largest order, in shares.")
@click.option("--order-value", type=USDC, help="Largest order, in USDC.")
@click.option(
    "--position",
    "position_lots",
    type=SHARES,
    help="Largest position in a market, open orders included: YES minus NO, in shares.",
)
@click.option(
    "--rate-factor",
    type=click.IntRange(1, MAX_RATE_FACTOR),
    help="Multiply the rate limits of the account's owner, in the nodes and the web process.",
)
@data_option
@prints_result
def bounds(
    scope: str, subject: str, *, data: Path, rate_factor: int | None = None, **chosen: int | None
) -> Result:
    """Set the trading limits of an account, or of every account in a market.

    Without options, show the current limits. Limits that you leave out stay as they are; 0 removes
    a limit.

    Example: quorumbook risk limits account alice --position 500 --open-orders 20
    """
    what = Scope[scope.upper()]
    number = subject_number(data, what, subject)
    named: dict[str, Any] = {name: value for name, value in chosen.items() if value is not None}
    if what == Scope.MARKET and (rate_factor or named.keys() & _OF_ACCOUNTS):
        raise click.UsageError("a market can only limit order size, order value and position")
    if rate_factor and named:
        raise click.UsageError(
            "--rate-factor is a vote of its own: set the other limits separately"
        )

    async def work(client: Client) -> tuple[TradingLimits, RateLimitRecord | None]:
        market = number if what == Scope.MARKET else 0
        known = await client.queries.trading_limits(0 if market else number, market=market)
        limits = TradingLimits._make(known[0][2:]) if known else TradingLimits()
        if named:
            limits = limits._replace(**named)
            await client.admin.set_trading_limits(what, number, limits)
        if rate_factor:
            await client.admin.set_rate_factor(await _address_of(client, number), rate_factor)
        return limits, None if market else await client.queries.rate_limit(number)

    limits, rate = trade(data, work) if named or rate_factor else read(data, work)
    factor = {"rate_factor": rate.factor} if rate else {}
    return Result(
        {"scope": scope, "subject": number, **limits._asdict(), **factor},
        f"{scope} {number}, at most: {_bounds_text(limits)}{_rate_text(rate)}",
    )


@command.command("house", short_help="show and name the house of parlays")
@click.argument("account", required=False)
@click.option(
    "--most-open", type=click.IntRange(0), help="Largest number of open parlays; 0 stops new ones."
)
@click.option(
    "--schedule", type=click.IntRange(0), help="Fee schedule of new parlays; 0 for no fees."
)
@data_option
@prints_result
def house(
    account: str | None, *, most_open: int | None, schedule: int | None, data: Path
) -> Result:
    """Show or name the account that takes the other side of parlays.

    The house is always a subaccount. If ACCOUNT is a main account that does not have the house yet,
    it gets a new subaccount. What you leave out stays as it is. Open parlays keep their house.

    Example: quorumbook risk house maker --most-open 5000
    """
    named = 0 if account is None else subject_number(data, Scope.ACCOUNT, account)
    changes = (account, most_open, schedule) != (None, None, None)

    async def work(client: Client) -> HouseRecord | None:
        if changes:
            known = await client.queries.house() or HouseRecord(0, 0, 0, 0, 0)
            if not known.account and (account is None or most_open is None):
                raise click.UsageError("there is no house yet: give ACCOUNT and --most-open")
            await client.admin.set_house(
                await _address_of(client, named or known.account),
                known.most_open if most_open is None else most_open,
                known.schedule if schedule is None else schedule,
            )
        return await client.queries.house()

    found = trade(data, work) if changes else read(data, work)
    if found is None:
        return Result({"house": None}, "there is no house, so nobody can place a parlay")
    return Result(
        {"house": found._asdict()},
        f"the house is account {found.account}, with {found.open:,} of at most "
        f"{found.most_open:,} open parlays",
    )


async def _address_of(client: Client, number: int) -> bytes:
    account = await client.queries.account(number)
    if account is None:
        raise click.UsageError(f"there is no account {number}")
    return account.address


def _rate_text(rate: RateLimitRecord | None) -> str:
    if rate is None or rate.factor == 1:
        return ""
    is_limited = rate.refill and rate.place_cost
    orders = f", which is {rate.refill // rate.place_cost:,} orders a second" if is_limited else ""
    return f"; rate factor {rate.factor}{orders}"


def _bounds_text(limits: TradingLimits) -> str:
    parts = [
        (limits.reduce_only, "only orders that reduce a position"),
        (limits.open_orders, f"{limits.open_orders} open orders"),
        (limits.positions, f"positions in {limits.positions} markets"),
        (limits.order_lots, f"{shares(limits.order_lots)} shares an order"),
        (limits.order_value, f"{money(limits.order_value)} an order"),
        (limits.position_lots, f"a position of {shares(limits.position_lots)} shares"),
    ]
    return ", ".join(text for is_set, text in parts if is_set) or "no limits"

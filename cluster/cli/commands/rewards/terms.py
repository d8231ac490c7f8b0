"""Commands that set and show who earns what."""

import time
from pathlib import Path
from typing import Final

import click
import msgspec

from quorumbook.client import ClientError
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.cli.commands.options.amounts import Amount
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import MARKET
from quorumbook.cluster.cli.commands.options.subjects import account_record, typed_address
from quorumbook.cluster.cli.commands.options.values import PRICE, SHARES, USDC
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.rewards.tables import OFF, open_tables, own_maker, turned_on
from quorumbook.cluster.operations.deploy.programs import PAYER
from quorumbook.cluster.operations.deploy.saved_file import read_saved, wants
from quorumbook.cluster.runtime.catalogue import reward_earnings, reward_terms
from quorumbook.cluster.runtime.catalogue.reward_terms import Pool, ReferralTerms, day_text
from quorumbook.cluster.runtime.local.deployment import holds_cluster, open_deployment
from quorumbook.cluster.runtime.output.console import price, shares, usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.node.domain.units import BPS_SCALE, MICRO_USDC_PER_USDC, PRICE_SCALE

_DAYS: Final = click.IntRange(1, 3_660)
_DAILY: Final = Amount("usdc", MICRO_USDC_PER_USDC, 1_000_000 * MICRO_USDC_PER_USDC)
_SHOWN_DAYS: Final = 7


class _Percent(Amount):
    def convert(
        self, value: object, param: click.Parameter | None, ctx: click.Context | None
    ) -> int:
        return super().convert(str(value).removesuffix("%"), param, ctx)


_PERCENT: Final = _Percent("percent", 100, BPS_SCALE - 1)


def _without_payer(data: Path) -> list[str]:
    if not holds_cluster(data) or open_deployment(data).is_spread or wants(read_saved(data), PAYER):
        return []
    return ["no payer runs, so nothing is calculated or paid: `quorumbook up --payer` starts it"]


def _referral_text(terms: ReferralTerms | None) -> str:
    if terms is None or not terms.is_on:
        return "referrals are off"
    return (
        f"once a friend has deposited {usdc(terms.least_deposit)}, the referrer gets "
        f"{terms.share_bps / 100:g}% of the friend's fees for {terms.share_days} days, and the "
        f"friend {terms.refund_bps / 100:g}% for {terms.refund_days}"
    )


@click.command("pool", short_help="set what a market pays for resting orders")
@click.argument("market", type=MARKET)
@click.option("--daily", type=_DAILY, required=True, help="USDC for a day. 0 ends the pool.")
@click.option(
    "--min-size", type=SHARES, default="20", show_default=True, help="Smallest order, in shares."
)
@click.option(
    "--max-spread",
    type=PRICE,
    default="0.03",
    show_default=True,
    help="The distance from the middle at which an order no longer scores.",
)
@data_option
@prints_result
def pool(market: int, *, daily: int, min_size: int, max_spread: int, data: Path) -> Result:
    """From now on, split an amount a day among the resting orders of MARKET.

    Example: quorumbook rewards pool 1 --daily 100 --min-size 50 --max-spread 0.02
    """
    if not min_size or not 0 < max_spread <= PRICE_SCALE // 2:
        raise click.UsageError("--min-size must be above 0, and --max-spread 0.0001 to 0.5")
    with failures_explained(ClientError):
        if read(data, lambda client: client.queries.market(market)) is None:
            raise DeploymentError(f"there is no market {market}")
    with turned_on(data) as transaction:
        new = Pool(market, time.time_ns(), daily, min_size, max_spread)
        reward_terms.set_pool(transaction, new)
        may_take_it = open_deployment(data).is_spread and not reward_terms.excluded(transaction)
    text = (
        f"market {market} pays {usdc(daily)} a day for orders of {shares(min_size)} shares or "
        f"more, within {price(max_spread)} of the middle"
    )
    lines = [text if daily else f"market {market} has no pool", *_without_payer(data)]
    if daily and may_take_it:
        lines.append("if you run a market maker, keep it out with `quorumbook rewards exclude`")
    return Result(msgspec.structs.asdict(new), *lines)


@click.command("referrals", short_help="turn referrals on or off, or change their terms")
@click.option("--on/--off", default=None, help="Whether fills from now on earn anything.")
@click.option("--share", "share_bps", type=_PERCENT, help="For the referrer.  [at first: 10%]")
@click.option("--share-days", type=_DAYS, help="For how long.  [at first: 183]")
@click.option("--refund", "refund_bps", type=_PERCENT, help="For the friend.  [at first: 25%]")
@click.option("--refund-days", type=_DAYS, help="For how long.  [at first: 91]")
@click.option("--least-deposit", type=USDC, help="What a friend deposits first.  [at first: 5]")
@data_option
@prints_result
def referrals(*, on: bool | None, data: Path, **options: int | None) -> Result:
    """Give a part of a friend's fees to the referrer, and refund another part.

    What is not named stays as it was when referrals were last on.

    Example: quorumbook rewards referrals --on
    """
    given = {name: value for name, value in options.items() if value is not None}
    if (on is None and not given) or (on is False and given):
        raise click.UsageError("give --on, new terms, or only --off")
    with turned_on(data) as transaction:
        now_ns = time.time_ns()
        if on is None and reward_terms.referral_terms_at(transaction, now_ns) is None:
            raise click.UsageError("referrals are off: add --on")
        earlier = [one for one in reward_terms.referral_terms(transaction, now_ns) if one.is_on]
        given = {"share_bps": 0, "refund_bps": 0} if on is False else given
        new = msgspec.structs.replace(
            earlier[-1] if earlier else ReferralTerms(0), since_ns=now_ns, **given
        )
        if new.share_bps + new.refund_bps >= BPS_SCALE:
            raise click.UsageError("--share and --refund must add up to less than 100%")
        reward_terms.set_referral_terms(transaction, new)
    return Result(msgspec.structs.asdict(new), _referral_text(new), *_without_payer(data))


@click.command("exclude", short_help="let a wallet earn nothing")
@click.argument("account")
@click.option("--undo", is_flag=True, help="Let it earn, and be paid, again.")
@data_option
@prints_result
def exclude(account: str, *, undo: bool, data: Path) -> Result:
    """Let the owner of ACCOUNT, which may be an address, earn nothing today or later.

    What it has earned is held back. The exchange's own market maker is always excluded.

    Example: quorumbook rewards exclude 12
    """
    with failures_explained(ClientError):
        wallet = typed_address(account) or account_record(data, account).address
    with turned_on(data) as transaction:
        if not undo:
            reward_terms.exclude(transaction, wallet, time.time_ns())
        elif wallet == own_maker(data):
            raise DeploymentError("the exchange's own market maker is always excluded")
        else:
            reward_terms.include(transaction, wallet)
    text = f"0x{wallet.hex()} {'can earn rewards' if undo else 'earns no rewards'}"
    return Result({"address": f"0x{wallet.hex()}", "excluded": not undo}, text)


@click.command("show", short_help="show pools, terms, recent days and what is due")
@data_option
@prints_result
def show(*, data: Path) -> Result:
    """Show the pools, the terms of referrals, the cost of recent days, and what is due.

    Example: quorumbook rewards show
    """
    now_ns = time.time_ns()
    with open_tables(data, read_only=True) as transaction:
        settings = reward_terms.read_settings(transaction)
        if settings is None:
            return Result({"pools": [], "referrals": None, "days": []}, OFF)
        pools = reward_terms.pools_at(transaction, now_ns).values()
        terms = reward_terms.referral_terms_at(transaction, now_ns)
        left_out = [f"0x{one.hex()}" for one in reward_terms.excluded(transaction)]
        costs = reward_earnings.costs_by_day(transaction, now_ns - _SHOWN_DAYS * DAY_NS, now_ns)
        open_ns = reward_earnings.first_open_day(transaction, settings)
        owners, due = reward_earnings.total_due(transaction)
    days = [(day_text(at), at < open_ns, one) for at, one in sorted((costs or {}).items())][::-1]
    record = {
        "pools": msgspec.to_builtins(list(pools)),
        "referrals": msgspec.to_builtins(terms),
        "excluded": left_out,
        "days": [{"day": day, "is_final": final, **one._asdict()} for day, final, one in days],
        "due": due,
    }
    rows = [(p.market, usdc(p.daily), shares(p.min_lots), price(p.max_spread)) for p in pools]
    sums = [(day, *map(usdc, one), "final" if final else "so far") for day, final, one in days]
    tables = (
        Table(("market", "daily", "min size", "max spread"), rows),
        Table(("day", "liquidity", "referrals", "state"), sums),
    )
    return Result(
        record,
        *(one for one in tables if one.rows),
        _referral_text(terms),
        *(f"excluded: {one}" for one in left_out),
        f"due: {usdc(due)}; owners who wait: {owners:,}",
        *_without_payer(data),
    )

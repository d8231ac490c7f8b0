"""`quorumbook maker`: runs the market maker, and shows its profit and loss."""

import asyncio
import re
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.client import ClientError
from quorumbook.client.history.location import history_address
from quorumbook.client.local_cluster import find_cluster, find_vault
from quorumbook.client.transport.connection import Address
from quorumbook.client.wallet import Wallet
from quorumbook.cluster.cli.commands.history.recorder import node_options
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.history_lag import partial_option, require_current
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.maker.wallet import wallet_file
from quorumbook.node.wallet.registration import NO_VAULT

if TYPE_CHECKING:
    from quorumbook.cluster.services.markets.file import MarketsFile
    from quorumbook.cluster.services.markets.maker.house.report import HouseReport

_FILE: Final = click.Path(dir_okay=False, path_type=Path)
_VAULT: Final = re.compile(r"(\d{1,18}):0x([0-9a-fA-F]{40})", re.ASCII)
wallet_option = click.option(
    "--wallet", type=_FILE, help="The maker's private key. By default maker/wallet.key in --data."
)


def _vault(_: click.Context, __: click.Parameter, text: str | None) -> tuple[int, bytes] | None:
    if not text:
        return None
    found = _VAULT.fullmatch(text.strip())
    if found is None:
        raise click.BadParameter(f"{text!r} is not like 42161:0x and 40 hexadecimal digits")
    return int(found[1]), bytes.fromhex(found[2])


@click.group("maker", short_help="run the market maker, show its profit and loss")
def command() -> None:
    """Run the market maker, which quotes in each market that has `liquidity`.

    Example: quorumbook maker report
    """


@command.command("run", short_help="quote until stopped")
@click.argument("file", type=click.Path(dir_okay=False), default="")
@wallet_option
@click.option(
    "--vault",
    callback=_vault,
    envvar="QUORUMBOOK_MAKER_VAULT",
    metavar="CHAIN_ID:ADDRESS",
    help="The exchange's vault, unless --data has a record of it.",
)
@click.option(
    "--ledger",
    type=_FILE,
    help="Where it keeps its profit and loss. It also writes the terms of its markets into that "
    "folder. By default beside the wallet.",
)
@node_options
@metrics_option
@data_option
@json_option
def run(
    *,
    file: str,
    wallet: Path | None,
    vault: tuple[int, bytes] | None,
    ledger: Path | None,
    nodes: tuple[Address, ...],
    authorities: Path | None,
    metrics: Address | None,
    data: Path,
    as_json: bool,
) -> None:
    """Keep orders in each market that has `liquidity` in FILE or from the desk, until stopped.

    It may be killed at any time. A new process takes over from an old one with the same wallet.
    Use the wallet's account for nothing else: its positions are the maker's prices.

    Example: quorumbook maker run markets.toml
    """
    from quorumbook.cluster.operations.deploy.maker import top_up_here
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.running import until_stopped
    from quorumbook.cluster.services.markets.accepted import read_file_in_use, with_removed_rows
    from quorumbook.cluster.services.markets.file import MarketsFile
    from quorumbook.cluster.services.markets.maker.maker import MakerStatus
    from quorumbook.cluster.services.markets.maker.metrics import MakerMetrics
    from quorumbook.cluster.services.markets.maker.running import Exchange, make_markets

    log_to_output(as_json=as_json)
    with failures_explained(ClientError):
        markets = MarketsFile(Path())
        if file:
            in_use = read_file_in_use(data, Path(file))
            markets = _with_house(data, with_removed_rows(data, in_use))
        wallet = wallet or wallet_file(data)
        owner, ledger = Wallet.load(wallet), ledger or wallet.with_suffix(".ledger.json")
        exchange = Exchange(nodes, authorities, vault or (0, NO_VAULT))
        if not nodes:
            cluster = find_cluster(data)
            exchange = Exchange(cluster.addresses, cluster.tls, find_vault(data) or exchange.vault)
        if markets.parlays:
            exchange = exchange._replace(database=history_address(data))
        status = MakerStatus()

        async def work() -> None:
            funding = asyncio.create_task(top_up_here(data, owner.address))
            try:
                await make_markets(exchange, owner, markets, status, ledger)
            finally:
                funding.cancel()
                await asyncio.wait([funding])

        asyncio.run(until_stopped(work, MakerMetrics(status), metrics))


def _with_house(data: Path, markets: MarketsFile) -> MarketsFile:
    """Add the table [parlays] of the public file, if these are the exchange's own markets."""
    from quorumbook.cluster.operations.deploy.maker import house_in
    from quorumbook.cluster.services.markets.accepted import is_accepted
    from quorumbook.cluster.services.markets.sports.parlay_settings import (
        SIGNED_FILE,
        parlay_settings,
    )
    from quorumbook.config.loading import read

    if is_accepted(data, markets):  # By `up`. A launched server has the table in a file of its own.
        return replace(markets, parlays=house_in(data) or markets.parlays)
    file = markets.path.with_name(SIGNED_FILE)
    try:
        return replace(markets, parlays=parlay_settings(read(file))) if file.exists() else markets
    except ValueError as error:
        raise DeploymentError(f"{file}: {error}") from error


@command.command("odds", short_help="show which outside odds each match would follow")
@click.argument("file", type=_FILE)
@prints_result
def odds(file: Path) -> Result:
    """Ask the sources in FILE, and show the odds that the maker pairs with each match.

    Check that both sides name the same team. The chances are without the bookmaker's margin. This
    needs no cluster.

    Example: quorumbook maker odds markets.toml
    """
    from quorumbook.cluster.runtime.output.times import at_text
    from quorumbook.cluster.services.markets.file import read_markets_file
    from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
    from quorumbook.cluster.services.markets.sports.addresses import DAY_NS
    from quorumbook.cluster.services.markets.sports.odds_feed import current_pairings

    with failures_explained():
        tables = [one for one in read_markets_file(file).matches if one.odds]
        if not tables:
            raise DeploymentError(f"{file} has no table [matches.odds]")
        found, costs = [], []
        for one in tables:
            assert one.odds is not None
            notes = AnswerNotes()
            found += [(one.name, each) for each in asyncio.run(current_pairings(one, notes))]
            # The scheduler asks for lines once an hour, and for each new match.
            of_lines = 24 + one.most if one.lines.from_odds else 0
            a_month = notes.credits * 30 * (DAY_NS // one.odds.poll_ns + of_lines)
            costs.append(
                f"{one.name}: {one.odds.provider.name} is asked only while a match is listed. That "
                f"takes up to {a_month:,} credits or "
                "requests a month"
            )
    records, lines = [], []
    for table, (fixture, odds, doubt) in found:
        record = {"table": table, "match": fixture.id, "starts": at_text(fixture.starts_ns)}
        lines.append(f"{table} #{fixture.id}: {fixture.title} at {record['starts']}")
        sides, sides_of_lines = [], []
        if odds is None or doubt:
            lines.append(f"  NO QUOTES: {doubt}")
        else:
            for team, name, chance in zip(fixture.teams, odds.names, odds.chances, strict=True):
                sides.append({"team": team.name, "name_in_odds": name, "chance": round(chance, 4)})
                lines.append(f"  {team.name}: {chance:.1%}, from the odds for {name}")
            for offered in odds.lines:
                yes = offered.line.sides(*(team.name for team in fixture.teams))[0]
                sides_of_lines.append({"yes": yes, "chance": round(offered.chances[0], 4)})
                lines.append(f"  {yes}: {offered.chances[0]:.1%}")
        about_lines = {"lines": sides_of_lines} if sides_of_lines else {}
        about = {"title": fixture.title, "sides": sides, "doubt": doubt or None, **about_lines}
        records.append({**record, **about})
    return Result(records, *(lines or ["no match is coming or running"]), *costs)


@command.command("report", short_help="show the maker's profit and loss")
@wallet_option
@click.option(
    "--limit",
    type=click.IntRange(0),
    default=30,
    show_default=True,
    help="How many events to list, the newest first. The totals count all.",
)
@partial_option
@data_option
@prints_result
def report(*, wallet: Path | None, limit: int, data: Path) -> Result:
    """Show the maker's profit and loss after fees, for each event in which it has traded.

    Shares that it holds count at the last traded price. The exchange's fees stand beside it. The
    figures come from the history, so the cluster may be stopped. With parlays, it also shows the
    house's profit, and what it may have to pay.

    Example: quorumbook maker report
    """
    from quorumbook.client.history import History
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.operations.machines.markets import known_maker
    from quorumbook.cluster.services.markets.maker.house.report import read_house
    from quorumbook.cluster.services.markets.maker.report import read_report

    with failures_explained(ClientError):
        owner = Wallet.load(wallet).address if wallet else known_maker(data)
        if not owner:
            raise DeploymentError(
                f"there is no key file {wallet_file(data)}: run this command on the maker's "
                "machine, or give --wallet"
            )
        with closing(open_database(history_address(data), create=False)) as database:
            require_current(History(database), data)
            account, cash, events, fees, realized, unrealized = read_report(database, owner, limit)
            house = read_house(database, account)
    address = f"0x{owner.hex()}"
    of_house = house.realized + house.unrealized if house else 0
    rows = (
        (one.name, usdc(one.realized), usdc(one.unrealized), "yes" if one.is_settled else "no")
        for one in events
    )
    return Result(
        {
            "address": address,
            "account": account or None,
            "cash": cash,
            "realized": realized,
            "unrealized": unrealized,
            "exchange_fees": fees,
            "events": [one._asdict() for one in events],
            "house": house and {**house._asdict(), "legs": [one._asdict() for one in house.legs]},
        },
        f"account {account} of {address}" if account else f"{address} has no account yet",
        f"cash: {money(cash)}",
        f"profit: {money(realized)} realized, {money(unrealized)} on shares that it holds",
        f"the exchange's fees: {money(fees)}; together with the maker's profit: "
        f"{money(fees + realized + unrealized + of_house)}",
        *([Table(("event", "realized", "unrealized", "settled"), rows)] if events else []),
        *(_house_text(house) if house else []),
    )


def _house_text(house: HouseReport) -> list[str | Table]:
    rows = [(*one[:-1], usdc(one.payout)) for one in house.legs]
    columns = ("market", "event", "side", "parlays", "payout")
    cash = (
        f"the house, account {house.account}: {money(house.cash)} of free cash, "
        f"{money(house.realized)} of realized profit, {money(house.unrealized)} on open parlays"
    )
    risk = (
        f"open parlays: {house.open_parlays:,}. If all win, they pay {money(house.payout)}, and "
        f"the house loses {money(house.at_risk)}"
    )
    return [
        cash,
        risk,
        *([Table(columns, rows, "the legs with the highest payouts")] if rows else []),
    ]

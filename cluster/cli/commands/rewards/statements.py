"""Commands that let an auditor check a day's rewards."""

from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

import click
import msgspec

from quorumbook.client import ClientError
from quorumbook.client.history.database import MAINTENANCE_LIMITS, open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.rewards.tables import OFF, open_tables
from quorumbook.cluster.runtime.catalogue import reward_earnings, reward_terms
from quorumbook.cluster.runtime.catalogue.reward_terms import day_text
from quorumbook.cluster.runtime.output.console import print_lines, usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.rewards.day import Statement, calculate_again

_SHOWN_DIFFERENCES: Final = 20


@click.command("statement", short_help="print a day's terms, secret and earnings as JSON")
@click.argument("day", type=click.DateTime(["%Y-%m-%d"]))
@data_option
@json_option
def statement(day: datetime, *, data: Path, as_json: bool) -> None:
    """Print what `rewards verify` needs for a DAY in UTC that is final. It is always JSON.

    It names wallets, and who referred them.

    Example: quorumbook rewards statement 2027-01-31
    """
    del as_json
    day_ns = int(day.replace(tzinfo=UTC).timestamp()) * 10**9
    with open_tables(data, read_only=True) as transaction:
        if reward_terms.read_settings(transaction) is None:
            raise DeploymentError(OFF)
        found = reward_earnings.statement_of(transaction, day_ns)
        if not found:
            raise DeploymentError(f"{day:%Y-%m-%d} is not final: see `quorumbook rewards show`")
    print_lines(found.decode())


@click.command("verify", short_help="calculate a day's rewards again from the log")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@data_option
@prints_result
def verify(file: Path, *, data: Path) -> Result:
    """Calculate the day of the statement in FILE again. If an amount differs, the exit code is 1.

    It reads only the recorded events, from the first on. QUORUMBOOK_HISTORY names a history that
    you have recorded yourself.

    Example: quorumbook rewards verify statement.json
    """
    with failures_explained(ClientError):
        try:
            claimed = msgspec.json.decode(file.read_bytes(), type=Statement)
        except msgspec.DecodeError as error:
            raise DeploymentError(f"{file} is not from `rewards statement`: {error}") from error
        history = open_database(history_address(data), create=False, limits=MAINTENANCE_LIMITS)
        with closing(history), history.transaction(read_only=True) as transaction:
            found = calculate_again(transaction, claimed)
    stated, due = claimed.amounts(), found.amounts()
    wrong = [
        (*key, stated[key], due[key]) for key in sorted(stated | due) if stated[key] != due[key]
    ]
    day, digest = day_text(claimed.terms.day_ns), claimed.terms.secret_hash().hex()
    rows = [(f"0x{who}", *what, usdc(a), usdc(b)) for who, *what, a, b in wrong]
    table = Table(("wallet", "kind", "market", "stated", "by the log"), rows[:_SHOWN_DIFFERENCES])
    verdict = f"{len(wrong):,} of the amounts differ from" if wrong else "all amounts agree with"
    return Result(
        {"day": day, "secret_hash": digest, "total": due.total(), "differences": wrong},
        *([table] if wrong else []),
        f"{day}: {verdict} the log, which gives {usdc(due.total())} in total",
        f"the hash of the day's secret is {digest}: it must be the one published in advance",
        failed=bool(wrong),
    )

"""`quorumbook database`: the standby of a launched exchange, and the database owner's login."""

import asyncio
import sys
import time
from typing import TYPE_CHECKING, Final

import click

from quorumbook.cluster.cli.commands.machine import this_machine
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError

if TYPE_CHECKING:
    from quorumbook.cluster.operations.launch.databases.replication import Pair
    from quorumbook.cluster.operations.launch.machine import Machine
    from quorumbook.cluster.operations.launch.upkeep.reporter import DatabaseStatus
    from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile

_ROLES: Final = {
    "primary": "the primary",
    "standby": "the standby",
    "waiting": "stopped until the other server or most nodes confirm that it is still the primary",
    "replaced": "an old primary, which stays stopped. Run `quorumbook database follow` there",
    "empty": "without data, until `quorumbook database follow` has finished there",
}


@click.group("database", short_help="watch and promote the database's standby")
def command() -> None:
    """Look after the database of a launched exchange, as root on one of its servers.

    docs/on-call/servers.md has the steps.

    Example: quorumbook database status
    """


def _here() -> tuple[Machine, ExchangeFile]:
    from quorumbook.cluster.operations.public_file.exchange_file import FILE, read_exchange

    machine = this_machine()
    return machine, read_exchange(machine.settings / FILE)


def _pair_here() -> tuple[Machine, ExchangeFile, Pair]:
    from quorumbook.cluster.operations.launch.databases.replication import pair_of

    machine, file = _here()
    return machine, file, pair_of(machine, file.hosts)


def _confirm(question: str, option: str, *, is_given: bool) -> None:
    if not is_given and not sys.stdin.isatty():
        raise DeploymentError(f"nothing was changed. {question} Then add {option}")
    if not is_given:
        require_yes(question)


@command.command("status", short_help="show which server is the primary, and the standby's lag")
@prints_result
def status() -> Result:
    """Show what both database servers report. It works on every server of the exchange.

    Example: quorumbook database status
    """
    from msgspec import to_builtins

    from quorumbook.cluster.operations.launch.upkeep.delivery import database_statuses

    with failures_explained():
        _, file = _here()
        if not file.hosts.standby:
            raise DeploymentError("this exchange has no standby of its own")
        found = database_statuses(file)
    servers = {host: found.get(host) for host in file.hosts.databases}
    return Result(to_builtins(servers), *(f"{host}: {_text(one)}" for host, one in servers.items()))


def _text(found: DatabaseStatus | None) -> str:
    if found is None:
        return "does not answer"
    if not found.is_recent:
        return "unknown, because quorumbook-database has stopped there"
    text = _ROLES[found.role]
    if found.role in {"primary", "standby"} and not found.answers:
        return f"{text}, but PostgreSQL does not answer"
    if found.lag_seconds is not None:
        text += f"; the other server is {found.lag_seconds:,.0f} seconds behind"
    return text


@command.command("promote", short_help="make this standby the primary")
@click.option("--switched-off", is_flag=True, help="Confirm that the old primary is switched off.")
@prints_result
def promote(*, switched_off: bool) -> Result:
    """Make this machine's standby the primary. All programs then find it by themselves.

    It refuses while the old primary answers. Writes that the standby has not received are lost,
    but the recorder records those of the history again.

    Example: quorumbook database promote
    """
    from quorumbook.cluster.operations.launch.upkeep import promoting
    from quorumbook.cluster.operations.launch.upkeep.configuring import make_dump_due

    def confirm(facts: str) -> None:
        print_lines(facts, err=True)
        question = "Is the old primary switched off, or is its PostgreSQL stopped?"
        _confirm(question, "--switched-off", is_given=switched_off)
        make_dump_due(machine)

    with failures_explained():
        machine, file, pair = _pair_here()
        shown = ""
        for awaited in promoting.promote(pair, file, confirm):
            if awaited != shown:
                print_lines(f"waiting for {awaited}", err=True)
            shown = awaited
            time.sleep(1)
    return Result(
        {"primary": pair.host},
        f"this server is the primary. {pair.other} may be switched on, and will take no writes",
        "There is no standby until you run `quorumbook database follow` there, or replace it",
    )


@command.command("follow", short_help="make this server the standby, from a new copy")
@click.option("--yes", "-y", is_flag=True, help="Do not ask before deleting this server's data.")
@prints_result
def follow(*, yes: bool) -> Result:
    """Delete this machine's database, copy the primary's, and follow it from then on.

    It is for an old primary, and for a standby that has fallen too far behind. If it is
    interrupted, run it again.

    Example: quorumbook database follow
    """
    from quorumbook.cluster.operations.launch.databases import replication

    with failures_explained():
        _, _, pair = _pair_here()
        replication.require_primary(pair)
        question = f"Delete all of this server's databases, and copy those of {pair.other}?"
        _confirm(question, "--yes", is_given=yes)
        replication.follow(pair)
    return Result({"primary": pair.other}, f"this server is the standby of {pair.other}")


@command.command("address", short_help="print the address at which the owner logs in")
@prints_result
def address() -> Result:
    """Print the owner's address, for QUORUMBOOK_HISTORY. It may contain the password.

    With an existing database, `history remove`, `move` and `rewind` need it.

    Example: quorumbook database address
    """
    with failures_explained():
        machine, file = _here()
        if machine.host not in file.hosts.databases:
            raise DeploymentError(f"run it on {' or '.join(file.hosts.databases)}")
        found = machine.database()
    return Result({"address": found}, found)


@command.command("watch", short_help="keep an old primary stopped, and measure the lag")
@json_option
def watch(*, as_json: bool) -> None:
    """Let PostgreSQL run only while it is the standby, or known to be the newest primary.

    The unit quorumbook-database runs this on both servers. The reporter serves its metrics.

    Example: quorumbook database watch
    """
    from quorumbook.cluster.operations.launch.upkeep.reporter import Reporter
    from quorumbook.cluster.operations.launch.upkeep.watching import Watch
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.running import until_stopped

    log_to_output(as_json=as_json)
    with failures_explained():
        machine, file, pair = _pair_here()
        watching = Watch(pair, file, machine.reported)
        asyncio.run(until_stopped(watching.run, Reporter(machine.reported), None))

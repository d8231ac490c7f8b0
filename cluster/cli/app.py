"""The program `quorumbook`. It imports a command's module only when that command runs."""

import os
import sys
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.command_groups import LazyGroup
from quorumbook.cluster.runtime.local.own_key import KEY_VARIABLE, chosen_key
from quorumbook.cluster.runtime.local.ownership import owners_kept
from quorumbook.cluster.runtime.output.failure import (
    FAILED,
    INTERRUPTED,
    VOTE_COUNTED,
    DeploymentError,
    VotesMissingError,
    reason_of,
    report_failure,
    wants_json,
)
from quorumbook.node.watchdog import start_watchdog

_COMMANDS = {
    "Cluster": {
        "status": "show each node's role, log position and digests",
        "top": "watch nodes, latency, markets, settlement and alerts",
        "up": "start a cluster on this machine; create it first if there is none",
        "down": "stop every node of the cluster",
        "apply": "change a running exchange to what a file describes",
        "restore": "bring a lost exchange back from its backups",
        "restart": "restart a running cluster, node by node",
        "autostart": "start the exchange again after a crash or a reboot",
        "upgrade": "take a running cluster to this version, node by node",
        "node": "start, stop or kill one node; read its log",
        "leader": "let another node lead",
        "members": "add, remove and replace the nodes of a running cluster",
        "create": "write the folders of bare nodes for several machines",
    },
    "Servers": {
        "launch": "set up the exchange of a file on servers",
        "join": "set up this server, by an invitation",
        "approve": "check and sign another operator's launch or restore",
        "check": "find the mistakes in an exchange's public file",
        "machine": "keep this server's settings and certificates current",
        "database": "watch and promote the database's standby",
        "safe": "renew or open the file for your safe",
        "rehearse": "practise a launch and a restore on this machine",
        "release": "sign the version that machines upgrade to",
    },
    "Markets": {
        "desk": "open a page on this computer that runs markets",
        "todo": "show the markets that need a person now",
        "result": "name a winner, eliminate a team, or void an event",
        "confirm": "read and sign what waits for a second person",
        "staff": "appoint and stop market staff, set their limits",
        "market": "create, import, open, halt, close, resolve and show markets",
        "event": "create, halt, clarify, postpone, close and show events",
        "resolution": "propose, attest, dispute and decide how markets resolve",
        "series": "create a market for each period, from a template",
        "fees": "create fee schedules, assign them to markets, set the fee account",
        "pause": "pause the venue, an event, a market or an account",
        "risk": "kill switches, trading limits and agents",
    },
    "Trading": {
        "account": "open accounts, deposit, withdraw, show balances",
        "order": "place, preview, amend, cancel and list orders",
        "depth": "show a market's order book by price",
        "watch": "follow best prices and last fills",
        "shares": "split cash into shares and merge them back, without a trade",
        "group": "limit how much a group of orders fills within fifteen seconds",
        "agent": "let AI agents trade within a budget",
        "backtest": "run a bot against recorded days, on the real engine",
        "history": "query past fills, orders, candles, positions and profit",
    },
    "Services": {
        "web": "run the web API; manage its API keys and catalogue",
        "settlement": "deploy the vault, run a development chain, sign batches",
        "backup": "back up the exchange, try and restore backups",
        "resolver": "attest the results of markets from their sources",
        "maker": "run the market maker, show its profit and loss",
        "play": "grants, invitations and seasons of play money",
        "rewards": "pay for resting orders and for referrals",
        "webhooks": "send deposits, results and other events to your own systems",
    },
    "Keys and settings": {
        "keys": "create, show and rotate keys and certificates; grant roles",
        "votes": "show and join commands that wait for more operators",
        "protect": "require wallets and votes for money; cannot be undone",
        "require-signatures": "require a signature on every command; cannot be undone",
        "config": "check a node's configuration, change limits of the venue",
    },
    "Checks": {
        "doctor": "check this machine and suggest what to change",
        "verify": "replay the nodes' logs offline and compare all digests",
        "audit": "read and verify the audit logs: connections and admin commands",
        "log": "inspect a node's journal offline",
        "snapshot": "create and list snapshots",
        "demo": "start an example exchange, kill its leader and check it",
        "bench": "measure throughput and latency",
        "replay": "send recorded orders to the cluster",
    },
}
"""Daily work comes first, in the table and in each section."""

_FIRST_COMMANDS = {
    "Run an exchange": ("demo", "up", "status", "down", "doctor"),
    "Trade": ("market", "account", "order", "depth", "agent"),
    "Run markets": ("desk", "event", "result", "confirm", "staff"),
    "Open it to other people": ("play", "launch"),
}
"""What `--help` lists, in the order in which a newcomer needs it."""

TRACEBACK_VARIABLE = "QUORUMBOOK_TRACEBACK"


def _print_version(ctx: click.Context, _: click.Parameter, wanted: bool) -> None:  # noqa: FBT001 - click's signature
    if not wanted or ctx.resilient_parsing:
        return
    from quorumbook.cluster.runtime.output.source_commit import source_commit
    from quorumbook.cluster.runtime.output.version import installed_version
    from quorumbook.node._pure import build_form

    click.echo(f"quorumbook {installed_version()} commit {source_commit()} ({build_form()})")
    ctx.exit()


@click.group(
    cls=LazyGroup,
    package="quorumbook.cluster.cli.commands",
    summaries=_COMMANDS,
    first=_FIRST_COMMANDS,
    context_settings={
        "help_option_names": ["-h", "--help"],
        "token_normalize_func": str.lower,  # YES is yes, for commands, options and their choices.
    },
)
@click.option(
    "--version",
    is_flag=True,
    is_eager=True,
    expose_value=False,
    callback=_print_version,
    help="Show the version, the commit, and whether the core is compiled or pure.",
)
@click.option(
    "--as",
    "own_key",
    metavar="KEY",
    envvar=KEY_VARIABLE,
    show_envvar=True,
    help="Use this key instead of operator.key: its name in the cluster's folder, or its file.",
)
@click.pass_context
def app(ctx: click.Context, own_key: str | None) -> None:
    """Quorumbook is an open-source exchange for prediction markets.

    People and bots trade YES and NO shares of a question, with play money or USDC. Three or five
    nodes replicate every order. The demo runs a whole exchange on this machine, with test money,
    and prints the address of its trading page.

    Example: quorumbook demo
    """
    ctx.with_resource(chosen_key(own_key))


def main() -> None:
    """Run the command line; exit with 0 for success, 1 for a failure, 2 for wrong usage.

    A command whose vote waits for other operators exits with 3.
    """
    start_watchdog()
    try:
        with owners_kept(_named_paths()):
            sys.exit(app.main(standalone_mode=False))  # The command may have set the code.
    except click.ClickException as error:
        if isinstance(error.__cause__, OSError) and os.environ.get(TRACEBACK_VARIABLE):
            raise
        _report(error)
        sys.exit(error.exit_code)
    except click.Abort, KeyboardInterrupt:
        report_failure(INTERRUPTED)
        sys.exit(FAILED)
    except VotesMissingError as error:
        report_failure(str(error), VOTE_COUNTED, error.ids)
        sys.exit(VOTE_COUNTED)
    except DeploymentError as error:
        report_failure(str(error))
        sys.exit(FAILED)
    except (OSError, ValueError) as error:
        # An external error that no command expected. Assertions are not caught.
        if os.environ.get(TRACEBACK_VARIABLE):
            raise
        report_failure(f"{reason_of(error)} ({TRACEBACK_VARIABLE}=1 shows where)")
        sys.exit(FAILED)
    except Exception as error:
        if not isinstance(error.__cause__, KeyboardInterrupt):
            raise
        report_failure(str(error))  # It says what Ctrl-C has left unfinished.
        sys.exit(FAILED)


def _named_paths() -> list[Path]:
    """Return the default folder of the cluster, and every argument as if it were a path."""
    words = [word.partition("=")[2] if word.startswith("-") else word for word in sys.argv[1:]]
    return [
        Path(word) for word in (os.environ.get("QUORUMBOOK_DATA", ".quorumbook"), *words) if word
    ]


def _report(error: click.ClickException) -> None:
    """Print why a command failed, and its usage if it was called wrongly."""
    message = error.format_message()
    if isinstance(error, click.exceptions.NoArgsIsHelpError):
        if not wants_json():
            error.show()  # The message is the help text.
            return
        message = "give a command"
    if isinstance(error, click.MissingParameter):
        message = " ".join(message.split())  # click puts each choice on its own line.
    if isinstance(error, click.UsageError) and error.ctx is not None and not wants_json():
        click.echo(error.ctx.get_usage(), err=True)
        click.echo(f"Try '{error.ctx.command_path} --help' for help.", err=True)
    report_failure(message, error.exit_code, getattr(error, "ids", ()))

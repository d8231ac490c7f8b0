"""`quorumbook up`: creates a cluster if there is none, starts its nodes and watches them."""

import time
from dataclasses import replace
from pathlib import Path
from typing import Any

import click
from click.core import ParameterSource

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.deposits_option import deposits_option
from quorumbook.cluster.cli.commands.options.durations import Seconds
from quorumbook.cluster.cli.commands.options.joined_server import refuse_joined_server
from quorumbook.cluster.cli.commands.options.kind_option import kind_option
from quorumbook.cluster.cli.commands.options.launch_options import mistakes_listed
from quorumbook.cluster.cli.commands.options.play_options import play_option, url_option
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result
from quorumbook.cluster.operations.deploy.autostart import pause_autostart, resume_autostart
from quorumbook.cluster.operations.deploy.beside import Beside
from quorumbook.cluster.operations.deploy.description import (
    ContradictionError,
    Description,
    plan_in,
)
from quorumbook.cluster.operations.deploy.history import history_process
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.programs import (
    MARKETS_FOLDERS,
)
from quorumbook.cluster.operations.deploy.saved_file import changed_values, read_saved
from quorumbook.cluster.operations.deploy.settlement import (
    NONE,
    SettlementOptions,
)
from quorumbook.cluster.operations.deploy.starting import Started, start_exchange
from quorumbook.cluster.operations.public_file.exchange_file import (
    LAUNCH_LIMITS,
    read_exchange,
    usual_window,
)
from quorumbook.cluster.runtime.local.deployment import (
    DEFAULT_BASE_PORT,
    Deployment,
    Plan,
    genesis_limits,
    holds_cluster,
    open_deployment,
)
from quorumbook.cluster.runtime.local.processes import (
    Watch,
    end_on_sigterm,
    stop_all,
)
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.venue.trading_rules import OLDEST_RULES
from quorumbook.cluster.services.web.settings.processes import find_web
from quorumbook.config import profile_names
from quorumbook.node.domain.entries import NEWEST_RULES

_LOOK_EVERY_SECONDS = 0.25


@click.command("up", short_help="start a cluster on this machine")
@click.argument(
    "file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path)
)
@kind_option(*Kind)
@click.option(
    "--nodes",
    type=click.Choice(["3", "5"]),
    default="3",
    show_default=True,
    help="Number of nodes of a new cluster.",
)
@click.option(
    "--base-port",
    type=int,
    default=DEFAULT_BASE_PORT,
    show_default=True,
    help="For a new cluster: node N uses base + 10 N (clients), + 1 (peers) and + 2 (HTTP).",
)
@click.option(
    "--profile",
    type=click.Choice(profile_names()),
    default="default",
    show_default=True,
    help="Configuration profile of a new cluster.",
)
@click.option(
    "--rules",
    type=click.IntRange(OLDEST_RULES, NEWEST_RULES),
    default=NEWEST_RULES,
    show_default=True,
    help="Trading rules of a new cluster. `quorumbook upgrade` switches to the newest.",
)
@click.option(
    "--launch-limits",
    is_flag=True,
    help="For a new cluster: use the limits of the launch guide's exchange, such as 100 orders a "
    "second for each owner, and an hour to dispute a result.",
)
@click.option("--client-tls", is_flag=True, help="For a new cluster: require TLS from clients.")
@click.option(
    "--chain",
    default=NONE,
    show_default=True,
    envvar="QUORUMBOOK_CHAIN",
    help="Chain for deposits and withdrawals; choose it before the first deposit. `dev` runs a "
    "development chain, `anvil` runs anvil if it is installed, anything else is the URL "
    "of a development chain's node, or several. A public chain needs `quorumbook launch`.",
)
@click.option(
    "--vault",
    default="",
    help="With a URL: address of the vault, as printed by `settlement deploy`.",
)
@click.option(
    "--signer",
    "signers",
    multiple=True,
    help="With a URL, once for each node: file:PATH with the key that signs for the node and "
    "pays its gas.",
)
@click.option(
    "--withdrawal-delay",
    type=Seconds(0, 3 * 86_400),
    help="With a development chain: time until a withdrawal can be claimed, in "
    "seconds or like 1h.  [default: 600]",
)
@deposits_option
@click.option(
    "--web", is_flag=True, help="Also run the web API and the trading page, with --history."
)
@click.option(
    "--web-processes",
    type=click.IntRange(1, 8),
    help="Run this many web processes, at consecutive ports. With two behind a proxy, an upgrade "
    "does not pause the web API. Implies --web.",
)
@play_option
@url_option
@click.option(
    "--site",
    type=click.Path(dir_okay=False, path_type=Path),
    help="Show the name, logo and colours of this TOML file on the trading page. Implies --web. "
    "The cluster keeps a copy for later starts.",
)
@click.option(
    "--history",
    is_flag=False,
    flag_value="",
    metavar="[DATABASE]",
    help="Record all events for `quorumbook history`, in a file or in a database at "
    "postgresql://...",
)
@click.option(
    "--markets",
    type=click.Path(dir_okay=False, path_type=Path),
    help="Import this CSV or TOML file, and run its scheduler, resolvers and market maker.",
)
@click.option(
    "--claimer",
    is_flag=True,
    help="Also claim payable withdrawals for their owners. Needs a vault.",
)
@click.option(
    "--payer",
    is_flag=True,
    help="Also calculate and pay what `quorumbook rewards` turns on, with --history. Needs a vault "
    "or play money.",
)
@click.option(
    "--backups",
    default="",
    metavar="STORE",
    help="Also keep backups in this folder or at s3://BUCKET/PREFIX, with --history. The AWS_ "
    "variables are not saved. --url needs it; `none` goes without.",
)
@click.option("--signed-commands", is_flag=True, help="The same as --kind real.")
@click.option(
    "--detach",
    is_flag=True,
    help="Return as soon as a leader accepts commands; `quorumbook down` stops the cluster.",
)
@data_option
@json_option
def command(  # noqa: PLR0913 - each option is an argument
    nodes: str,
    base_port: int,
    profile: str,
    rules: int,
    *,
    client_tls: bool,
    chain: str,
    vault: str,
    signers: tuple[str, ...],
    withdrawal_delay: int | None,
    deposits: str | None = None,
    launch_limits: bool = False,
    detach: bool,
    data: Path,
    as_json: bool,
    **fields: Any,  # noqa: ANN401 - those of Description
) -> None:
    """Start a cluster on this machine; create it first if there is none.

    FILE describes it, and the options add to that. The result is saved as exchange.toml in --data,
    so later starts need neither. `quorumbook apply` changes it.

    With --chain, the money is held in a vault and a settler runs beside each node. A cluster that
    has a vault keeps it, whatever --chain says. If a program ends at its start, the exit code is 1.

    Without --detach, the command keeps running, prints a message when a node ends, and stops the
    cluster on Ctrl-C. It restarts nothing, so real users need `quorumbook launch`.

    Example: quorumbook up --nodes 3 --data /tmp/book --detach
    """
    limits = _limits_of_a_launch() if launch_limits else ()
    plan = Plan(int(nodes), base_port, profile, client_tls=client_tls, rules=rules, limits=limits)
    chain = chain if _is_given("chain") else ""
    settlement = SettlementOptions(
        chain, vault, signers, withdrawal_delay=withdrawal_delay, deposits=deposits or ""
    )
    with mistakes_listed():
        end_on_sigterm()
        refuse_joined_server(data)
        if file := fields["file"]:
            if given := [name for name in _given_for_new_cluster() if name != "--rules"]:
                raise click.UsageError(f"write {', '.join(given)} into {file} instead")
            plan = replace(plan_in(read_exchange(file, is_local=True)), rules=rules)
        else:
            fields["backups"] = _chosen_backups(data, fields["backups"], fields["url"])
        description = Description(plan, settlement=settlement, **fields)
        if not file and not launch_limits:
            limits = genesis_limits(profile, usual_window(description.nearest_kind))
            description = replace(description, plan=replace(plan, limits=limits))
        try:
            if holds_cluster(data):
                _say_ignored(open_deployment(data))
                if file:
                    _refuse_undoing(description, data)
            started = start_exchange(data, description)
        except ContradictionError as error:
            raise click.UsageError(str(error)) from error
        resume_autostart(data)
    failures = "; ".join(started.failures)
    failure = failures and f"{failures}; the nodes run without it"
    if not (failure and as_json and detach):  # A script gets either a result or an error.
        _report(started).show(as_json=as_json)
        for warning in started.traits.warnings() if started.traits else ():
            print_lines(warning, err=True)
    if not detach:
        if failure:
            print_lines(f"warning: {failure}", err=True)
        _stay(started.deployment)
    if failure:
        raise click.ClickException(failure if detach else failures)


def _refuse_undoing(description: Description, data: Path) -> None:
    """Refuse a file that drops or alters a setting, such as the one from the first start."""
    beside = Beside.of(replace(description, mentions_unused_keys=False), data)
    lines = changed_values(beside.before, beside.file)
    if lost := [line.removeprefix("- ") for line in lines if line.startswith("- ")]:
        raise click.ClickException(
            f"{description.file} would undo these settings of the exchange in {data}: "
            f"{'; '.join(lost)}. Leave the file out to start the exchange as it is, or change it "
            "with `quorumbook apply`"
        )


def _chosen_backups(data: Path, store: str, url: str) -> str:
    """Return the store, or "". An exchange that gets a public address must have decided on one."""
    has_store = holds_cluster(data) and bool(read_saved(data).backups)
    if store == NONE and has_store:
        raise click.UsageError("to end this exchange's backups, apply its file without `backups`")
    if url and not store and not has_store:
        raise click.UsageError(
            "all nodes share one disk, so its loss would end the exchange. With --url, give "
            "--backups a folder on another disk or s3://BUCKET/PREFIX. "
            f"`--backups {NONE}` accepts that risk"
        )
    return "" if store == NONE else store


def _limits_of_a_launch() -> tuple[int, ...]:
    return genesis_limits("production", LAUNCH_LIMITS)


def _is_given(option: str) -> bool:
    """Return whether the user set an option, even to its default value."""
    source = click.get_current_context().get_parameter_source(option)
    return source is not ParameterSource.DEFAULT


def _given_for_new_cluster() -> list[str]:
    context = click.get_current_context()
    return [
        f"--{name.replace('_', '-')}"
        for name in ("nodes", "base_port", "profile", "client_tls", "rules", "launch_limits")
        if context.get_parameter_source(name) is ParameterSource.COMMANDLINE
    ]


def _say_ignored(deployment: Deployment) -> None:
    """Warn about options that only apply to a new cluster, if this one existed before."""
    if given := _given_for_new_cluster():
        print_lines(
            f"the cluster in {deployment.root} exists, with {len(deployment.members)} nodes: "
            f"{', '.join(given)} ignored",
            err=True,
        )


def _report(exchange: Started) -> Result:
    deployment, leader, started, lines, currency, _, traits = exchange
    root = deployment.root
    beside, web, history = found(root), find_web(root), history_process(root)
    nodes = [
        {
            "node": member.number,
            "process": deployment.running(member.number),
            "client": str(member.client),
            "http": str(member.http),
        }
        for member in deployment.members
    ]
    others, programs = found(root, ["*"]), found(root, MARKETS_FOLDERS)
    return Result(
        {
            "data": str(root),
            "kind": traits and traits.as_dict(),
            "leader": leader.node,
            "started": started,
            "nodes": nodes,
            "settlement": beside,
            "web": [one._asdict() for one in web],
            "history": history,
            "programs": others,
            "markets": {"programs": programs, "report": lines},
            "play": {"currency": currency} if currency else None,
        },
        *(
            f"node {one['node']}: process {one['process']}, clients {one['client']}, "
            f"status http://{one['http']}/status"
            for one in nodes
        ),
        *(f"{name}: process {process}" for name, process in others.items() if process),
        f"node {leader.node} leads in term {leader.term}; core {leader.build.form}; data in {root}",
        *([traits.line()] if traits else []),
        *(line.replace("USDC", currency or "USDC") for line in lines),
        *(
            [f"play money: {currency}; `quorumbook play founder` prints your link"]
            if currency
            else []
        ),
        *(f"open {one.url}" for one in web if one.process),
    )


def _stay(deployment: Deployment) -> None:
    """Print what happens to the nodes until Ctrl-C, or until the last one has stopped."""
    watch = Watch(deployment, print_lines)
    try:
        while watch.check():
            time.sleep(_LOOK_EVERY_SECONDS)
    except (KeyboardInterrupt, SystemExit) as end:  # SIGTERM from a supervisor is not a failure.
        print_lines("stopping")
        if isinstance(end, KeyboardInterrupt):
            pause_autostart(deployment.root)
    finally:
        stop_all(deployment)

"""`quorumbook launch`: the first operator launches, changes or restores an exchange."""

from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.cluster.cli.commands.options.backup_options import backup_failures_explained
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.launch_options import (
    fingerprint_option,
    follow,
    mistakes_listed,
    older_settings_option,
    operator_here,
    operators_result,
    safe_option,
)
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.signals import end_on_sigterm
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import VotesMissingError

if TYPE_CHECKING:
    from quorumbook.cluster.operations.launch.leading import Request
    from quorumbook.cluster.operations.launch.people import Operator


@click.command("launch", short_help="launch, change or restore an exchange with real money")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@safe_option
@click.option(
    "--change", is_flag=True, help="Give the running exchange the servers, people and url of FILE."
)
@click.option("--add", is_flag=True, help="The same, but refuse all except new programs.")
@click.option(
    "--replace",
    metavar="HOST",
    help="This machine is lost. Without --change, a new one gets its address.",
)
@click.option("--plan", is_flag=True, help="Only show what the running exchange would change.")
@click.option(
    "--exposed",
    metavar="HOST",
    multiple=True,
    help="With --change: a leaver or a thief has been root there, so replace its keys.",
)
@click.option(
    "--new-secrets",
    is_flag=True,
    help="With --change: replace the authority, the passwords and the backup key in any case.",
)
@click.option(
    "--done",
    metavar="TASK",
    multiple=True,
    help="With --change: a person has done this task of the plan. Commas may separate several.",
)
@click.option("--anew", is_flag=True, help="Begin again. The earlier invitations stop counting.")
@click.option(
    "--to-index",
    type=click.IntRange(1),
    help="With --safe: undo all after this log index, which `settlement repair` names.",
)
@fingerprint_option
@older_settings_option
@data_option
@prints_result
def command(  # noqa: PLR0913 - one for each option
    file: Path,
    *,
    safe: Path | None,
    replace: str | None,
    add: bool = False,
    change: bool = False,
    plan: bool = False,
    exposed: tuple[str, ...] = (),
    new_secrets: bool = False,
    done: tuple[str, ...] = (),
    anew: bool,
    to_index: int | None = None,
    fingerprint: str | None,
    allow_older_settings: bool = False,
    data: Path,
) -> Result:
    """Launch the exchange that FILE describes, or with --safe restore it from its backups.

    It writes an invitation for each server and each other operator, and waits for their `join` and
    `approve`. It needs QUORUMBOOK_RPC, and the bucket's key in the AWS_ variables. You may stop it
    at any time, and repeat it. docs/exchange/real-money-launch.md has the steps.

    With --change, it shows a plan first. It ends with code 3 while something is left, such as a
    day's delay or a task for a person: repeat it then. See docs/exchange/changing-servers.md.

    Example: quorumbook launch exchange.toml
    """
    from quorumbook.cluster.operations.launch.leading import Request, lead, plan_of
    from quorumbook.cluster.operations.machines.placement import checked_host

    if safe and replace is not None:
        raise click.UsageError("--safe restores all machines, and --replace one: choose one")
    if add and (safe or replace is not None or change):
        raise click.UsageError("--add goes with none of --safe, --replace and --change")
    if change and safe:
        raise click.UsageError("--safe restores the exchange, and --change needs one that runs")
    if (exposed or new_secrets or done) and not change:
        raise click.UsageError("--exposed, --new-secrets and --done need --change")
    if plan and (done or not (change or add or replace is not None)):
        raise click.UsageError("--plan needs --change, --add or --replace, and takes no --done")
    if to_index is not None and not safe:
        raise click.UsageError("--to-index needs --safe")
    with failures_explained():
        host = "" if replace is None else checked_host(replace.lower())
        hosts = tuple(checked_host(one) for one in _listed(exposed))
    request = Request(host, anew, to_index, add, change, hosts, new_secrets)
    end_on_sigterm()  # A closed terminal must not leave the invitations unencrypted.
    operator = operator_here(data, safe, fingerprint, allows_older=allow_older_settings)
    if plan:
        with backup_failures_explained(), mistakes_listed():
            lines = plan_of(file, operator, request)
        return Result({"plan": lines}, *lines)
    if not request.is_for_running_exchange:
        return operators_result(follow(lead(file, operator, request)))
    return _change(file, operator, request, _listed(done))


def _listed(values: Iterable[str]) -> list[str]:
    return [word for one in values for word in one.lower().replace(",", " ").split()]


def _change(file: Path, operator: "Operator", request: "Request", done: list[str]) -> Result:
    """Lead a procedure of a running exchange, and then go on with what changes have left."""
    from quorumbook.cluster.operations.launch import finishing
    from quorumbook.cluster.operations.launch.changes import unfinished
    from quorumbook.cluster.operations.launch.leading import lead_or_go_on

    with failures_explained():
        goes_on = request.changes and bool(unfinished.read_unfinished(operator.data).names)
        if done:
            with locked(operator.data):
                unfinished.mark_done(operator.data, done)
    agreement = follow(lead_or_go_on(file, operator, request, goes_on=goes_on))
    with failures_explained():
        left = finishing.finish(operator)
        if left and request.changes:
            print_lines(*(f"{name}: {text}" for name, text in left.items()), err=True)
            people = ",".join(name for name in left if name not in unfinished.CHECKED)
            raise VotesMissingError(
                f"the servers run as the file says, but the change is unfinished: {', '.join(left)}"
                ". Repeat this command later"
                + f", and add --done {people} once done"
                * bool(people)
            )
    return operators_result(agreement, left)

"""`quorumbook apply`: makes a running exchange what a file describes."""

import dataclasses
from collections.abc import Iterable, Sequence
from difflib import get_close_matches
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.cluster.cli.commands.options.backup_options import backup_failures_explained
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.joined_server import refuse_joined_server
from quorumbook.cluster.cli.commands.options.launch_options import (
    fingerprint_option,
    mistakes_listed,
    older_settings_option,
    operator_here,
    operators_result,
)
from quorumbook.cluster.cli.commands.options.leading import (
    anew_option,
    certificate_option,
    lead_here,
    unfinished_error,
)
from quorumbook.cluster.cli.commands.options.questions import asks_yes, require_yes
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.reconcile.steps import (
    NO_CHANGE,
    ImportMarkets,
    Person,
    Report,
    SetLimit,
    Step,
    Undo,
    lines_of,
)
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError, VotesMissingError

if TYPE_CHECKING:
    from quorumbook.cluster.operations.launch.leading import Request
    from quorumbook.cluster.operations.launch.reconciling import Order

_FILE: Final = "exchange.toml"
_WRITE_SAFES: Final = (
    "Now run `quorumbook safe write`, so that no restore can undo these settings. Each other "
    "operator first fetches them with `quorumbook apply`, and then does the same. So does "
    "root on each web server."
)
_OF_A_MACHINE: Final = {"file", "plan", "yes", "undo", "data", "as_json"}


@click.command("apply", short_help="change a running exchange to what a file describes")
@click.argument(
    "file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path)
)
@click.option("--plan", is_flag=True, help="Only show what would change.")
@click.option("--yes", "-y", is_flag=True, help="Apply FILE without being asked.")
@click.option(
    "--undo",
    metavar="NAME",
    multiple=True,
    help="Reset this limit or setting, which was changed by hand. Commas may separate several.",
)
@click.option("--no-wait", is_flag=True, help="Do not wait until all servers have new settings.")
@click.option("--cancel", is_flag=True, help="Propose to end all earlier, half-signed proposals.")
@click.option(
    "--replace",
    metavar="HOST",
    default="",
    help="This server is lost. If FILE still names it, a new one gets its address.",
)
@click.option(
    "--exposed",
    metavar="HOST",
    multiple=True,
    help="A leaver or a thief has been root there, so replace its keys.",
)
@click.option(
    "--new-secrets",
    is_flag=True,
    help="Replace the authority, the passwords and the backup key in any case.",
)
@click.option(
    "--done",
    metavar="TASK",
    multiple=True,
    help="A person has done this task of the plan. Commas may separate several.",
)
@anew_option
@certificate_option
@fingerprint_option
@older_settings_option
@data_option
@prints_result
def command(  # noqa: PLR0913 - one for each option
    file: Path | None,
    *,
    plan: bool,
    yes: bool,
    undo: tuple[str, ...],
    no_wait: bool,
    cancel: bool,
    replace: str,
    exposed: tuple[str, ...],
    new_secrets: bool,
    done: tuple[str, ...],
    anew: bool,
    certificate: Path | None,
    fingerprint: str | None,
    allow_older_settings: bool,
    data: Path,
) -> Result:
    """Show how FILE differs from the exchange that runs, and make that change.

    It reads the log, the programs and their settings, so it also finds what was changed by hand.
    It loosens such a limit only if you agree to that one, and lifts no pause and no revocation.

    After `launch`, other operators sign new settings by running it without FILE, and each server
    fetches them. For other markets, programs, servers or people, it writes invitations, and waits
    for `approve` and `join`. It needs the bucket's key in the AWS_ variables.

    It ends with code 3 while something is left, such as a signature or a task for a person: repeat
    it then. docs/operate/apply.md has the steps.

    Example: quorumbook apply exchange.toml
    """
    if file and file.resolve() == (data / _FILE).resolve():
        raise click.ClickException(
            f"{file} records what is in use. Undo your changes there, and edit a copy"
        )
    person = _person(yes=yes, undo=frozenset(_listed(undo)))
    if not (data / "agreement.json").exists():
        return _on_this_machine(file, data, person, plan=plan)
    from quorumbook.cluster.operations.launch import reconciling
    from quorumbook.cluster.operations.launch.leading import Request
    from quorumbook.cluster.operations.public_file.placement import checked_host

    with failures_explained():
        host = replace and checked_host(replace.lower())
        hosts = tuple(map(checked_host, _listed(exposed)))
    # Only a change has the plan that replaces secrets, or that begins a rotation again.
    changes = bool(hosts or new_secrets or (anew and not host))
    request = Request(host, anew, None, changes, hosts, new_secrets)
    is_led = request.is_for_running_exchange
    if cancel and (file or is_led or done or plan):
        raise click.UsageError("--cancel keeps the settings in use, so it takes no FILE")
    if (yes or plan) and not (file or cancel or is_led):
        raise click.UsageError("--yes and --plan need FILE: they are not for another's proposal")
    if plan and done:
        raise click.UsageError("--plan changes nothing, so it takes no --done")
    operator = operator_here(data, None, fingerprint, allows_older=allow_older_settings)
    operator = dataclasses.replace(operator, confirm=operator.confirm if yes else require_yes)
    order = reconciling.Order(file, request, _listed(done), cancel, waits=not no_wait)
    with backup_failures_explained(), mistakes_listed():
        if plan:
            lines = lines_of(reconciling.plan(order, operator), person.undoes)
            return Result({"plan": lines}, *lines or [NO_CHANGE])
        return _launched(order, operator, person, certificate)


def _listed(values: Iterable[str]) -> list[str]:
    return [word for value in values for word in value.lower().replace(",", " ").split()]


def _require_known(names: Iterable[str]) -> None:
    """Refuse a mistyped name for --undo. One that needs no undoing is right, as after a repeat."""
    from quorumbook.cluster.operations.public_file import web_tables
    from quorumbook.cluster.operations.public_file.exchange_file import READERS

    tables = web_tables.READERS
    known = [*READERS["limits"], "late_limit", "open_parlays", "passkeys", "named_outcomes"]
    known += [*tables["web"], *(f"{table}.{key}" for table in tables for key in tables[table])]
    for name in names:
        if ".".join(name.split(".")[:2]) not in known:
            hint = "".join(f". Is it {word}?" for word in get_close_matches(name, known, 1))
            raise click.UsageError(f"--undo: there is no limit or setting {name}{hint}")


def _person(*, yes: bool, undo: frozenset[str]) -> Person:
    _require_known(undo)

    def consents(step: SetLimit) -> bool:
        if step.name in undo or yes:
            return step.name in undo or not step.needs_consent
        return asks_yes(f"Give {step.name} the value of the file?")

    confirm = (lambda _: None) if yes else require_yes
    return Person(lambda line: print_lines(line, err=True), confirm, consents, undo)


def _on_this_machine(file: Path | None, data: Path, person: Person, *, plan: bool) -> Result:
    """Change an exchange that `up` has made."""
    from quorumbook.cluster.operations.deploy import reconciling
    from quorumbook.cluster.operations.deploy.description import Description, plan_in
    from quorumbook.cluster.operations.public_file.exchange_file import read_exchange

    given = {name for name, value in click.get_current_context().params.items() if value}
    if file is None or given - _OF_A_MACHINE:
        raise click.UsageError(
            f"{data} is no operator's folder from `launch` or `approve`. An exchange from `up` "
            "takes FILE, --plan, --yes and --undo"
        )
    with mistakes_listed():
        refuse_joined_server(data)
        description = Description(plan_in(read_exchange(file, is_local=True)), file=file)
        if plan:
            lines = lines_of(reconciling.plan(data, description), person.undoes) or [NO_CHANGE]
            return Result({"plan": lines}, *lines)
        planned, lines, left = reconciling.apply(data, description, person)
        _require_done(left)
    reports = lines_of(left)
    state = f"the exchange runs as {file} says{', apart from this:' if reports else ''}"
    return Result(
        {"plan": lines_of(planned) or [NO_CHANGE], "left": reports}, *lines, state, *reports
    )


def _launched(order: Order, operator: Operator, person: Person, certificate: Path | None) -> Result:
    """Change an exchange that `launch` has made."""
    from quorumbook.cluster.operations.launch import operator_folder, reconciling
    from quorumbook.cluster.operations.launch.changes.planning import NoChangeError
    from quorumbook.cluster.operations.reconcile.limit_votes import id_of_vote

    def lead(file: Path, request: Request) -> None:
        try:
            lead_here(file, operator, request, certificate)
        except click.ClickException as error:
            if not isinstance(error.__cause__, NoChangeError):
                raise
            person.tell("No server changes.")

    version, finish, tasks, waiting, left = reconciling.apply(order, operator, person, lead)
    if tasks and (finish is None or finish.is_required):
        raise unfinished_error(tasks, "the change")
    open_steps = [step for step in left if isinstance(step, SetLimit | ImportMarkets)]
    if open_steps and order.resets_drift:
        if version:
            person.tell(_WRITE_SAFES)
        names = ", ".join(vote.name for vote in waiting)
        votes = (
            f"your votes on {names} are counted. More of the operators must run "
            "`quorumbook apply` within an hour."
        )
        state = votes if waiting else "all else is applied."
        raise VotesMissingError(
            " ".join([state, *lines_of(open_steps)]), [*map(id_of_vote, waiting)]
        )
    reports = lines_of(left)
    if finish or version is None:
        print_lines(*reports, err=True)
        return operators_result(operator_folder.own_files(operator.data).agreement, tasks)
    verb = "use" if order.waits else "will fetch"
    lines = [f"all machines {verb} the settings in {operator.data / _FILE}", *reports]
    if version:
        lines.append(_WRITE_SAFES)
    return Result({"version": str(version), "left": reports}, *lines)


def _require_done(left: Sequence[Step]) -> None:
    """Raise an error if a plan still has steps that `apply` could take."""
    steps = [step for step in left if not isinstance(step, Report)]
    text = " ".join(lines_of(steps))
    kept = [
        step
        for step in steps
        if isinstance(step, Undo) or (isinstance(step, SetLimit) and step.needs_consent)
    ]
    if steps and steps == kept:
        raise VotesMissingError(f"all else is applied. {text}", ())
    if steps:
        raise DeploymentError(f"the exchange still differs from the file: {text}")

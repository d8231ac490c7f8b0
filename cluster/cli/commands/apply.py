"""`quorumbook apply`: makes a running exchange what a file describes."""

import dataclasses
import time
from collections.abc import Iterable
from contextlib import suppress
from functools import partial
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
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.deploy.autostart import resume_autostart
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.console import print_lines

if TYPE_CHECKING:
    from quorumbook.cluster.operations.launch.comparing import Procedures
    from quorumbook.cluster.operations.launch.leading import Request

_FILE: Final = "exchange.toml"
_WAIT_SECONDS: Final = 360
"""Enough for two runs of a machine's timer, and a web process's turn."""
_WRITE_SAFES: Final = (
    "Now run `quorumbook safe write`, so that no restore can undo these settings. Each other "
    "operator first fetches them with `quorumbook apply`, and then does the same. So does "
    "root on each web server."
)
_OF_A_MACHINE: Final = {"file", "plan", "yes", "data", "as_json"}


@click.command("apply", short_help="change a running exchange to what a file describes")
@click.argument(
    "file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path)
)
@click.option("--plan", is_flag=True, help="Only show what would change.")
@click.option("--yes", "-y", is_flag=True, help="Apply FILE without being asked.")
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
    if not (data / "agreement.json").exists():
        return _on_this_machine(file, data, plan=plan, yes=yes)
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
    applying = _Applying(file, operator, request, certificate, waits=not no_wait)
    with backup_failures_explained(), mistakes_listed():
        if file or is_led or done:
            return applying.plan() if plan else applying.run(_listed(done))
        return applying.sign(cancels=cancel)


def _listed(values: Iterable[str]) -> list[str]:
    return [word for value in values for word in value.lower().replace(",", " ").split()]


def _on_this_machine(file: Path | None, data: Path, *, plan: bool, yes: bool) -> Result:
    """Change an exchange that `up` has made."""
    from quorumbook.cluster.operations.deploy.beside import Beside, changed_values
    from quorumbook.cluster.operations.deploy.description import Description, plan_in
    from quorumbook.cluster.operations.deploy.saved_file import read_saved
    from quorumbook.cluster.operations.deploy.starting import start_exchange
    from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
    from quorumbook.cluster.runtime.output.failure import DeploymentError

    given = {name for name, value in click.get_current_context().params.items() if value}
    if file is None or given - _OF_A_MACHINE:
        raise click.UsageError(
            f"{data} is no operator's folder from `launch` or `approve`. An exchange from `up` "
            "takes FILE, --plan and --yes"
        )
    with mistakes_listed():
        refuse_joined_server(data)
        deployment = open_deployment(data)
        description = Description(plan_in(read_exchange(file, is_local=True)), file=file)
        beside = Beside.of(description, data)
        lines = beside.differences(data) + beside.preview(deployment)
        lines = lines or ["The file changes nothing."]
        if plan:
            return Result({"plan": lines}, *lines)
        print_lines(*lines, err=True)
        if not yes:
            require_yes("Apply this file?")
        try:
            started = start_exchange(data, description)
        except DeploymentError as error:
            if applied := changed_values(beside.before, read_saved(data)):
                raise DeploymentError(
                    f"{error}. This part is applied: {'; '.join(applied)}"
                ) from error
            raise
        resume_autostart(data)
    if started.failures:
        raise click.ClickException(f"{'; '.join(started.failures)}; the nodes run without it")
    return Result({"plan": lines}, *started.lines, f"the exchange runs as {file} says")


class _Applying:
    """Takes a launched exchange through the procedures that a file needs."""

    def __init__(
        self,
        file: Path | None,
        operator: Operator,
        request: Request,
        certificate: Path | None,
        *,
        waits: bool,
    ) -> None:
        self._file, self._operator, self._request = file, operator, request
        self._certificate, self._waits = certificate, waits
        self._in_use = operator.data / _FILE

    def _chosen(self) -> tuple[Procedures, Request]:
        from quorumbook.cluster.operations.launch.comparing import Procedures, procedures_for

        request, chosen = (
            self._request,
            Procedures([], servers=False, servers_first=False, invites=False),
        )
        if self._file:
            chosen = procedures_for(self._file, self._operator.data)
        if chosen.repeats:
            self._operator.person.warn(
                "this is the file of an unfinished change, so its settings are not proposed again, "
                "although they differ from the signed ones. Finish that change first"
            )
        if request.is_for_running_exchange:  # The signed settings stay, and no import delays it.
            chosen = chosen._replace(settings=[], invites=False, markets=None)
        return chosen, request._replace(changes=request.changes or chosen.servers)

    def plan(self) -> Result:
        """Show what `run` would do, and change nothing."""
        from quorumbook.cluster.operations.launch.changes.planning import NoChangeError
        from quorumbook.cluster.operations.launch.leading import plan_of

        chosen, request = self._chosen()
        lines = ["A quorum signs these settings:", *chosen.settings] * bool(chosen.settings)
        with suppress(NoChangeError):
            if request.is_for_running_exchange:
                lines += plan_of(self._file or self._in_use, self._operator, request)
        if not chosen.settings:  # New markets may need the new limits.
            lines += self._preview(chosen)
        return Result({"plan": lines}, *lines or ["The file changes nothing."])

    def _preview(self, chosen: Procedures) -> list[str]:
        from quorumbook.cluster.operations.launch.agreed_markets import preview_markets
        from quorumbook.cluster.operations.launch.operator_folder import own_files

        if chosen.markets is None:
            return []
        with locked(data := self._operator.data):
            return preview_markets(data, chosen.markets, own_files(data).agreement.proposal)

    def run(self, done: list[str]) -> Result:
        """Take each procedure, and then go on with what changes have left."""
        from quorumbook.cluster.operations.launch.changes import unfinished

        data, (chosen, request) = self._operator.data, self._chosen()
        with locked(data):
            unfinished.mark_done(data, done)
        leads = request.is_for_running_exchange
        has_rest = bool(unfinished.read_unfinished(data).names)
        signed = None
        if (chosen.settings and not chosen.servers_first) or not (leads or done or chosen.repeats):
            signed = self.sign(keeps_servers=leads)
        if signed and not (leads or has_rest or chosen.invites):
            return signed
        return self._lead(request._replace(changes=True) if chosen.invites else request, chosen)

    def _lead(self, request: Request, chosen: Procedures) -> Result:
        from quorumbook.cluster.operations.launch import finishing, operator_folder
        from quorumbook.cluster.operations.launch.changes.planning import NoChangeError

        operator = self._operator
        for line in self._preview(chosen):
            operator.person.tell(line)
        try:
            if request.is_for_running_exchange:
                lead_here(self._file or self._in_use, operator, request, self._certificate)
        except click.ClickException as error:
            if not isinstance(error.__cause__, NoChangeError):
                raise
            print_lines("No server changes.", err=True)
        left = finishing.finish(operator, self._file)
        if chosen.settings and chosen.servers_first:
            self.sign()
        if left and (request.changes or not request.replace):
            raise unfinished_error(left, "the change")
        return operators_result(operator_folder.own_files(operator.data).agreement, left)

    def sign(self, *, cancels: bool = False, keeps_servers: bool = False) -> Result:
        """Sign the file's settings, or else the waiting ones, and wait until servers have them."""
        from quorumbook.cluster.operations.launch.applying import apply, machines_behind
        from quorumbook.cluster.operations.public_file.exchange_file import read_exchange

        confirm = partial(self._operator.confirm, "Sign this change?")
        version = apply(
            self._file, self._operator, confirm, cancels=cancels, keeps_servers=keeps_servers
        )
        exchange, shown, end = read_exchange(self._in_use), "", time.monotonic() + _WAIT_SECONDS
        # A lost server may be the very reason why the file has other servers.
        waits = self._waits and not keeps_servers
        while waits and (behind := "; ".join(machines_behind(exchange, version))):
            if time.monotonic() > end:
                raise click.ClickException(
                    f"the settings are published, but {behind}. Run `quorumbook machine sync` there"
                )
            if behind != shown:
                print_lines(f"waiting: {behind}", err=True)
            shown = behind
            time.sleep(2)
        state = f"all machines {'use' if waits else 'will fetch'} the settings in {self._in_use}"
        return Result({"version": str(version)}, state, *[_WRITE_SAFES] * bool(version))

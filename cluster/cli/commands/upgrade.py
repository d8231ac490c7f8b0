"""`quorumbook upgrade`: takes a running cluster to the version whose command this is."""

import os
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.doctor_proxy import check_proxy
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.durations import Seconds
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.upgrade_rules import has_services, switch_to_newest_rules
from quorumbook.cluster.operations.deploy.autostart import autostart_state, use_this_installation
from quorumbook.cluster.operations.deploy.markets import (
    require_readable_file,
    require_unedited_file,
)
from quorumbook.cluster.operations.deploy.upgrade_record import FOLDER
from quorumbook.cluster.operations.deploy.upgrading import Upgrade
from quorumbook.cluster.runtime.local.changed_code import code_changed_at, require_built
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.programs import Program, running_program
from quorumbook.cluster.runtime.local.same_state import await_same_state
from quorumbook.cluster.runtime.local.signals import end_on_sigterm
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.trading_rules import outdated_rules
from quorumbook.node.domain.entries import NEWEST_RULES

_WAIT_SECONDS = 600
_OPERATOR_KEY = "operator.key"


@click.command("upgrade", short_help="take a running cluster to this version, node by node")
@click.argument(
    "release", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path)
)
@click.option("--back", is_flag=True, help="Return to the version that ran before.")
@click.option(
    "--all",
    "every",
    is_flag=True,
    help="Also restart what runs this version already, for example after a change of node.toml. "
    "The trading rules stay as they are.",
)
@click.option(
    "--keep-rules",
    is_flag=True,
    help="Leave out the last step, the switch of the trading rules, so that --back still works. "
    "`doctor` fails until `upgrade` has run without it.",
)
@click.option(
    "--check",
    is_flag=True,
    help="Restart nothing: wait until all nodes have the same state and one accepts commands.",
)
@click.option(
    "--wait",
    type=Seconds(1),
    help="With RELEASE: go back if the programs are not ready after this time. Default: 10m.",
)
@click.option(
    "--now",
    is_flag=True,
    help="With RELEASE, in an outage: wait for no other machine, and skip the checks that need "
    "the nodes or the database. Trading may stop.",
)
@data_option
@prints_result
def command(
    release: Path | None = None,
    *,
    back: bool,
    every: bool,
    check: bool,
    data: Path,
    wait: int | None = None,
    now: bool = False,
    keep_rules: bool = False,
) -> Result:
    """Restart the nodes of a running cluster one by one with this version of Quorumbook.

    Install each version in a virtual environment of its own, and run the command of the new one.
    Settlers, recorder and web processes follow. Clients stay connected or reconnect by themselves.
    After `git pull` and `make server`, it restarts what runs the older code, without a way back.

    The last step switches to the release's trading rules, once every node and program runs it and
    is healthy. Until then, --back returns to the old version. With protection, each operator runs
    the command with their own key, and it ends with code 3 while votes are missing. After an
    interruption, run it again.

    On machines with systemd, root gives RELEASE, a file that the operators have signed with
    `quorumbook release sign`. The machine installs it, and switches when the others are well.
    It also gets the release's units, alert rules, database roles and server settings.

    Example: quorumbook upgrade --check
    """
    if back + every + check > 1:
        raise click.UsageError("give one of --back, --all and --check")
    if (every or check) if release else (wait or now):
        raise click.UsageError("--wait and --now need RELEASE; --all and --check do not go with it")
    end_on_sigterm()
    if release:
        result = _to_release(release, data, wait or _WAIT_SECONDS, back=back, now=now)
        if not (back or now or keep_rules) and (data / _OPERATOR_KEY).exists():
            _let_new_release_finish(data)
        return result
    with failures_explained():
        deployment = open_deployment(data)
        if check:
            return _checked(deployment)
        # An operator's machine has nothing to restart, and takes only the last step.
        switches = (data / _OPERATOR_KEY).exists() and not (back or every or keep_rules)
        if not switches:
            deployment.require_a_node_here()
        fields: dict[str, object] = {"restarted": [], "kept": []}
        lines = []
        if deployment.members_here() and not (switches and has_services(deployment)):
            fields, done = _to_this_version(deployment, data, back=back, every=every)
            lines.append(done)
        if not back:
            lines.append(_last_step(deployment, switches=switches))
    return Result(fields, *lines)


def _last_step(deployment: Deployment, *, switches: bool) -> str:
    """Name what only a person can repair, switch the rules, and return which ones apply."""
    for finding in check_proxy(deployment.root):
        if finding.advice:
            print_lines(f"warning: {finding.found}: {finding.advice}", err=True)
    if switches and switch_to_newest_rules(deployment):
        return f"rules {NEWEST_RULES} apply from now on, so there is no way back"
    if outdated := outdated_rules(poll_status(deployment).values()):
        return f"{outdated}; an operator's `quorumbook upgrade` switches to them"
    return f"rules {NEWEST_RULES} apply"


def _let_new_release_finish(data: Path) -> None:
    """Run the last step with the installed release: this process does not know its rules."""
    from quorumbook.cluster.releases.installing import Releases

    program = Releases().link / ".venv/bin/quorumbook"
    if code := subprocess.call([program, "upgrade", "--data", data], stdout=sys.stderr):
        sys.exit(code)


def _to_release(file: Path, data: Path, wait: int, *, back: bool, now: bool) -> Result:
    from quorumbook.cluster.operations.releases.signing import read_release
    from quorumbook.cluster.operations.releases.upgrading import MachineUpgrade
    from quorumbook.cluster.releases.installing import InstallError, Releases, receipt_in

    def tell(line: str) -> None:
        with suppress(OSError):
            print_lines(line, err=True)

    # A lost SSH connection must not leave the programs stopped.
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    releases = Releases()
    with failures_explained(InstallError):
        release = read_release(file)
        if os.geteuid():
            raise DeploymentError("only root can install a release")
        upgrade = MachineUpgrade(releases, data, tell, wait)
        upgrade.steps.waits_for_others = not now
        try:
            (upgrade.back if back else upgrade.forward)(release)
        except KeyboardInterrupt, SystemExit:
            tell("programs may be stopped; the same command goes on from here")
            raise
    folder = releases.link.resolve()
    record = {"release": receipt_in(folder)[0], "folder": str(folder)}
    return Result(record, f"this machine runs {folder}")


def _to_this_version(
    deployment: Deployment, data: Path, *, back: bool, every: bool
) -> tuple[dict[str, object], str]:
    """Restart this machine's processes, and return the result's fields and its sentence."""
    if not back:
        require_built()
        require_unedited_file(deployment.root)
        require_readable_file(deployment.root)
    with locked(data / FOLDER):
        upgrade = Upgrade(
            deployment, lambda line: print_lines(line, err=True), require_unedited_file
        )
        try:
            if back:
                moved = upgrade.back()
            else:
                moved = upgrade.forward(
                    Program.own(), NEWEST_RULES, every=every, changed_at=code_changed_at()
                )
                use_this_installation(data)
        except KeyboardInterrupt, SystemExit:
            print_lines(
                "the cluster runs two versions; the same command goes on from here", err=True
            )
            raise
    if back and autostart_state(data) != "off":
        print_lines(
            "warning: autostart still starts the new version. Run the old one's `quorumbook "
            "autostart`, or this one's `quorumbook autostart --off`",
            err=True,
        )
    place = "the old version" if back else Program.own().place
    done = f"restarted with {place}: {', '.join(moved)}" if moved else f"all run {place} already"
    if upgrade.kept:
        kept = f"still with the new version: {', '.join(upgrade.kept)}"
        done = f"{done}; {kept}" if moved else kept
    return {"restarted": moved, "kept": upgrade.kept}, done


def _checked(deployment: Deployment) -> Result:
    """Wait until all nodes have the same state, and say which version each runs."""
    leader = await_same_state(deployment, [member.number for member in deployment.members])
    nodes = []
    for number, status in poll_status(deployment).items():
        running = running_program(deployment.lock_file(number))
        version = f"{status.build.version} ({status.build.form})" if status else "-"
        place = running.program.place if running else "on another machine"
        nodes.append({"node": number, "version": version, "environment": place})
    return Result(
        {
            "leader": leader.node,
            "index": leader.applied_index,
            "digest": leader.chain_digest,
            "nodes": nodes,
        },
        f"all nodes have the same state at log index {leader.applied_index}; node {leader.node} "
        "leads",
        Table(("node", "version", "environment"), [list(one.values()) for one in nodes]),
    )

"""`quorumbook doctor`: check this machine, and say what to change."""

import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.doctor_chain import check_chain
from quorumbook.cluster.cli.commands.doctor_drift import check_public_file
from quorumbook.cluster.cli.commands.doctor_proxy import check_proxy
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.joined_server import findings_here, is_joined_server
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option, wide_option
from quorumbook.cluster.operations.deploy.kinds import traits_of
from quorumbook.cluster.operations.deploy.starter import program_states
from quorumbook.cluster.operations.monitoring import file_checks, machine_checks
from quorumbook.cluster.operations.monitoring.key_placement import check_key_placement
from quorumbook.cluster.operations.monitoring.protection_checks import check_protection
from quorumbook.cluster.operations.monitoring.trading_checks import restrictions_of
from quorumbook.cluster.runtime.local.deployment import (
    Deployment,
    holds_cluster,
    open_deployment,
)
from quorumbook.cluster.runtime.local.status import NodeStatus, poll_status
from quorumbook.cluster.runtime.output.console import FAILED, print_json, print_table
from quorumbook.cluster.runtime.output.version import installed_version
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.cluster.runtime.service.probe import NO_ANSWER, STOPPED
from quorumbook.cluster.runtime.venue.trading_rules import outdated_rules
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.config import ConfigError, load_profile


@click.command("doctor", short_help="check this machine, and say what to change")
@wide_option
@data_option
@json_option
def command(*, data: Path, as_json: bool) -> None:
    """Check clock, disk, limits, versions, keys, protection, vault and programs; change nothing.

    Run it on each machine, before the first start and whenever something is slow; without a
    cluster in the folder, it checks the machine alone. Where a node is, it writes to the disk for
    up to 3 seconds. Code 1 if it finds an error, such as a halt, the kill switch, a stopped program
    or old trading rules. On a server that has run `join`, old alert rules, database roles and
    server settings are errors too. A difference between the exchange and its public file is a
    warning.

    Example: quorumbook doctor --data /var/lib/quorumbook
    """
    with failures_explained():
        findings = list(_findings(data))
    if as_json:
        print_json({"ok": not _errors(findings), "checks": [one._asdict() for one in findings]})
    else:
        columns = ("check", "status", "found", "what to change")
        print_table("", columns, findings)
    if _errors(findings):
        sys.exit(FAILED)


def _findings(root: Path) -> Iterator[Finding]:
    """Yield the result of each check."""
    yield machine_checks.check_program()
    yield machine_checks.check_clock()
    yield from check_chain(root)
    yield from findings_here(root)
    yield from _unfinished_change(root)
    yield from check_proxy(root)
    deployment = open_deployment(root) if holds_cluster(root) else None
    if deployment is None or deployment.numbers_here():
        yield from _fitness_for_nodes(root, deployment)
    if deployment is None:
        if any(root.glob("web-*/web.toml")):
            yield file_checks.check_secrets(root)
        return
    yield file_checks.check_settings(deployment)
    yield file_checks.check_secrets(root)
    yield file_checks.check_owners(root)
    yield from _web_addresses(deployment)
    yield from _firewall(root)
    if deployment.members_elsewhere():
        yield from check_key_placement(deployment)
    asked = poll_status(deployment)
    statuses = [one for one in asked.values() if one is not None]
    silent = [str(number) for number, one in asked.items() if one is None]
    if silent and (statuses or not deployment.numbers_here()):
        advice = "`quorumbook node start N` starts a node"
        if deployment.is_spread:
            advice = "start it on its machine, or let this machine reach its port for HTTP"
        yield Finding("nodes", "warning", f"no answer from node {', '.join(silent)}", advice)
    yield file_checks.check_versions(statuses, installed_version())
    yield from restrictions_of(statuses)
    if outdated := outdated_rules(statuses):
        advice = "when all machines are upgraded, the operators run `quorumbook upgrade`"
        yield Finding("trading rules", "error", outdated, advice)
    if statuses and not is_joined_server(root):
        yield from _programs(root)
        yield from check_public_file(deployment)
    if any(one.role == "leader" and one.ready for one in statuses):
        yield from _safety_of_money(deployment, statuses)


def _safety_of_money(deployment: Deployment, statuses: list[NodeStatus]) -> Iterator[Finding]:
    """Yield what the users' money lacks. On a public chain, that is an error."""
    vault = bound_vault(deployment.root)
    is_public = any(traits.is_on_public_chain for traits in map(traits_of, statuses))
    yield from check_protection(
        deployment,
        is_development=bool(vault and vault.usdc),
        statuses=statuses,
        unsafe="error" if is_public else "warning",
    )
    if is_public:
        from quorumbook.cluster.cli.commands.doctor_real_money import (
            check_real_money,  # It is slow.
        )

        yield from check_real_money(deployment)


def _unfinished_change(root: Path) -> Iterator[Finding]:
    """Yield an error in the folder of an operator who has led a change that is not finished."""
    if (root / "unfinished.json").exists():  # As in the next module, which is slow to import.
        from quorumbook.cluster.operations.launch.changes.unfinished import read_unfinished

        found = f"is unfinished: {', '.join(read_unfinished(root).names)}"
        yield Finding("change", "error", found, "repeat `quorumbook apply FILE`")


def _firewall(root: Path) -> Iterator[Finding]:
    """Yield a finding in the folder of an operator of a launched exchange."""
    if (root / "agreement.json").exists() and (root / "operator.key").exists():
        from quorumbook.cluster.cli.commands.doctor_firewall import (
            check_firewall,  # These are slow.
        )
        from quorumbook.cluster.operations.public_file.exchange_file import FILE, read_exchange

        yield from check_firewall(read_exchange(root / FILE).hosts.prometheus)


def _web_addresses(deployment: Deployment) -> Iterator[Finding]:
    """Yield a warning for each web process here that believes one node."""
    for file in sorted(deployment.root.glob("web-*/web.toml")):
        with suppress(ConfigError):  # The process reports it, and does not start.
            if len(set(load_settings(file).nodes)) < len(deployment.voters):
                advice = "name all in `nodes`: with signed commands, two of them must agree"
                yield Finding("nodes", "warning", f"{file} does not name every node", advice)


def _programs(root: Path) -> Iterator[Finding]:
    """Yield the health of each program beside the nodes."""
    for one in program_states(root):
        advice = f"see {root / one.name}/output.log" if one.process else "`quorumbook up` starts it"
        if one.is_well:
            yield Finding(one.name, "ok", one.health, "")
        else:  # One that answers may only be waiting for another, or catching up.
            is_down = one.health in {STOPPED, NO_ANSWER}
            yield Finding(one.name, "error" if is_down else "warning", one.health, advice)


def _fitness_for_nodes(root: Path, deployment: Deployment | None) -> Iterator[Finding]:
    """Yield the checks that matter only on a machine that runs a node, or is going to."""
    here = deployment.numbers_here() if deployment else []
    folders = [root / f"node-{number}" for number in here] or [_existing(root)]
    for folder in {folder.stat().st_dev: folder for folder in folders}.values():
        yield from machine_checks.check_disk(folder)
    processes = [process for one in here if deployment and (process := deployment.running(one))]
    yield machine_checks.check_open_files(processes, _connections(deployment))
    yield machine_checks.check_swap(processes)


def _connections(deployment: Deployment | None) -> int:
    """Return how many clients the nodes here accept, or would with the default settings."""
    most = load_profile("default").gateway.connections
    if deployment is not None:
        for number in deployment.numbers_here():
            with suppress(ConfigError):  # `check_settings` reports it.
                most = deployment.config(number).gateway.connections
    return most


def _existing(folder: Path) -> Path:
    """Return the nearest folder that exists: the disk on which `folder` would be."""
    return next(one for one in (folder, *folder.absolute().parents) if one.is_dir())


def _errors(findings: list[Finding]) -> list[Finding]:
    return [one for one in findings if one.status == "error"]

"""`quorumbook autostart`: lets systemd start an exchange again after a crash or a reboot."""

import os
import shutil
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.deploy.autostart import (
    FOLDER,
    resume_autostart,
    save_variables,
    unit_of,
)
from quorumbook.cluster.operations.deploy.autostart_units import (
    CHECK_SECONDS,
    install_units,
    remove_units,
    require_systemd,
)
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.process_table import environment_of
from quorumbook.cluster.runtime.local.programs import running_program
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.output.failure import DeploymentError


@click.command("autostart", short_help="start the exchange again after a crash or a reboot")
@click.option("--off", is_flag=True, help="Remove the units. The exchange keeps running.")
@data_option
@prints_result
def command(*, off: bool, data: Path) -> Result:
    """Install units with which systemd starts the programs of `up` again when they have ended.

    It uses sudo. It saves the QUORUMBOOK_ and AWS_ variables of the running programs and of this
    terminal, so run it again when they change. `down` and `node stop` pause it until the next `up`.

    It ends with the release after this one, so move to a launch: see docs/operate/move.md.

    Example: quorumbook autostart
    """
    with failures_explained():
        if off:
            remove_units(data)
            shutil.rmtree(data / FOLDER, ignore_errors=True)
            return Result({"autostart": "off"}, f"autostart is off for {data.resolve()}")
        deployment = open_deployment(data)
        _require_started_by_up(deployment)
        require_systemd()
        environment: dict[str, str] = {}
        for process in filter(None, found(data, ["*"]).values()):
            environment |= environment_of(process)
        names = save_variables(data, environment | os.environ)
        resume_autostart(data)
        install_units(data)
    return Result(
        {"autostart": "on", "unit": unit_of(data), "variables": names},
        f"autostart is on: {unit_of(data)} starts at boot, and checks the programs every "
        f"{CHECK_SECONDS} seconds",
        *([f"saved in {data / FOLDER}: {', '.join(names)}"] if names else []),
    )


def _require_started_by_up(deployment: Deployment) -> None:
    nodes = (running_program(deployment.lock_file(one)) for one in deployment.numbers_here())
    if deployment.members_elsewhere() or any(one and one.is_service for one in nodes):
        raise DeploymentError(
            "autostart is for an exchange that `up` runs on one machine. Here, each program needs "
            "a unit of its own: see docs/operate/servers.md"
        )

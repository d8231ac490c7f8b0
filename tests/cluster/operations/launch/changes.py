"""Operators who change the public file of a running exchange, and machines that fetch it."""

import dataclasses
import shutil
from contextlib import ExitStack
from pathlib import Path

import pytest

from quorumbook.cluster.operations.launch.applying import apply
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.leading import launch
from quorumbook.cluster.operations.launch.upkeep import syncing
from quorumbook.cluster.operations.launch.upkeep.reporter import Reporter
from quorumbook.cluster.operations.machines.units import REPORTER
from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.cluster.runtime.output.failure import VotesMissingError
from quorumbook.cluster.runtime.service.health import serve
from quorumbook.cluster.services.web.settings.web_settings import WebSettings, load_settings
from tests.cluster.operations.launch.founders import HOSTS, OTHERS, WEBS, Founders

BLOCKING = '[access]\ncountry_header = "CF-IPCountry"\nblocked_countries = ["US"]\n'


def launched(founders: Founders, ending: ExitStack) -> Founders:
    """Launch an exchange without a claimer. Ben leads from now on."""
    others = (*founders.machines, *OTHERS)
    founders.run_until("to find a leader", others)
    founders.start_nodes()
    founders.run_until("to start", others)
    founders.step(*founders.machines)
    start_reporters(founders, ending)
    founders.caller, founders.leader = WEBS[1], "ben"
    return founders


def start_reporters(founders: Founders, ending: ExitStack) -> None:
    """Run each machine's reporter. No web process runs, so none waits for another's turn."""
    ending.enter_context(pytest.MonkeyPatch.context()).setattr(syncing, "_TURN_SECONDS_MAX", 0)
    port = REPORTER.port_of(read_exchange(founders.file).base_port)
    for host, machine in founders.machines.items():
        reporter = Reporter(machine.reported)
        ending.callback(serve(reporter, host, port, reporter.trouble, reporter.pages))


def changed(founders: Founders, tables: str, top: str = "") -> Path:
    """Write the file of the launch with more settings."""
    file = founders.folder / "changed.toml"
    file.write_text(f"{top}\n{founders.file.read_text()}\n{tables}")
    return file


def sign(founders: Founders, name: str, file: Path | None = None) -> int:
    """Run `apply` for an operator who agrees."""
    return apply(file, founders.operator(name), lambda: None)


def agree(founders: Founders, file: Path) -> int:
    """Let Ana propose a file, and Cleo sign it."""
    with pytest.raises(VotesMissingError, match="1 more of the operators"):
        sign(founders, "ana", file)
    return sign(founders, "cleo")


def sync(founders: Founders, *hosts: str) -> list[str]:
    """Run the timers of some or all machines, and return the steps that have failed."""
    results = [syncing.sync(founders.machines[one], founders.person(one)) for one in hosts or HOSTS]
    return [step for result in results for step in result.failed]


def web_file(founders: Founders, host: str) -> Path:
    """Return a web machine's settings file."""
    return next(founders.machines[host].data.glob("web-*/web.toml"))


def web_settings(founders: Founders, host: str) -> WebSettings:
    """Return what its web process would read."""
    return load_settings(web_file(founders, host))


def lose(founders: Founders, host: str) -> None:
    """Delete a machine. Ben invites a new one, with the outdated file of the launch."""
    founders.kill(*founders.commands)
    shutil.rmtree(founders.machines[host].root)
    founders.caller, founders.leader = host, "ben"
    founders.commands["ben"] = launch(
        founders.file, founders.operator("ben"), replace=host, anew=True
    )
    founders.step("ben")
    safe = max(founders.folder.glob(f"{host}-*.safe"))
    person = dataclasses.replace(founders.person(host), safe=safe)
    founders.commands[host] = join(founders.invitation(host), founders.machines[host], person)

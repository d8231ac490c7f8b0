"""`quorumbook node`: one node's process and its log file."""

import os
import signal
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import TextIO

import click

from quorumbook.cluster.cli.commands import node_accept, node_ok_to_stop
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.local_nodes import folder_here
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.deploy.autostart import PAUSED, pause_autostart
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment, open_to_stop
from quorumbook.cluster.runtime.local.processes import await_stopped, signal_node, start_node
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.local.unreadable_nodes import warn_unreadable
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError

_FOLLOW_SECONDS = 0.2


@click.group("node", short_help="start, stop or kill one node; read its log")
def command() -> None:
    """Start, stop or kill one node on this machine, or read its log.

    Example: quorumbook node kill 1 && quorumbook node start 1
    """


command.add_command(node_accept.command)
command.add_command(node_ok_to_stop.command)


@command.command("start", short_help="start a node in the background")
@click.argument("number", type=int)
@click.option(
    "--recover",
    is_flag=True,
    help="Set the journal and the snapshot aside and copy all data from the other nodes. The "
    "node does not vote until that is done.",
)
@data_option
@prints_result
def start(number: int, *, recover: bool, data: Path) -> Result:
    """Start node NUMBER in the background.

    Example: quorumbook node start 2 --recover
    """
    with failures_explained():
        deployment = open_deployment(data)
        deployment.member(number)
        process = start_node(deployment, number, recover=recover)
    if deployment.members_elsewhere():
        print_lines(
            f"warning: the node runs outside systemd. If it has a unit: `quorumbook node stop "
            f"{number} --data {data} && systemctl start quorumbook-node@{number}`",
            err=True,
        )
    return Result({"node": number, "process": process}, f"node {number} runs as process {process}")


@command.command("stop", short_help="stop a node gracefully")
@click.argument("number", type=int)
@data_option
@json_option
def stop(number: int, *, data: Path, as_json: bool) -> None:
    """Stop node NUMBER gracefully (SIGTERM) and wait until it has ended.

    Example: quorumbook node stop 2
    """
    _end(number, data, signal.SIGTERM, as_json=as_json)


@command.command("kill", short_help="kill a node, as a test")
@click.argument("number", type=int)
@data_option
@json_option
def kill(number: int, *, data: Path, as_json: bool) -> None:
    """Kill node NUMBER (SIGKILL) to simulate a crash. No acknowledged order is lost.

    Example: quorumbook node kill 1
    """
    _end(number, data, signal.SIGKILL, as_json=as_json)


@command.command("logs", short_help="print the end of a node's log")
@click.argument("number", type=int)
@click.option(
    "--lines",
    "-n",
    type=click.IntRange(min=1),
    default=40,
    show_default=True,
    help="Number of lines, from the end.",
)
@click.option("--follow", "-f", is_flag=True, help="Keep printing new lines until Ctrl-C.")
@data_option
@json_option
def logs(number: int, lines: int, *, follow: bool, data: Path, as_json: bool) -> None:
    """Print the end of node NUMBER's log, one JSON object per line.

    Example: quorumbook node logs 1 -n 100 | jq .event
    """
    del as_json  # The log is always JSON.
    with failures_explained():
        file = folder_here(data, number) / "log" / "node.jsonl"
        if not file.exists():
            raise DeploymentError(f"node {number} has not written a log yet")
    content = file.read_text(errors="replace").splitlines()
    for line in content[-lines:]:
        print_lines(line)
    if follow:
        for line in _followed(file):
            print_lines(line.rstrip("\n"))


def _end(number: int, data: Path, number_of_signal: signal.Signals, *, as_json: bool) -> None:
    with failures_explained():
        deployment = open_to_stop(data)
        warn_unreadable(deployment)
        deployment.require_here(number)
        _confirm(deployment, number, as_json=as_json)
        if number_of_signal is signal.SIGTERM and pause_autostart(data):
            print_lines(PAUSED, err=True)
        process = signal_node(deployment, number, number_of_signal)
        if await_stopped(deployment, [number]):
            raise DeploymentError(
                f"node {number} (process {process}) has not stopped after {number_of_signal.name}"
            )
    Result(
        {"node": number, "process": process, "signal": number_of_signal.name},
        f"node {number} (process {process}) has stopped",
    ).show(as_json=as_json)


def _confirm(deployment: Deployment, number: int, *, as_json: bool) -> None:
    """Ask before the cluster loses its majority.

    Without a terminal, print a warning and continue.
    """
    if not deployment.members:
        return
    statuses, voters = poll_status(deployment), deployment.voters
    answering = {one for one in voters if statuses[one] is not None}
    needed = len(voters) // 2 + 1
    left = len(answering - {number})
    if number not in answering or len(answering) < needed or left >= needed:
        return
    loss = (
        f"without node {number}, {left} of {len(voters)} nodes run: no majority, "
        "so the cluster accepts no orders until another node starts"
    )
    if sys.stdin.isatty() and not as_json:
        require_yes(f"{loss}. Stop it?")
    else:
        print_lines(f"warning: {loss}", err=True)


def _followed(file: Path) -> Iterator[str]:
    """Yield new lines, also from the files that replace this one."""
    begin = os.SEEK_END
    while True:
        with file.open(errors="replace") as opened:
            opened.seek(0, begin)
            yield from _until_replaced(file, opened)
        begin = os.SEEK_SET


def _until_replaced(file: Path, opened: TextIO) -> Iterator[str]:
    is_replaced = False
    while not is_replaced:
        # Checked first, so that the last lines of the old file are read too.
        is_replaced = _is_replaced(file, opened)
        while line := opened.readline():
            yield line
        if not is_replaced:
            time.sleep(_FOLLOW_SECONDS)


def _is_replaced(file: Path, opened: TextIO) -> bool:
    try:
        return not os.path.samestat(file.stat(), os.fstat(opened.fileno()))
    except FileNotFoundError:
        return False  # The next file is just being created.

"""`quorumbook audit`: reads and verifies the audit logs, of connections and of admin commands."""

import json
from collections import deque
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.key_options import public_key_option
from quorumbook.cluster.cli.commands.options.local_nodes import folder_here, folders_here
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.console import print_json, print_lines

if TYPE_CHECKING:
    from quorumbook.node.audit.trail import AuditLogReport, Head

LOGS: Final = ("logins", "acts")
_PLACED: Final = frozenset({"number", "time_ms", "event", "hash", "place"})
"""Fields that the text output shows elsewhere or not at all."""
_DIGITS: Final = 16


@click.group("audit", short_help="read and verify the audit logs: connections and admin commands")
def command() -> None:
    """Read and verify each node's audit logs: `logins` (connections) and `acts` (admin commands).

    Nodes may be running.

    Example: quorumbook audit show 1 --log acts
    """


@command.command("show", short_help="print the latest audit lines")
@click.argument("number", type=int)
@click.option("--log", type=click.Choice(LOGS), help="Only this audit log.")
@click.option("--event", help="Only this event, for example login_refused.")
@public_key_option(help="Only public keys that start with these hexadecimal digits.")
@click.option("--address", help="Only this client address.")
@click.option(
    "--last", type=click.IntRange(min=1), default=100, show_default=True, help="Number of lines."
)
@data_option
@json_option
def show(
    number: int,
    log: str | None,
    event: str | None,
    key: str | None,
    address: str | None,
    last: int,
    *,
    data: Path,
    as_json: bool,
) -> None:
    """Print the latest lines of node NUMBER's audit logs, oldest first.

    With --json, each line is one JSON object. A `count` above 1 means that the line stands for that
    many events in quick succession.

    Example: quorumbook audit show 1 --event login_refused --last 20
    """
    wanted = {"event": event, "address": address}
    with failures_explained(FileNotFoundError):
        folder = folder_here(data, number)
        lines = [
            line
            for name in ([log] if log else LOGS)
            for line in _newest(folder / "audit" / name, wanted, key, last)
        ]
    lines.sort(key=lambda line: line["time_ms"])
    for line in lines[-last:]:
        if as_json:
            print_json(line)
        else:
            print_lines(_in_words(line))


def _newest(
    folder: Path, wanted: dict[str, str | None], key: str | None, last: int
) -> deque[dict[str, Any]]:
    from quorumbook.node.audit.trail import read_lines

    def chosen() -> Iterator[dict[str, Any]]:
        for line in read_lines(folder):
            fits = all(value is None or line.get(name) == value for name, value in wanted.items())
            if fits and (
                key is None
                or str(line.get("public_key")).startswith(key.lower().removeprefix("0x"))
            ):
                yield line

    return deque(chosen(), last)


def _in_words(line: dict[str, Any]) -> str:
    time = datetime.fromtimestamp(line["time_ms"] / 1_000, UTC).isoformat(" ", "milliseconds")
    facts = [f"{name}={value}" for name, value in line.items() if name not in _PLACED and value]
    return " ".join((time.removesuffix("+00:00"), line["event"], *facts))


@command.command("verify", short_help="check the audit logs for changes")
@click.option(
    "--against",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="Output of an earlier `verify --json`, stored where nobody with access to the nodes "
    "can change it.",
)
@data_option
@prints_result
def verify(against: Path | None, *, data: Path) -> Result:
    """Check the audit logs on this machine for lines that were changed, removed or lost.

    The logs of admin commands are also compared between the nodes here. Exits with code 1 if
    anything is found.

    Example: quorumbook audit verify --json > /media/safe/audit.json
    """
    from quorumbook.node.audit.trail import compare_acts

    with failures_explained(FileNotFoundError, ValueError):
        folders = folders_here(open_deployment(data))
        noted = _heads(against) if against is not None else {}
        if noted and not any(node in folders for node, _ in noted):
            raise ValueError(f"{against} is about the nodes of another machine")
        books = _verify_all(folders, noted)
        findings = [
            f"node {node}, {name}: {finding}"
            for (node, name), book in books.items()
            for finding in book.findings
        ]
        findings += compare_acts({node: one / "audit" / "acts" for node, one in folders.items()})
    heads = [[node, name, *book.head] for (node, name), book in books.items()]
    rows = [
        (node, name, book.lines, book.first, book.head.number, book.head.digest[:_DIGITS])
        for (node, name), book in books.items()
    ]
    return Result(
        {"sound": not findings, "heads": heads, "findings": findings},
        Table(("node", "log", "lines", "from", "to", "hash"), rows),
        *(f"finding: {finding}" for finding in findings),
        failed=bool(findings),
    )


def _verify_all(
    folders: dict[int, Path], noted: dict[tuple[int, str], Head]
) -> dict[tuple[int, str], AuditLogReport]:
    from quorumbook.node.audit.trail import verify_audit_log

    return {
        (node, name): verify_audit_log(
            folder / "audit" / name, [noted[node, name]] if (node, name) in noted else []
        )
        for node, folder in folders.items()
        for name in LOGS
    }


def _heads(file: Path) -> dict[tuple[int, str], Head]:
    """Return the last lines recorded in `file`, without those of empty logs. Raises ValueError."""
    from quorumbook.node.audit.trail import Head

    try:
        heads = json.loads(file.read_bytes())["heads"]
        return {
            (node, name): Head(number, digest) for node, name, number, digest in heads if number
        }
    except (KeyError, TypeError, ValueError) as error:
        raise ValueError(f"{file} is not the output of `audit verify --json`") from error

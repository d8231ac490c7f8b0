"""`quorumbook webhooks`: send what happens at the exchange to the operator's own systems."""

import asyncio
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import click

from quorumbook.client import ClientError
from quorumbook.client.history.database import Transaction, open_database
from quorumbook.client.history.location import history_address
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option, wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.webhooks.settings import FOLDER, SETTINGS, Receiver, load_webhooks
from quorumbook.cluster.services.webhooks.signing import read_secrets
from quorumbook.config.json_text import decode_json
from quorumbook.config.key_files import KeyReadError

_FAILURES = (ClientError, KeyReadError)


@click.group("webhooks")
def command() -> None:
    """Send markets, deposits, withdrawals, new users, fills and payouts to your own systems.

    Receivers are listed under [webhooks] in exchange.toml. Run these commands on the
    recorder's server.

    Example: quorumbook webhooks status
    """


@command.command("run")
@metrics_option
@data_option
@json_option
def run(*, metrics: Address | None, data: Path, as_json: bool) -> None:
    """Send each event at least once and in order, until stopped. `up` and `join` start it.

    Example: quorumbook webhooks run --metrics 127.0.0.1:7418
    """
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.services.webhooks.running import run_webhooks

    log_to_output(as_json=as_json)
    with (
        failures_explained(*_FAILURES),
        closing(open_database(history_address(data), create=False)) as history,
    ):
        asyncio.run(run_webhooks(data, history, metrics))


@command.command("secret")
@click.argument("receiver")
@data_option
@prints_result
def secret(receiver: str, *, data: Path) -> Result:
    """Print the secret with which RECEIVER verifies events.

    For a new one, raise its `secret_version` in exchange.toml, and `apply` that file.

    Example: quorumbook webhooks secret backend
    """
    with failures_explained(*_FAILURES):
        newest = read_secrets(data, receiver, _receiver(data, receiver).secret_version)[0]
    return Result({"receiver": receiver, "secret": newest}, newest)


@command.command("status")
@wide_option
@data_option
@prints_result
def status(*, data: Path) -> Result:
    """Show how many events wait for each receiver, the first of them, and why it waits.

    With --json, the whole first event is shown.

    Example: quorumbook webhooks status
    """
    from quorumbook.cluster.services.webhooks.queues import first_waiting

    with _queues(data, read_only=True) as transaction:
        firsts = {name: first_waiting(transaction, name) for name in load_webhooks(data).receivers}
    fields = [
        {
            "receiver": name,
            "waiting": event.length if event else 0,
            "first": {"id": event.id, **decode_json(event.body)} if event else None,
            "failure": (event.failure if event else "") or None,
        }
        for name, event in firsts.items()
    ]
    rows = [
        (name, event.length, event.id, event.type, at_text(event.stamp_ns), event.failure)
        if event
        else (name, 0, "", "", "", "")
        for name, event in firsts.items()
    ]
    return Result(fields, Table(("receiver", "waiting", "first", "type", "time", "failure"), rows))


@command.command("skip")
@click.argument("receiver")
@click.argument("event_id")
@data_option
@prints_result
def skip(receiver: str, event_id: str, *, data: Path) -> Result:
    """Give up the event that RECEIVER always refuses, so that it gets the later ones.

    The event is printed, and never sent again. `webhooks status` shows its ID.

    Example: quorumbook webhooks skip backend evt_1799168400000000000_812_1_0
    """
    from quorumbook.cluster.services.webhooks import queues

    with _queues(data, read_only=False) as transaction:
        _receiver(data, receiver)
        event = queues.skip(transaction, receiver, event_id)
    fields = {"receiver": receiver, "id": event.id, **decode_json(event.body)}
    return Result(fields, f"{receiver} will not get this event: {event.body.decode()}")


@command.command("resume")
@click.argument("receiver")
@data_option
@prints_result
def resume(receiver: str, *, data: Path) -> Result:
    """Try RECEIVER again now, after it has answered 410 or asked for a long pause.

    Example: quorumbook webhooks resume backend
    """
    from quorumbook.cluster.services.webhooks import queues

    with _queues(data, read_only=False) as transaction:
        _receiver(data, receiver)
        event = queues.resume(transaction, receiver)
    fields = {"receiver": receiver, "waiting": event.length}
    return Result(fields, f"{receiver} is tried again now, beginning with {event.id}")


def _receiver(data: Path, name: str) -> Receiver:
    receivers = load_webhooks(data).receivers if (data / SETTINGS).exists() else {}
    if name not in receivers:
        raise DeploymentError(
            f"{data} has no receiver {name!r}. Name it under [webhooks] in exchange.toml, `apply` "
            "that file, and run this command on the recorder's server"
        )
    return receivers[name]


@contextmanager
def _queues(data: Path, *, read_only: bool) -> Iterator[Transaction]:
    from quorumbook.cluster.services.webhooks.queues import FILE

    with failures_explained(*_FAILURES):
        if not (file := data / FOLDER / FILE).exists():
            raise DeploymentError(
                f"no sender of webhooks has run in {data}: it runs on the recorder's server"
            )
        with (
            closing(open_database(file, create=False)) as store,
            store.transaction(read_only=read_only) as transaction,
        ):
            yield transaction

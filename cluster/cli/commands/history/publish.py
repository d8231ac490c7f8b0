"""`quorumbook history publish`."""

import asyncio
from contextlib import closing
from pathlib import Path
from typing import Any

import click

from quorumbook.client import ClientError
from quorumbook.client.history.location import history_address
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.durations import DURATION
from quorumbook.cluster.cli.commands.options.key_options import tls_key_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.command("publish")
@click.argument("server", envvar="QUORUMBOOK_NATS")
@click.option("--credentials", type=_FILE, help="A .creds file, or a file with an NKey seed.")
@click.option("--authorities", type=_FILE, help="Use TLS, and trust these certificates (PEM).")
@click.option("--certificate", type=_FILE, help="Use TLS with this client certificate (PEM).")
@tls_key_option(type=_FILE, help="The key of --certificate, unless that file has it.")
@click.option("--replicas", type=click.IntRange(1, 5), help="Copies of each stream.  [default: 1]")
@click.option("--max-age", type=DURATION, help="How long streams keep a message, such as 30d.")
@click.option("--max-bytes", type=click.IntRange(1 << 20), help="Size of each stream.")
@metrics_option
@data_option
@json_option
def publish(
    *,
    server: str,
    metrics: Address | None,
    data: Path,
    as_json: bool,
    **options: Any,  # noqa: ANN401 - those of NatsOptions
) -> None:
    """Publish all recorded events to NATS JetStream at SERVER, each once, until stopped.

    SERVER may be several addresses, separated by commas.
    An address with a password belongs in QUORUMBOOK_NATS.

    Example: quorumbook history publish nats://127.0.0.1:4222
    """
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.services.history.nats_connection import NatsOptions
    from quorumbook.cluster.services.history.running import run_publisher

    log_to_output(as_json=as_json)
    with (
        failures_explained(ClientError),
        closing(open_database(history_address(data), create=False)) as database,
    ):
        asyncio.run(run_publisher(database, server, NatsOptions(**options), metrics))

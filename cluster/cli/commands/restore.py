"""`quorumbook restore`: brings a lost exchange back from its backups."""

import dataclasses
from pathlib import Path
from typing import Final

import click
import msgspec

from quorumbook.cluster.cli.commands.options.backup_options import (
    KeyChoice,
    PastTime,
    backup_failures_explained,
    scratch_folder,
    warn,
)
from quorumbook.cluster.cli.commands.options.data_folder import data_option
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
)
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.releases.installed import own_release
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.times import at_text

_AGREEMENT: Final = "agreement.json"


@click.command("restore", short_help="bring a lost exchange back from its backups")
@click.argument(
    "file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path)
)
@click.option(
    "--safe",
    "safes",
    type=click.Path(exists=True, path_type=Path),
    multiple=True,
    required=True,
    help="After `launch`: your newest file from the safe, and with one server also that server's. "
    "After `up`: the exchange's old folder, or a copy.",
)
@click.option("--to-index", type=click.IntRange(1), help="Undo all after this log index.")
@click.option(
    "--to-time",
    type=PastTime(),
    help='After `up`: undo all after a time such as "2027-01-31 14:00 UTC" or "10 minutes ago".',
)
@click.option("--from", "store", help="After `up`: the backups, unless the folder names them.")
@anew_option
@certificate_option
@fingerprint_option
@older_settings_option
@data_option
@prints_result
def command(
    file: Path | None,
    *,
    safes: tuple[Path, ...],
    to_index: int | None,
    to_time: int | None,
    store: str | None,
    anew: bool,
    certificate: Path | None,
    fingerprint: str | None,
    allow_older_settings: bool,
    data: Path,
) -> Result:
    """Restore an exchange into the new folder --data, and start it. Stop the old one first.

    It gets the settings that it had. Give FILE only to change its servers or its programs. After
    `launch`, the servers run `join` and the other operators `approve`, as they did then.

    The exchange is halted until `quorumbook pause none`. You may stop the command at any time, and
    repeat it. docs/on-call/restore.md has the steps.

    Example: quorumbook restore --safe .quorumbook --data restored
    """
    if len(safes) == 1 and safes[0].is_dir() and not (safes[0] / _AGREEMENT).exists():
        if anew or certificate or fingerprint or allow_older_settings:
            raise click.UsageError("an exchange from `up` takes --to-index, --to-time and --from")
        if to_index and to_time is not None:
            raise click.UsageError("choose one of --to-index and --to-time")
        with (
            backup_failures_explained(),
            mistakes_listed(),
            locked(data),
            scratch_folder(None) as scratch,
        ):
            return _on_this_machine(file, safes[0], store, (to_index, to_time), data, scratch)
    if store or to_time is not None:
        raise click.UsageError("after `launch`, FILE names the backups, and --to-index the point")
    from quorumbook.cluster.operations.launch.leading import Request

    operator = operator_here(data, safes[0], fingerprint, allows_older=allow_older_settings)
    with failures_explained(), scratch_folder(None) as scratch:
        operator, servers_safe, lost = _from_safes(operator, safes, scratch)
        request = Request(anew=anew, to_index=to_index)
        return operators_result(
            lead_here(file or lost, operator, request, certificate, servers_safe)
        )


def _from_safes(
    operator: Operator, paths: tuple[Path, ...], scratch: Path
) -> tuple[Operator, Path | None, Path]:
    """Return the operator with that person's safe, a server's safe, and the safe's public file."""
    from quorumbook.cluster.operations.launch.machine import HOST
    from quorumbook.cluster.operations.launch.safes import PUBLIC_FILE, open_safe

    safes = [open_safe(path, operator.person) for path in paths]
    own = [safe for safe in safes if HOST not in safe.files]
    if len(own) != 1 or len(safes) > 2:
        raise click.UsageError("give --safe one operator's file, and at most one server's")
    # The safe may be older than the last upgrade. The other operators see the difference.
    text, release = own[0].read(PUBLIC_FILE).decode(), own[0].file.release
    (lost := scratch / PUBLIC_FILE).write_text(text.replace(release, own_release() or release))
    person = dataclasses.replace(operator.person, safe=own[0].origin)
    servers = next((safe.origin for safe in safes if HOST in safe.files), None)
    return dataclasses.replace(operator, person=person), servers, lost


def _on_this_machine(
    file: Path | None,
    safe: Path,
    store: str | None,
    point: tuple[int | None, int | None],
    data: Path,
    scratch: Path,
) -> Result:
    from quorumbook.cluster.cli.commands.backup_restore import (
        NewCluster,
        restore_cluster,
        restore_tables,
    )
    from quorumbook.cluster.operations import machine_restore
    from quorumbook.cluster.operations.deploy.description import (
        Description,
        check_restored_file,
        plan_in,
    )
    from quorumbook.cluster.operations.deploy.saved_file import UNFINISHED
    from quorumbook.cluster.operations.deploy.starting import start_exchange
    from quorumbook.cluster.services.backups.restore_point import read_point

    machine_restore.require_stopped(safe)
    machine_restore.require_one_machine(safe, file)
    store, choice = (
        store or machine_restore.store_in(safe),
        KeyChoice(None, unverified=False, data=data, secrets=safe),
    )
    is_changed = file is not None
    file = file or machine_restore.lost_file(choice.open(store, restores=True)[0], safe, scratch)
    lost = machine_restore.file_in(safe) if is_changed else None
    exchange = check_restored_file(file, lost)
    machine_restore.require_new_store(file, exchange.backups, store)
    plan, wish = plan_in(exchange), f"{safe.resolve()} {store} {point}"
    is_resumed = machine_restore.is_resumed(data, wish)
    machine_restore.require_unused(safe, plan)
    if not is_resumed:  # It refuses a folder whose nodes have run.
        had_web = bool(exchange.hosts.web) and not is_changed
        if loss := machine_restore.loss_of_api_keys(safe, had_web=had_web):
            warn(loss)
            require_yes("Is that key lost, and shall all API keys end?")
        restore_cluster(store, data, NewCluster(*point, safe, plan), None, choice)
        (data / UNFINISHED).write_text(wish)
    machine_restore.take_settings(safe, data, warn)
    tables = restore_tables(store, choice, None, None, no_history=False)
    started = start_exchange(data, Description(plan, file=file, is_restored=True, lost=lost))
    (data / UNFINISHED).unlink()
    reached = read_point(data)
    assert reached is not None
    return Result(
        {"data": str(data), "backups": exchange.backups, **msgspec.to_builtins(reached)},
        f"{data} runs with the state of {at_text(reached.stamp_ns)}, log index {reached.log_index}",
        "Check that time: no signature shows whether the end of a log was deleted.",
        *tables.text,
        *(f"warning: {failure}" for failure in started.failures),
        f"backups now go to {exchange.backups}. Copy {data} into your safe",
        "The exchange is halted. Repeat lost revocations, stops and results, and tell the traders "
        "that orders which they cancelled after that time are back in the book.",
        f"Then run: quorumbook pause none --data {data}",
    )

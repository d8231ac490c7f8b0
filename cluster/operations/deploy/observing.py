"""Reads what an exchange from `up` has: its log, its programs, their settings and its markets."""

import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from quorumbook.cluster.operations.deploy.maker import has_work_from_staff
from quorumbook.cluster.operations.deploy.programs import PROGRAMS, WEB, WEBHOOKS
from quorumbook.cluster.operations.deploy.saved_file import (
    BLOCK_LIST,
    FILES,
    has_edited_block_list,
    read_saved,
    wants,
)
from quorumbook.cluster.operations.deploy.settlement import default_limits_of, settlement_names
from quorumbook.cluster.operations.deploy.starter import ProgramState, state_of
from quorumbook.cluster.operations.deploy.web import WEB_FILE, planned_web_values
from quorumbook.cluster.operations.deploy.webhooks import planned_webhook_values
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.public_file.named_files import names_of_copies, read_named_files
from quorumbook.cluster.operations.reconcile.exchange_log import LogState, observe_log
from quorumbook.cluster.operations.reconcile.limits import Limits
from quorumbook.cluster.operations.reconcile.scheduled_markets import count_unlisted
from quorumbook.cluster.operations.reconcile.steps import Unknown
from quorumbook.cluster.runtime.local.deployment import Deployment, read_key
from quorumbook.cluster.runtime.local.settings_files import Values, read_values
from quorumbook.cluster.runtime.local.side_processes import found, lock_file
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker.wallet import maker_address
from quorumbook.cluster.services.markets.programs import is_remembered
from quorumbook.cluster.services.webhooks.settings import SETTINGS


class Wanted(NamedTuple):
    """A public file, with the files that it names."""

    file: ExchangeFile
    named_files: Mapping[str, bytes]
    markets: MarketsFile | None


class SettingsFile(NamedTuple):
    """The settings of a program."""

    found: Values
    planned: Values
    """What it has once the wanted file is applied. That includes the local settings."""


class Observed(NamedTuple):
    """What the exchange has."""

    recorded: ExchangeFile
    """The file that was applied last, perhaps only in part."""
    named_files: Mapping[str, bytes]
    has_edited_block_list: bool
    log: LogState | Unknown
    default_limits: Limits
    """Those in which its vault makes it differ from its profile."""
    keys: Mapping[str, str]
    """The public keys of its programs, by their files."""
    stopped_nodes: list[int]
    programs: Mapping[str, ProgramState]
    """All that run or have run, by their folders."""
    of_vault: list[str]
    """The folders of the programs that its vault needs."""
    outdated: list[str]
    """The programs that have started before their settings were last written."""
    settings: Mapping[str, SettingsFile]
    has_accepted_markets: bool
    """Whether its programs read the wanted markets file."""
    unlisted_markets: int | Unknown
    has_work_for_maker: bool
    """Whether staff can fund the maker, or have done so."""


def observe(deployment: Deployment, wanted: Wanted) -> Observed:
    """Read all that `wanted` concerns, and change nothing. Raises DeploymentError, ConfigError."""
    root, recorded = deployment.root, read_saved(deployment.root)
    log = observe_log(root, maker_address(root))
    programs = {name: state_of(root, name) for name in found(root, ["*"])}
    is_accepted = bool(wanted.markets and is_remembered(root, wanted.markets.record))
    unlisted: int | Unknown = 0
    if wanted.markets and is_accepted:
        unlisted = log if isinstance(log, Unknown) else count_unlisted(root, wanted.markets)
    numbers = deployment.numbers_here()
    return Observed(
        recorded=recorded,
        named_files=read_named_files(root, recorded, {}),
        has_edited_block_list=has_edited_block_list(root, recorded),
        log=log,
        default_limits=default_limits_of(root),
        keys=dict(_role_keys(root)),
        stopped_nodes=[number for number in numbers if not deployment.running(number)],
        programs=programs,
        of_vault=settlement_names(deployment),
        outdated=list(_outdated(root, recorded)),
        settings=dict(_settings(deployment, recorded, wanted.file)),
        has_accepted_markets=is_accepted,
        unlisted_markets=unlisted,
        has_work_for_maker=not isinstance(log, Unknown) and has_work_from_staff(root),
    )


def _role_keys(root: Path) -> Iterator[tuple[str, str]]:
    patterns = (
        key.file.format(n="*") for kind in PROGRAMS for key in kind.keys if key.kind == "role"
    )
    for file in (file for pattern in patterns for file in sorted(root.glob(pattern))):
        with suppress(DeploymentError):  # Its program reports a key that cannot be read.
            yield str(file.relative_to(root)), bytes(read_key(file).verify_key).hex()


def _settings(
    deployment: Deployment, recorded: ExchangeFile, file: ExchangeFile
) -> Iterator[tuple[str, SettingsFile]]:
    root = deployment.root
    if wants(file, WEB):
        planned = planned_web_values(deployment, recorded, file)
        yield WEB_FILE, SettingsFile(read_values(root / WEB_FILE), planned)
    if wants(file, WEBHOOKS):
        planned = planned_webhook_values(deployment, file)
        yield SETTINGS, SettingsFile(read_values(root / SETTINGS), planned)


def _outdated(root: Path, recorded: ExchangeFile) -> Iterator[str]:
    """Yield the processes whose lock file, which they write at their start, is the older one."""
    copies = names_of_copies(recorded)
    copies.pop(BLOCK_LIST, "")  # Web processes follow that list while they run.
    of_web = [root / WEB_FILE, *(root / FILES / name for name in copies.values())]
    for kind, files in ((WEB, of_web), (WEBHOOKS, [root / SETTINGS])):
        written = [file.stat().st_mtime_ns for file in files if file.exists()]
        for name, process in found(root, [kind.pattern]).items():
            started = lock_file(root, name).stat().st_mtime_ns
            # No restart would help against a date in the future.
            if process and any(started < at <= time.time_ns() for at in written):
                yield name

"""The arguments of `quorumbook backup`: where backups are, which database, and which time."""

import os
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any, Final, NamedTuple

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.timestamps import Timestamp
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.parsing.written_durations import written_duration

if TYPE_CHECKING:
    from quorumbook.cluster.services.backups.backup_key import BackupKey
    from quorumbook.cluster.services.backups.store import Store


store_argument: Final = click.argument("store", envvar="QUORUMBOOK_BACKUPS")
scratch_option: Final = click.option(
    "--scratch",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    help="Where downloads go meanwhile. By default TMPDIR.",
)
web_config_option: Final = click.option(
    "--web-config",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="A web.toml, which names the database. By default QUORUMBOOK_HISTORY, or that of --data.",
)


def database_options[Decorated: Callable[..., Any]](command: Decorated) -> Decorated:
    """Add the options that say which database is backed up."""
    none = click.option("--no-database", is_flag=True, help="Back up only the node.")
    return web_config_option(none(command))


def database_address(data: Path, web_config: Path | None) -> str:
    """Return the address of the exchange's database, which may not exist. Raises ConfigError."""
    from quorumbook.client.history.location import history_address
    from quorumbook.cluster.services.web.settings.web_settings import load_settings

    return history_address(data) if web_config is None else load_settings(web_config).database


def database_to_back_up(data: Path, web_config: Path | None, *, no_database: bool) -> str | None:
    """Return its address; None with --no-database, or if none is named and `data` has none."""
    if no_database and web_config is not None:
        raise click.UsageError("--no-database contradicts --web-config")
    address = None if no_database else database_address(data, web_config)
    if address is None or "://" in address or Path(address).exists():
        return address
    return None if Path(address).is_relative_to(data) and web_config is None else address


class KeyChoice(NamedTuple):
    """The options that say by which key backups are read."""

    file: Path | None
    unverified: bool
    data: Path
    secrets: Path | None = None
    public: str = ""
    """The public key that has verified the restore of `data`, for a machine without a key."""

    def key(self) -> BackupKey | None:
        """Return the first key that is there. Raises DeploymentError, OSError."""
        from quorumbook.cluster.services.backups.backup_key import (
            VARIABLE,
            BackupKey,
            key_in,
            parse_key,
            read_key,
        )

        if self.file is not None:
            return read_key(self.file)
        if self.secrets is not None and (key := key_in(self.secrets)):
            return key
        if VARIABLE in os.environ:
            return parse_key(os.environ[VARIABLE], VARIABLE)
        if self.secrets is not None:
            return None  # --data may have the new key that `create` gives an older exchange.
        key = key_in(self.data)
        return BackupKey(bytes.fromhex(self.public)) if key is None and self.public else key

    def open(self, address: str, *, restores: bool = False) -> tuple[Store, bool]:
        """Return the backups in a folder or in S3, and whether the reader's key verifies them."""
        from quorumbook.cluster.services.backups.store import open_files
        from quorumbook.cluster.services.backups.trust import open_for_reading

        files = open_files(address)
        return open_for_reading(
            files, self.key(), warn, unverified=self.unverified, restores=restores
        )


def key_options[Decorated: Callable[..., Any]](command: Decorated) -> Decorated:
    """Add `key` and `unverified` for a KeyChoice, and `data`."""
    key = click.option(
        "--backup-key",
        "key",
        type=click.Path(exists=True, dir_okay=False, path_type=Path),
        help="The backup key's file. By default QUORUMBOOK_BACKUP_KEY, or backup.key of --data.",
    )
    unverified = click.option(
        "--unverified", is_flag=True, help="Accept backups that your key has not signed."
    )
    return key(unverified(data_option(command)))


def open_store(address: str, key: BackupKey | None = None) -> Store:
    """Return the store in a folder or at s3://BUCKET/PREFIX, to write there."""
    from quorumbook.cluster.services.backups import store

    return store.open_store(address, key)


def key_to_sign(data: Path) -> BackupKey | None:
    """Return the key of a cluster's folder, and warn if it has none. Raises DeploymentError."""
    from quorumbook.cluster.services.backups.backup_key import FILE, key_in

    key = key_in(data)
    if key is None:
        warn(
            f"there is no {data / FILE}, so backups are not signed, and whoever can change them "
            "decides what a restore executes: see `quorumbook backup key --help`"
        )
    elif not key.secret:
        raise DeploymentError(f"{data / FILE} only reads: copy the whole key there")
    return key


@contextmanager
def backup_failures_explained() -> Iterator[None]:
    """End with code 1 and one sentence if a store, a node's files or a database cannot be used."""
    from quorumbook.client import ClientError
    from quorumbook.node.audit.verify import UNREADABLE, UNREPLAYABLE

    with failures_explained(ClientError, *UNREADABLE, *UNREPLAYABLE):
        yield


@contextmanager
def scratch_folder(below: Path | None) -> Iterator[Path]:
    """Yield an empty folder, which is deleted afterwards, also after SIGTERM."""
    from quorumbook.cluster.runtime.local.signals import end_on_sigterm

    end_on_sigterm()
    with TemporaryDirectory(prefix="quorumbook-backup-", dir=below) as name:
        yield Path(name)


def warn(text: str) -> None:
    """Print a warning."""
    print_lines(f"warning: {text}", err=True)


class PastTime(Timestamp):
    """A time with its zone, written in any usual way, or a span such as `10 minutes ago`."""

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return `value` in ns since 1970."""
        text = str(value).strip()
        if not text.lower().endswith("ago"):
            return super().convert(value, param, ctx)
        try:
            return time.time_ns() - written_duration(text[:-3])
        except ValueError as error:
            self.fail(str(error), param, ctx)


class Period(click.ParamType[float]):
    """A duration above zero, such as 30s, 1h 30m or 2 days, in seconds."""

    name = "duration"

    def convert(
        self, value: object, param: click.Parameter | None, ctx: click.Context | None
    ) -> float:
        """Return `value` in seconds."""
        try:
            return written_duration(str(value)) / 1e9 or self.fail("it must not be 0", param, ctx)
        except ValueError as error:
            self.fail(str(error), param, ctx)

"""Brings the programs beside a cluster's nodes and settlers to what its file says."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from importlib import import_module
from pathlib import Path
from typing import Any, Self

from msgspec import structs

from quorumbook.cluster.operations.deploy.backups import change_store
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.history import choose_database, require_database
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.limit_changes import follow_edits, with_limits_of_log
from quorumbook.cluster.operations.deploy.maker import require_possible_house
from quorumbook.cluster.operations.deploy.markets import run_markets
from quorumbook.cluster.operations.deploy.plan import processes_of_folder
from quorumbook.cluster.operations.deploy.play import prepare_play, terms_lines
from quorumbook.cluster.operations.deploy.programs import (
    MAKER,
    MARKETS_FOLDERS,
    RECORDER,
    WEB,
)
from quorumbook.cluster.operations.deploy.saved_file import (
    OPTIONAL,
    UNFINISHED,
    keep_named_files,
    new_file,
    read_saved,
    save,
    vault_terms,
    wants,
    with_program,
)
from quorumbook.cluster.operations.deploy.settlement import settlement_names
from quorumbook.cluster.operations.deploy.starter import NotStartedError, await_programs
from quorumbook.cluster.operations.deploy.web import (
    WEB_FILE,
    planned_web_values,
    remember_generated,
)
from quorumbook.cluster.operations.deploy.webhooks import secret_addresses
from quorumbook.cluster.operations.public_file.exchange_file import FILE, ExchangeFile
from quorumbook.cluster.operations.public_file.named_files import paths_in, read_named_files
from quorumbook.cluster.runtime.local.deployment import Deployment, holds_cluster
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.side_processes import found, lock_file, stop_side_processes
from quorumbook.cluster.runtime.output.console import CURRENCY_FILE, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import protect_cluster
from quorumbook.cluster.services.backups.restore_point import read_point
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.programs import RECORD, remembered_file
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.cluster.services.web.settings.web_settings import settings_of
from quorumbook.config import ConfigError


@dataclass(slots=True)
class Beside:
    """Runs them, and waits for all of them."""

    description: Description
    before: ExchangeFile
    file: ExchangeFile
    named_files: dict[str, bytes]
    markets: MarketsFile | None
    """A markets file that is named now, and must be accepted."""
    play: str | None
    """`start` sets it to the name that the exchange's play money has."""
    adopts_limits: bool
    """Whether `backup restore` has made the folder, so that only its log knows the limits."""
    failures: list[str] = field(default_factory=list)
    """Why programs do not run. The nodes serve without them."""
    _started: list[str] = field(default_factory=list)

    @classmethod
    def of(cls, description: Description, root: Path) -> Self:
        """Read the files that a description names, so that a bad one starts nothing."""
        is_half_restored = (root / UNFINISHED).exists() and not (root / FILE).exists()
        if is_half_restored and not description.is_restored:
            raise DeploymentError(f"{root} is half restored: repeat `quorumbook restore`")
        is_new = not holds_cluster(root)
        before = new_file(description.plan) if is_new else read_saved(root)
        paths, copies = paths_in(before), read_named_files(root, before, {})
        kept = {paths[setting]: content for setting, content in copies.items()}
        description, file, named_files = description.resolved(before, kept, is_new=is_new)
        path = root / file.markets
        is_named = bool(description.markets or (description.file and not description.is_restored))
        is_named |= path != remembered_file(root)
        markets = read_markets_file(path) if file.markets and is_named else None
        if before.hosts.recorder and (wants(file, RECORDER) or (markets and cash_needed(markets))):
            file = with_program(file, RECORDER)  # A program that needs it has added this entry.
        if description.file and not description.is_restored:
            require_possible_house(description.file, file, markets)
            secret_addresses(root, file)
        if is_new or description.is_restored:  # Its log has the file's limits, or later ones.
            before = structs.replace(before, limits=file.limits)
        has_file = bool(description.file) or (root / FILE).exists()
        adopts = not has_file and read_point(root) is not None
        return cls(description, before, file, named_files, markets, description.play, adopts)

    def check_settings(self, deployment: Deployment) -> None:
        """Raise DeploymentError if the web processes could not start with a new file."""
        # A vault that is yet to be made adds settings which others may need.
        is_complete = bool(bound_vault(deployment.root)) or not self.file.has_vault
        if self.description.file and is_complete and wants(self.file, WEB):
            values = planned_web_values(deployment, self.before, self.file)
            try:
                settings_of(values, deployment.root / WEB_FILE)
            except ConfigError as error:
                raise DeploymentError(
                    f"the site could not start with {self.description.file}: {error}"
                ) from error

    def check(self, deployment: Deployment) -> None:
        """Raise DeploymentError for a database that is asked for and cannot be used."""
        self.check_settings(deployment)
        is_first = wants(self.file, RECORDER) and not wants(self.before, RECORDER)
        if self.description.history or is_first:
            require_database(deployment, self.description.history or "")

    def start(self, deployment: Deployment) -> None:
        """Save the file, and start these programs. Somebody must lead."""
        root = deployment.root
        if self.description.history:
            choose_database(root, self.description.history)
        if self.play is not None:
            self.play = prepare_play(root, self.play)
        elif wants(self.file, WEB):
            with self._noting(DeploymentError):  # The nodes serve without the granter.
                self.play = prepare_play(root, None) or None
        if self.play:  # Also after a restore, which brings back only the log.
            replace(root / CURRENCY_FILE, self.play.encode())
        if self.adopts_limits:
            self.file = with_limits_of_log(root, self.file)
        else:
            follow_edits(root, self.before, self.file)
        self._end_others(deployment)
        planned = processes_of_folder(self._save(deployment))
        for kind in dict.fromkeys(process.kind for process in planned):
            module, name = kind.starter.split(".")
            with self._noting(DeploymentError):
                getattr(import_module(f"{__package__}.{module}"), name)(deployment)
                self._started.append(kind.folder.format(n=1))

    def _end_others(self, deployment: Deployment) -> None:
        """Stop the programs that have no entry any more, and those that must read a new one."""
        root, file = deployment.root, self.file
        planned = {process.folder for process in processes_of_folder(file)}
        ended = [
            name for name in found(root, [one.pattern for one in OPTIONAL]) if name not in planned
        ]
        if not file.markets:
            ended += MARKETS_FOLDERS
            (root / RECORD).unlink(missing_ok=True)
        for name in found(root, ended):
            stop_side_processes(root, [name])
            lock_file(root, name).unlink()  # Otherwise `status` would report it as stopped.
        if file.parlays != self.before.parlays:
            stop_side_processes(root, found(root, [MAKER.pattern]))
        if file.backups != self.before.backups:
            change_store(root, file.backups)

    def _save(self, deployment: Deployment) -> ExchangeFile:
        root, vault = deployment.root, bound_vault(deployment.root)
        # A markets file is named once it is accepted.
        facts: dict[str, Any] = {"markets": str(remembered_file(root) or "")}
        if self.play:
            facts |= {"kind": Kind.PLAY.value, "currency": self.play}
        if vault:
            delay = self.file.vault.withdrawal_delay
            facts["vault"] = structs.replace(vault_terms(vault), withdrawal_delay=delay)
        remember_generated(deployment, self.before)
        if keep_named_files(root, self.file, self.named_files):
            stop_side_processes(root, found(root, [WEB.pattern]))
        save(root, saved := structs.replace(self.file, **facts))
        return saved

    def finish(self, deployment: Deployment) -> list[str]:
        """Start the programs of the markets file, and wait for all; return lines for the user."""
        lines = []
        with self._noting(NotStartedError):
            lines = run_markets(
                deployment, self.markets, only_accepted=not self.description.imports_edits
            )
        if self.description.protect:  # Last, so that one operator can set everything up.
            protect_cluster(deployment, signed_commands=self.description.signed_commands)
        with self._noting(NotStartedError):
            names = [*settlement_names(deployment), *self._started]
            for warning in await_programs(deployment.root, names):
                print_lines(warning, err=True)
        return lines + (terms_lines(deployment.root, self.play) if self.play else [])

    @contextmanager
    def _noting(self, kind: type[DeploymentError]) -> Iterator[None]:
        try:
            yield
        except kind as error:
            self.failures.append(str(error))

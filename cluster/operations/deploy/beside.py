"""Starts what a cluster wants beside its nodes and settlers, and waits for all of it."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from importlib import import_module
from typing import Self

from quorumbook.cluster.operations.deploy.backups import choose_store
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.history import (
    choose_database,
    has_history,
    require_database,
)
from quorumbook.cluster.operations.deploy.markets import run_markets
from quorumbook.cluster.operations.deploy.play import prepare_play, terms_lines
from quorumbook.cluster.operations.deploy.programs import (
    GRANTER,
    PROGRAMS,
    RECORDER,
    WEB,
    ProgramKind,
)
from quorumbook.cluster.operations.deploy.settlement import settlement_names
from quorumbook.cluster.operations.deploy.site import read_site_files
from quorumbook.cluster.operations.deploy.starter import NotStartedError, await_programs
from quorumbook.cluster.operations.deploy.wanted import FILE, read_wanted
from quorumbook.cluster.operations.deploy.web import choose_processes, choose_site, choose_url
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.console import CURRENCY_FILE, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import protect_cluster
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file


@dataclass(slots=True)
class Beside:
    """What a description asks for, in addition to what the cluster wants already."""

    description: Description
    asked: set[ProgramKind]
    markets: MarketsFile | None
    site: dict[str, bytes]
    """The files of a founder's site, by name."""
    play: str | None
    """`start` sets it to the name that the exchange's play money has."""
    failures: list[str] = field(default_factory=list)
    """Why programs do not run. The nodes serve without them."""
    _started: list[str] = field(default_factory=list)

    @classmethod
    def of(cls, description: Description) -> Self:
        """Read the files that a description names, so that a bad one starts nothing."""
        markets = read_markets_file(description.markets) if description.markets else None
        site = read_site_files(description.site) if description.site else {}
        return cls(description, description.programs, markets, site, description.play)

    def check(self, deployment: Deployment) -> None:
        """Raise DeploymentError for a database that is asked for and cannot be used."""
        root = deployment.root
        for name in sorted(set(read_wanted(root).programs) - {one.name for one in PROGRAMS}):
            print_lines(f"warning: {root / FILE} names an unknown program, {name!r}", err=True)
        if self.description.history or (RECORDER in self.asked and not has_history(root)):
            require_database(deployment, self.description.history or "")

    def start(self, deployment: Deployment) -> None:
        """Start the programs that have a starter of their own. Somebody must lead."""
        root = deployment.root
        if self.description.history:
            choose_database(root, self.description.history)
        if self.play is not None:
            self.play = prepare_play(root, self.play)
        elif WEB in self.asked or WEB in read_wanted(root):
            with self._noting(DeploymentError):  # The nodes serve without the granter.
                self.play = prepare_play(root, None) or None
        if self.play:  # Also after a restore, which brings back only the log.
            self.asked.add(GRANTER)
            replace(root / CURRENCY_FILE, self.play.encode())
        if self.description.url:
            choose_url(deployment, self.description.url)
        if self.description.web_processes:
            choose_processes(root, self.description.web_processes)
        if self.description.backups:
            choose_store(root, self.description.backups)
        if self.site:
            choose_site(deployment, self.site)
        wanted = read_wanted(root)
        for kind in PROGRAMS:
            if kind.starter and (kind in self.asked or kind in wanted):
                module, name = kind.starter.split(".")
                with self._noting(DeploymentError):
                    getattr(import_module(f"{__package__}.{module}"), name)(deployment)
                    self._started.append(kind.folder.format(n=1))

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

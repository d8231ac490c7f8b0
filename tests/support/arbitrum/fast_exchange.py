"""A `real` exchange with three providers and Arbitrum's block times, whose signers keep records."""

import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.settlement import METRICS_PORT
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.runtime.venue.clients import read
from tests.support.arbitrum.exchange import metric
from tests.support.arbitrum.site import Site, running_site
from tests.support.exchanges import Operators
from tests.support.settlement import signer_process


class FastExchange:
    """Three nodes with settlers, signers and backups."""

    def __init__(self, site: Site, ending: ExitStack, deposits: str) -> None:
        self.site, self.port = site, str(free_base_port())
        self.store, self.terminal = str(site.folder / "store"), Operators(site.terminal.data)
        self.signers = [site.folder / str(number) for number in (1, 2, 3)]
        self.terminal(
            *("up", "--kind", "real", "--detach", "--base-port", self.port, "--profile", "dev"),
            *("--chain", site.urls, "--vault", site.vault, "--backups", self.store),
            *("--deposits", deposits, *(f"--signer=file:{site.key(one)}" for one in (1, 2, 3))),
        )
        ending.callback(lambda: stop_all(self.terminal.deployment))
        for number, folder in enumerate(self.signers, 1):
            folder.mkdir()
            shutil.copy(site.key(number), folder / "key")
            ending.enter_context(signer_process.started(folder))
            file = self.terminal.data / f"settler-{number}/settler.toml"
            file.write_text(
                file.read_text().replace("file:signer.key", f"unix:{folder}/signer.sock")
            )
            stop_side_processes(self.terminal.data, [file.parent.name])
        self.terminal("up", "--detach")

    def state(self) -> Any:
        """Return the exchange's record of its vault."""
        return read(self.terminal.data, lambda client: client.vault.state())

    def is_paused(self) -> bool:
        """Return whether there is any pause."""
        return bool(read(self.terminal.data, lambda client: client.queries.pauses()))

    def settlers_metric(self, pattern: str) -> float:
        """Return the sum of a metric over all settlers."""
        members = self.terminal.deployment.members
        return sum(metric(one.client_port + METRICS_PORT, pattern) for one in members)

    def hold_finality(self, block: int | None) -> None:
        """Let no block after this one become final; with None, let all."""
        for one in self.site.providers:
            one.final_block = block


@contextmanager
def running_fast_exchange(folder: Path, deposits: str = "fast") -> Iterator[FastExchange]:
    """Run the chain, its providers and the exchange."""
    with running_site(folder, block_ms=250) as site, ExitStack() as ending:
        yield FastExchange(site, ending, deposits)

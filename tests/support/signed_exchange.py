"""An exchange of real processes that requires signatures, with a vault and two traders."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import (
    Plan,
    create_deployment,
    holds_cluster,
    read_key,
)
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.status import Confirmation, fetch_status
from quorumbook.cluster.runtime.venue.clients import read
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

VOTED = 3


class SignedExchange(Terminal):
    """The command line, and what tests of confirmations repeat."""

    def vote(self, *words: str) -> Any:
        """Run a command as two operators."""
        self("--as", "operator", *words, code=VOTED)
        return self("--as", "operator-2", *words)

    def vault(self) -> VaultRecord:
        state = read(self.data, lambda client: client.vault.state(linearizable=True))
        assert state is not None
        return state

    def trade(self) -> int:
        """Make a fill; return the number of the batch that has it, once that is sealed."""
        before = self.vault().sequence
        order = ("--market", "1", "--price", "0.5", "--shares", "1")
        self("order", "place", "alice", "--buy", "yes", *order)
        self("order", "place", "bob", "--buy", "no", *order)
        wait_until(lambda: self.vault().sequence > before)
        return self.vault().sequence

    def await_posted(self, sequence: int) -> None:
        wait_until(lambda: self.vault().posted >= sequence)

    def confirmation(self, number: int) -> Confirmation:
        status = fetch_status(self.deployment, self.deployment.member(number))
        return Confirmation() if status is None else status.confirmation

    def leader(self) -> int:
        return int(self("status")["leader"])

    def replica_key(self, number: int) -> str:
        """Return the number of a settler's key."""
        public = bytes(read_key(self.data / f"settler-{number}" / "settler.key").verify_key)
        keys = read(self.data, lambda client: client.queries.keys())
        return str(next(one.number for one in keys if one.public_key == public))

    def logged(self, number: int, event: str) -> bool:
        return f'"{event}"' in (self.data / f"node-{number}" / "log" / "node.jsonl").read_text()


@contextmanager
def signed_exchange(data: Path, nodes: int, *options: str) -> Iterator[SignedExchange]:
    """Run one whose nodes keep little log before a snapshot."""
    qb = SignedExchange(data)
    deployment = create_deployment(data, Plan(nodes, free_base_port(), "dev"))
    for member in deployment.members:
        file = deployment.config_file(member.number)
        file.write_text(file.read_text() + "\n[storage]\njournal_margin_bytes = 4096\n")
    try:
        qb("up", "--protect", "--detach", *options)
        qb.vote("config", "limit", "batch_seconds", "1")
        for name in ("alice", "bob"):
            qb("account", "create", name, "--deposit", "100")
        qb("event", "create", "sky", "--independent")
        qb("market", "create", "1", "rain", "--open")
        qb.vote("require-signatures")
        yield qb
    finally:
        if holds_cluster(data):
            stop_all(qb.deployment)

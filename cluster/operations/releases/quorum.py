"""How many operators must sign a release, a restore or new settings, and whose keys are revoked.

Operators vote on both in the log. Each machine stores a copy beside its public file, so that it can
check signatures while the exchange is down.
"""

from collections import Counter
from collections.abc import Sequence
from contextlib import nullcontext
from pathlib import Path
from typing import Annotated, Final

import msgspec

from quorumbook.client import Client
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.public_file.exchange_file import FILE as PUBLIC_FILE
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.own_key import chosen_key
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.cluster.runtime.venue.each_node import ask_each_node
from quorumbook.config.durable_files import write_whole
from quorumbook.node.domain.terms import Role

FILE: Final = "quorum.json"
LEAST: Final = 2
Size = Annotated[int, msgspec.Meta(ge=LEAST, le=1_000)]


class Quorum(msgspec.Struct, frozen=True):
    """The default is the quorum with which every exchange is launched."""

    size: Size = LEAST
    revoked: frozenset[Annotated[str, msgspec.Meta(pattern=r"\A[0-9a-f]{64}\Z")]] = frozenset()
    """Public keys of former operators."""

    def needed(self, file: ExchangeFile) -> int:
        """Return how many must sign. `file` is the reader's own: play money has one operator."""
        return 1 if file.kind == Kind.PLAY else self.size

    def covers(self, other: Quorum) -> bool:
        """Return whether it is at least as strict as another one."""
        return self.size >= other.size and self.revoked >= other.revoked

    def combined(self, other: Quorum) -> Quorum:
        """Return the least strict one that covers both."""
        return Quorum(max(self.size, other.size), self.revoked | other.revoked)


def parse_quorum(content: bytes, origin: object) -> Quorum:
    """Return the quorum in a file's content. Raises DeploymentError."""
    try:
        return msgspec.json.decode(content, type=Quorum)
    except msgspec.DecodeError as error:
        raise DeploymentError(f"{origin} is damaged ({error}): copy another machine's") from None


def stored_quorum(folder: Path) -> Quorum:
    """Return the copy in a folder. Raises DeploymentError."""
    file = folder / FILE
    return parse_quorum(file.read_bytes(), file) if file.exists() else Quorum()


def store_quorum(folder: Path, quorum: Quorum) -> None:
    """Replace the copy. It gets the owner of the public file, also if root writes it."""
    if quorum != stored_quorum(folder):
        facts = (folder / PUBLIC_FILE).lstat()
        content = msgspec.json.encode(quorum, order="deterministic")
        write_whole(folder / FILE, content, 0o644, owner=(facts.st_uid, facts.st_gid))


def servers_key(data: Path) -> str:
    """Return the file of a key with which a server can ask the nodes; "" if it has none."""
    names = ("keys/stopper.key", "keys/history.key", "web-*/broker.key")
    return next((str(file) for name in names for file in data.glob(name)), "")


def refresh_quorum(folder: Path, data: Path, key: str) -> Quorum:
    """Ask the nodes, and store the result. Raises DeploymentError if too few answer."""
    with nullcontext() if key == OPERATOR else chosen_key(key):
        answers, nodes = ask_each_node(data, OPERATOR, _ask), len(open_deployment(data).voters)
    quorum = agreed_quorum(stored_quorum(folder), answers, nodes)
    store_quorum(folder, quorum)
    return quorum


def agreed_quorum(stored: Quorum, answers: Sequence[Quorum], nodes: int) -> Quorum:
    """Combine the nodes' answers, so that one lying node can neither weaken nor block a check.

    A larger quorum or a revocation needs two nodes. A smaller quorum needs a majority of them.
    """
    sizes = Counter(one.size for one in answers)
    believed = [
        size for size, count in sizes.items() if count > (1 if size >= stored.size else nodes // 2)
    ]
    keys = Counter(key for one in answers for key in one.revoked)
    revoked = stored.revoked | {key for key, count in keys.items() if count > 1}
    return Quorum(max(believed, default=stored.size), revoked)


async def _ask(client: Client) -> Quorum:
    protection = await client.queries.protection(linearizable=False)
    keys = await client.queries.keys(linearizable=False)
    revoked = (one.public_key.hex() for one in keys if one.revoked and one.role == Role.OPERATOR)
    return Quorum(max(LEAST, protection.operators), frozenset(revoked))

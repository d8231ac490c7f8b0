"""Runs work with a client of the cluster, using a key from the cluster's folder."""

import asyncio
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final, NamedTuple

from nacl.signing import SigningKey

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.errors import (
    LoginRefusedError,
    NotConnectedError,
    OutcomeUnknownError,
    QueryRefusedError,
    SessionOverError,
)
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.runtime.local.deployment import open_deployment, read_key
from quorumbook.cluster.runtime.local.own_key import own_key_file, substitute_advice
from quorumbook.cluster.runtime.local.staff_folder import authorities_of, read_access
from quorumbook.cluster.runtime.output.error_hints import advised
from quorumbook.cluster.runtime.output.failure import DeploymentError, VotesMissingError, reason_of
from quorumbook.cluster.runtime.venue.votes import id_text, waiting_commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Role
from quorumbook.node.protocol.refusals import Refusal

OPERATOR: Final = "operator"
_UNSERVED: Final = (
    LoginRefusedError,
    NotConnectedError,
    OutcomeUnknownError,
    QueryRefusedError,
    SessionOverError,
)


class Route(NamedTuple):
    """How to reach a cluster without its folder."""

    nodes: list[Address]
    authorities: Path | None
    reading_key: Path | None
    """For queries, in place of the machine's own key."""


_routes: list[Route | None] = [None]
_unconfirmed_at_ns: dict[Path, int] = {}
"""By folder, when one node was last believed. A command may read with one client, and sign with
the next."""
_last_entered: dict[Path, Address | None] = {}
"""By folder, where the last client ended up. So a command looks for the leader only once."""


@contextmanager
def routed(route: Route | None) -> Iterator[None]:
    """Reach the cluster in this way during a block; with None, as its folder says."""
    _routes.append(route)
    try:
        yield
    finally:
        _routes.pop()


def find_access(
    data: Path, key: str = OPERATOR, *, sends: bool
) -> tuple[list[Address], SigningKey, Path | None]:
    """Return the nodes, the key of that name, and the authorities. Raises DeploymentError."""
    route = _routes[-1] or _route_of_staff(data)
    is_local = False
    if route is None:
        deployment = open_deployment(data)
        nodes = [Address(*member.client) for member in deployment.members]
        route = Route(nodes, deployment.client_authorities(), None)
        is_local = not deployment.is_spread or (data / "operator.key").exists()
    if key == OPERATOR:
        file = (not sends and route.reading_key) or own_key_file(data, sends=sends)
    elif not (file := data / "keys" / f"{key}.key").exists():
        raise DeploymentError(
            f"there is no key {key!r}; `quorumbook account create {key}` makes one"
            if is_local
            else f"there is no key {key!r} in {data}: give the account's number, or run this "
            "command on the machine that has the key"
        )
    return route.nodes, read_key(file), route.authorities


def cluster_id_of(data: Path) -> bytes:
    """Return the ID of the cluster that a folder is for. Raises DeploymentError."""
    return bytes.fromhex((read_access(data) or open_deployment(data)).cluster_id)


def _route_of_staff(data: Path) -> Route | None:
    if (access := read_access(data)) is None:
        return None
    return Route([Address(*node) for node in access.nodes], authorities_of(data), None)


def trade[T](data: Path, work: Callable[[Client], Awaitable[T]], key: str = OPERATOR) -> T:
    """Run `work` in an open session of `key`. Raises DeploymentError with the reason."""
    return _run(data, key, work, opened=True)


def read[T](data: Path, work: Callable[[Client], Awaitable[T]], key: str = OPERATOR) -> T:
    """Run `work`, which only sends queries, without opening a session."""
    return _run(data, key, work, opened=False)


def _run[T](data: Path, key: str, work: Callable[[Client], Awaitable[T]], *, opened: bool) -> T:
    async def run() -> T:
        nodes, signing, authorities = find_access(data, key, sends=opened)
        known = KnownNodes.of(nodes)
        known.remember_switch_in(data)
        known.unconfirmed_at_ns = _unconfirmed_at_ns.get(data, 0)
        known.resumes, known.last_entered = True, _last_entered.get(data)
        client = Client(known, signing, tls=authorities, two_nodes=True)
        try:
            if opened:
                await client.open()
            return await work(client)
        except RejectedError as error:
            if error.code is Code.VOTES_MISSING:
                sentence = await _next_step(client, error)
                raise VotesMissingError(sentence, [id_text(error.result)]) from error
            raise
        finally:
            _unconfirmed_at_ns[data] = known.unconfirmed_at_ns
            _last_entered[data] = known.last_entered
            await client.close()

    advice = substitute_advice(data) if key == OPERATOR else ""
    try:
        return asyncio.run(run())
    except RejectedError as error:
        if error.code is Code.NOT_PERMITTED and advice:
            raise DeploymentError(f"{error}; {advice}") from error
        raise DeploymentError(advised(error)) from error
    except _UNSERVED as error:
        if (
            isinstance(error, QueryRefusedError)
            and error.reason is Refusal.NOT_PERMITTED
            and advice
        ):
            raise DeploymentError(f"{error}; {advice}") from error
        from quorumbook.cluster.runtime.local.status import why_unserved  # urllib3 loads slowly.

        reasons = [] if _routes[-1] or read_access(data) else why_unserved(open_deployment(data))
        raise DeploymentError("; ".join([str(error), *reasons])) from error
    except ClientError as error:
        raise DeploymentError(reason_of(error)) from error


async def _next_step(client: Client, error: RejectedError) -> str:
    """Return what an operator has voted for, and what the next one types."""
    name, what, who = id_text(error.result), "", "Another operator"
    if client.session.role == Role.STAFF:
        return f"Your vote is counted. A second person must type: quorumbook confirm {name}"
    with suppress(ClientError):  # The vote is counted, whether or not this query is answered.
        for one in await waiting_commands(client):
            if one.id == name:
                what = f" for {one.text}"
                who = who if one.missing == 1 else f"{one.missing} more operators"
    return (
        f"Your vote{what} is counted, but not executed yet. {who} must type this within an "
        f"hour: quorumbook votes join {name}"
    )

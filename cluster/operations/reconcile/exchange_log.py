"""Reads the part of the log's state that the public file describes, and compares the two."""

import asyncio
import time
from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.client import Client
from quorumbook.cluster.operations.monitoring.trading_checks import restrictions_of
from quorumbook.cluster.operations.reconcile.limits import (
    LATE_LIMIT,
    OPEN_PARLAYS,
    Limits,
)
from quorumbook.cluster.operations.reconcile.steps import (
    Report,
    Restricted,
    Unknown,
    unobserved,
)
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import PauseScope, Scope

_POLLS: Final = 5
_POLL_SECONDS: Final = 0.3


class LogState(NamedTuple):
    """What the nodes have agreed on."""

    limits: Limits
    """It lacks `open_parlays` if another account has the house, and `late_limit` if unknown."""
    revoked: frozenset[str] = frozenset()
    """The public keys of revoked roles."""
    restrictions: tuple[str, ...] = ()
    """Sentences about its pauses and kill switches."""
    has_other_maker: bool = False
    """Whether the operators have named another wallet than that of the exchange's maker."""


def observe_log(data: Path, maker: bytes | None) -> LogState | Unknown:
    """Ask the nodes. `maker` is the address of the exchange's own maker, if it has one."""
    deployment = open_deployment(data)
    statuses = [status for status in poll_status(deployment).values() if status]
    if not statuses:  # A client would wait for them.
        return Unknown("no node answers")

    async def ask(client: Client) -> LogState:
        queries = client.queries
        status = await queries.status(linearizable=True)
        limits = {limit.name.lower(): status.limits[limit] for limit in Limit}
        house = await queries.house()
        if maker and house is None:
            limits[OPEN_PARLAYS] = 0
        elif house and maker and (owner := await queries.account_at(maker)):
            accounts = {record.account for record in await queries.subaccounts(owner.number)}
            if house.account in accounts:
                limits[OPEN_PARLAYS] = house.most_open
        late_limit = await asyncio.to_thread(_late_limit, deployment, status.log_index)
        if late_limit is not None:
            limits[LATE_LIMIT] = late_limit
        revoked = frozenset(key.public_key.hex() for key in await queries.keys() if key.revoked)
        restrictions = [f"{found.found}; {found.advice}" for found in restrictions_of(statuses)]
        pauses, stops = await queries.market_restrictions()
        narrow = sum(pause.scope != PauseScope.VENUE for pause in pauses)
        if narrow := narrow + sum(stop.scope != Scope.VENUE for stop in stops):
            text = f"pauses and kill switches of events or markets: {narrow:,}"
            restrictions.append(f"{text}; see `quorumbook risk show`")
        named = (await queries.maker()).address
        has_other_maker = bool(maker) and any(named) and named != maker
        return LogState(limits, revoked, tuple(restrictions), has_other_maker)

    try:
        return read(data, ask)
    except DeploymentError as error:
        return Unknown(str(error))


def _late_limit(deployment: Deployment, index: int) -> int | None:
    """Return the late limit that two nodes show once they have this entry. No query confirms it."""
    for _ in range(_POLLS):
        statuses = [status for status in poll_status(deployment).values() if status]
        current = [status.venue.late_limit for status in statuses if status.applied_index >= index]
        for value, nodes in Counter(current).most_common(1):
            if nodes >= min(2, len(deployment.voters)):
                return value
        time.sleep(_POLL_SECONDS)
    return None


def log_reports(
    log: LogState | Unknown, recorded: Limits, keys: Mapping[str, str]
) -> Iterator[Report]:
    """Yield what `apply` leaves as it is, or cannot tell. `keys` has the exchange's, by name."""
    if isinstance(log, Unknown):
        yield unobserved("the limits, keys and pauses", log)
        return
    if LATE_LIMIT in recorded and LATE_LIMIT not in log.limits:
        yield unobserved(LATE_LIMIT, Unknown("no two nodes show the same"))
    if OPEN_PARLAYS in recorded and OPEN_PARLAYS not in log.limits:
        yield Report(["stays: the maker does not have the house: see `quorumbook risk house`."])
    if log.has_other_maker:
        yield Report(["stays: another wallet is named as the maker: see `quorumbook staff maker`."])
    for name in (name for name, key in keys.items() if key in log.revoked):
        yield Report([f"stays: the key {name} is revoked: see docs/on-call/stolen-keys.md."])
    for restriction in log.restrictions:
        yield Restricted([f"stays: {restriction}."])

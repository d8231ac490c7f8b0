"""A flow sent to a cluster.

Through one session in its own order, or through many that share the participants.
"""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Final

from nacl.signing import SigningKey

from quorumbook.client import ClientError
from quorumbook.cluster.demo.load.approved_accounts import open_approved_accounts
from quorumbook.cluster.demo.load.bulk_session import WINDOW, BulkSession
from quorumbook.cluster.demo.load.delivery import Latencies, latencies
from quorumbook.cluster.demo.load.flow import Flow, FlowRow
from quorumbook.cluster.demo.load.flow_accounts import FAMILY, OWNERS
from quorumbook.cluster.demo.load.flow_frames import FRAME_SIZE, encode, split
from quorumbook.cluster.demo.load.flow_rejections import Sent
from quorumbook.cluster.demo.load.flow_setup import (
    DEPOSIT_USDC,
    SESSIONS_PER_KEY,
    FlowSetup,
    grant_brokers,
    prepare_flow,
)
from quorumbook.cluster.runtime.local.deployment import Deployment, ensure_key
from quorumbook.cluster.runtime.local.status import why_unserved
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.roles import grant_role, protection_of
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.cluster.services.settlement.bound_vault import deposit as deposit_by_vault
from quorumbook.node.domain.terms import NET, Role
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

CONNECTIONS_MAX: Final = 64


@dataclass(frozen=True, slots=True)
class LoadOptions:
    """The load. `rate` is commands per second over all sessions; 0 means as fast as possible."""

    connections: int = 1
    rate: int = 0
    window: int = WINDOW


# No repr: asyncio formats the result of its main task when it ends, which would take seconds.
@dataclass(frozen=True, slots=True, repr=False)
class ReplayResult:
    """The result of a replay."""

    stage: FlowSetup
    commands: int
    seconds: float
    codes: Counter[str]
    sent: tuple[Sent, ...]
    """The commands and replies, by session."""
    latency: Latencies
    gap_ns: int
    reconnections: int
    replies: tuple[bytes, ...]
    """Every reply frame as received, by session."""

    @property
    def per_second(self) -> int:
        """Return acknowledged commands a second, rounded down."""
        return int(self.commands / self.seconds) if self.seconds else 0


@asynccontextmanager
async def operator_session(deployment: Deployment) -> AsyncIterator[BulkSession]:
    """Log in to the leader with the operator's key."""
    endpoints = [member.client for member in deployment.members]
    authorities = deployment.client_authorities()
    session = BulkSession(endpoints, deployment.operator_key(), authorities=authorities)
    try:
        await session.open()
    except ClientError as error:
        raise DeploymentError("; ".join([str(error), *why_unserved(deployment)])) from error
    try:
        yield session
    finally:
        await session.close()


async def replay_flow(
    deployment: Deployment,
    flow: Flow,
    pace: LoadOptions,
    on_begin: Callable[[list[BulkSession]], None] | None = None,
    on_event: Callable[[int], None] | None = None,
) -> ReplayResult:
    """Create the markets and accounts for `flow`, send all of it, and return the result.

    `on_begin` gets the sessions once, as soon as their deliveries have begun. Raises
    FlowSetupError or SessionLostError. `on_event` gets the new event before it has markets.
    """
    keys = broker_keys(deployment, pace.connections)
    stage = await _prepare(deployment, flow, keys, on_event)
    endpoints = [member.client for member in deployment.members]
    authorities = deployment.client_authorities()
    async with AsyncExitStack() as stack:
        sessions = []
        for number in range(pace.connections):
            key = keys[number // SESSIONS_PER_KEY]
            session = BulkSession(endpoints, key, pace.window, authorities)
            await session.open()
            stack.push_async_callback(session.close)
            sessions.append(session)
        return await _play(sessions, flow, stage, pace, on_begin)


async def _prepare(
    deployment: Deployment,
    flow: Flow,
    brokers: list[SigningKey],
    on_event: Callable[[int], None] | None,
) -> FlowSetup:
    root, vault = deployment.root, bound_vault(deployment.root)
    async with operator_session(deployment) as operator:
        is_development = vault is not None and bool(vault.usdc)
        if is_development and (await asyncio.to_thread(read, root, protection_of)).operators:
            accounts = await _approved_participants(deployment, brokers)
            return await prepare_flow(operator, flow, accounts=accounts, on_event=on_event)
        await grant_brokers(operator, brokers)
        return await prepare_flow(
            operator, flow, deposit=partial(_deposit, root) if vault else None, on_event=on_event
        )


async def _approved_participants(deployment: Deployment, brokers: list[SigningKey]) -> list[int]:
    for key in brokers:
        await asyncio.to_thread(grant_role, deployment.root, Role.BROKER, bytes(key.verify_key))
    owners = [SigningKey.generate() for _ in range(OWNERS)]
    amount = DEPOSIT_USDC * MICRO_USDC_PER_USDC
    return await open_approved_accounts(deployment, owners, [NET] * (FAMILY - 1), brokers, amount)


async def _deposit(root: Path, owners: Sequence[bytes], amount: int) -> None:
    await asyncio.to_thread(deposit_by_vault, root, owners, amount)


async def _play(
    sessions: list[BulkSession],
    flow: Flow,
    stage: FlowSetup,
    pace: LoadOptions,
    on_begin: Callable[[list[BulkSession]], None] | None,
) -> ReplayResult:
    parts: list[list[FlowRow]] = (
        [list(flow.rows)] if len(sessions) == 1 else split(flow.rows, len(sessions))
    )
    encoded = [
        encode(part, stage.accounts, stage.markets, session.next_sequence)
        for part, session in zip(parts, sessions, strict=True)
    ]
    sending = [
        asyncio.create_task(
            session.send(frames, range(0, len(frames) + 1, FRAME_SIZE), pace.rate // len(sessions))
        )
        for session, frames in zip(sessions, encoded, strict=True)
    ]
    if on_begin is not None:
        await asyncio.sleep(0)  # So that every delivery has begun.
        on_begin(sessions)
    deliveries = await asyncio.gather(*sending)
    began = min(delivery.started_ns for delivery in deliveries if delivery.count)
    ended = max(delivery.ended_ns for delivery in deliveries if delivery.count)
    sent = tuple(
        Sent(part, delivery.code_numbers(), delivery.log_indexes())
        for part, delivery in zip(parts, deliveries, strict=True)
    )
    codes: Counter[str] = Counter()
    for delivery in deliveries:
        codes.update(delivery.codes())
    return ReplayResult(
        stage,
        len(flow.rows),
        (ended - began) / 1e9,
        codes,
        sent,
        latencies(pair for delivery in deliveries for pair in delivery.durations),
        max(delivery.gap_ns for delivery in deliveries),
        sum(session.reconnections for session in sessions),
        tuple(delivery.replies for delivery in deliveries),
    )


def broker_keys(deployment: Deployment, connections: int) -> list[SigningKey]:
    """Return one broker's key for every few connections.

    New ones are created in the cluster's folder.
    """
    keys = []
    for number in range(-(-connections // SESSIONS_PER_KEY)):  # Up: the last key may serve fewer.
        file = deployment.key_file(f"replay-broker-{number}")
        keys.append(ensure_key(file))
    return keys

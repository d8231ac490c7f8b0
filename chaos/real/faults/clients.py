"""Clients that die or misbehave."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from random import Random

from quorumbook.chaos.real.catalogue import CLIENTS, kind
from quorumbook.chaos.real.clients.misbehaving_client import CROWD, CROWD_SIZE, SILENT, SLOW_READER
from quorumbook.chaos.real.cluster_nodes import NoEffectError
from quorumbook.chaos.real.context import Context, PromiseBrokenError
from quorumbook.config import NodeConfig


@kind("client-killed", CLIENTS, (0.1, 1.5))
async def client_killed(context: Context, random: Random) -> AsyncIterator[str]:
    """Kill a client with commands in flight; another one replaces it."""
    del random
    await context.trading.kill_victim()
    yield "the mortal client"
    context.trading.start_victim()


@kind("client-flood", CLIENTS, (1.0, 3.0))
async def client_flood(context: Context, random: Random) -> AsyncIterator[str]:
    """Let one client send as much as its window allows while the others trade."""
    del random
    before = context.trading.progress().acknowledged
    context.trading.flood(on=True)
    try:
        yield "broker 0"
    finally:
        context.trading.flood(on=False)
    if context.trading.progress().acknowledged == before:
        raise NoEffectError("no node took any command")


@asynccontextmanager
async def _with_bad_client(context: Context, random: Random, behaviour: str) -> AsyncIterator[str]:
    number = random.choice(sorted(context.cluster.numbers))
    ticket = await context.trading.start_bad_client(behaviour, number)
    try:
        yield f"at node {number}"
    finally:
        context.trading.end_bad_client(ticket)


@kind("half-open-logins", CLIENTS, (0.5, 4.0))
async def half_open_logins(context: Context, random: Random) -> AsyncIterator[str]:
    """Keep 150 connections to a node open that never log in."""
    async with _with_bad_client(context, random, SILENT) as what:
        yield what


@kind("slow-reader", CLIENTS, (1.0, 5.0))
async def slow_reader(context: Context, random: Random) -> AsyncIterator[str]:
    """Let clients subscribe to everything and send many queries, and read nothing."""
    async with _with_bad_client(context, random, SLOW_READER) as what:
        yield what


@kind("crowd", CLIENTS, (3.0, 6.0))
async def crowd(context: Context, random: Random) -> AsyncIterator[str]:
    """Keep 900 connections to the leader open while another client floods it."""
    del random
    leader = await context.cluster.leader()
    process = leader.pid
    leader.reset_peak()  # Otherwise an earlier crowd hides this one.
    before = leader.peak_bytes()
    ticket = await context.trading.start_bad_client(CROWD, leader.number, CROWD_SIZE)
    context.trading.flood(on=True)
    try:
        yield f"node {leader.number}: {CROWD_SIZE} connections"
    finally:
        context.trading.flood(on=False)
        context.trading.end_bad_client(ticket)
    taken = leader.peak_bytes() - before
    allowed = _allowed_bytes(leader.deployment.config(leader.number))
    if leader.pid == process and taken > allowed:  # Another fault may have restarted it.
        raise PromiseBrokenError(
            "memory is bounded",
            f"node {leader.number} took {taken >> 20} MiB more, its settings allow {allowed >> 20}",
        )


def _allowed_bytes(config: NodeConfig) -> int:
    """Return the memory that a node's settings allow for many clients."""
    gateway = config.gateway
    return (
        gateway.pending_bytes_total
        + gateway.output_bytes
        + config.storage.event_journal_bytes_max
        + CROWD_SIZE * (64 << 10)
    )

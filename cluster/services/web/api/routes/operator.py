"""Operations for the operator's page. They only read: the exchange is operated by commands."""

import asyncio
from contextlib import suppress
from typing import Annotated, Final, Literal, get_args

import msgspec

from quorumbook.client import Client, ClientError
from quorumbook.client.pipelining import each
from quorumbook.client.record_types.vault_records import BatchRecord, VaultRecord
from quorumbook.cluster.runtime.service.firing_alerts import firing_alerts
from quorumbook.cluster.runtime.venue.stages import Stage
from quorumbook.cluster.services.web.api.health import checks_of
from quorumbook.cluster.services.web.api.routes.operator_findings import (
    EXCHANGE_SILENT,
    AlertView,
    batch_findings,
    settler_findings,
    web_findings,
)
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.exchange.node_metrics import (
    Measured,
    measure_nodes,
    milliseconds,
)
from quorumbook.cluster.services.web.exchange.venue.program_addresses import nodes_and_settlers
from quorumbook.cluster.services.web.views.choices import one_of
from quorumbook.config import Endpoint, clocks
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import MarketState, PauseLevel, PauseScope, Scope

operations: Final = Operations("Operator")
ANSWER_SECONDS: Final = 3.0
"""For the exchange, which may be down: that is when somebody looks."""
_Subject = Literal["exchange", "event", "market", "account", "key"]
_PAUSES: Final[dict[int, _Subject]] = {
    PauseScope.VENUE: "exchange",
    PauseScope.EVENT: "event",
    PauseScope.MARKET: "market",
    PauseScope.ACCOUNT: "account",
}
_STOPS: Final[dict[int, _Subject]] = {
    Scope.VENUE: "exchange",
    Scope.MARKET: "market",
    Scope.ACCOUNT: "account",
    Scope.KEY: "key",
}


class NodeView(msgspec.Struct, frozen=True):
    """A node; all but its address is null while it does not answer."""

    address: str
    node: int | None = None
    role: str | None = None
    behind: int | None = None
    """Entries of the log that the leader has and this node has not executed."""
    sync_ms: float | None = None
    """Its disk, at p99 of the last second; null if nothing was written."""
    disk_free: int | None = None


class BatchView(msgspec.Struct, frozen=True):
    """A settlement batch that is not final on the chain."""

    number: int
    time: int
    signatures: int
    state: Literal["sealed", "posted", "safe"]


class PauseView(msgspec.Struct, frozen=True):
    """What does not trade as usual, and the command that ends it.

    `level` says what is left: `post_only`, `cancel_only`, `halted`, or `stopped` by a kill switch.
    The `name` of an account or a key is its number. Only a market has an `event_name`.
    """

    what: _Subject
    name: str
    level: Annotated[str, one_of(("post_only", "cancel_only", "halted", "stopped"))]
    command: str
    event_name: str


class Overview(msgspec.Struct, frozen=True):
    """The exchange during the last second.

    `alerts` is null unless the settings name a Prometheus. `challenge_seconds` is how long people
    can dispute a result: 0 if the operator decides alone, null if the exchange does not answer.
    `findings` are what this server sees by itself: alarms of settlers, and what it cannot see.
    """

    is_up: bool
    commands_per_second: int
    p50_ms: float | None
    p99_ms: float | None
    open_orders: int
    nodes: list[NodeView]
    batches: list[BatchView]
    pauses: list[PauseView]
    alerts: list[AlertView] | None
    challenge_seconds: int | None
    findings: list[AlertView]
    latency_seconds: int | None = None
    """What `p50_ms` and `p99_ms` cover: more at low rates. Null for the leader's whole run."""


class _Said(msgspec.Struct, frozen=True):
    """What the exchange itself says."""

    batches: list[BatchView] = []
    pauses: list[PauseView] = []
    challenge_seconds: int | None = None
    has_vault: bool = False


@operations.get("/v1/operator", Access.OPERATOR, for_play_money=True)
async def get_overview(call: Call) -> Overview:
    """Get how the exchange is. It takes a second, in which the nodes are measured."""
    services = call.services
    ends, settlers = await nodes_and_settlers(services.settings, services.exchange.client.queries)
    nodes, said, alerts = await asyncio.gather(
        measure_nodes(ends), _ask(services), _alerts(services.settings.prometheus)
    )
    leader = next((one for one in nodes if one and one.status.role == "leader"), None)
    newest = max((one.status.last_index for one in nodes if one), default=0)
    latency, seconds = services.latency.of(leader, clocks.monotonic()) if leader else ({}, None)
    return Overview(
        is_up=leader is not None and leader.status.ready,
        commands_per_second=leader.commands_per_second if leader else 0,
        p50_ms=milliseconds(0.5, latency),
        p99_ms=milliseconds(0.99, latency),
        open_orders=max((one.status.venue.open_orders for one in nodes if one), default=0),
        nodes=[_node(str(end), one, newest) for end, one in zip(ends, nodes, strict=True)],
        batches=said.batches,
        pauses=said.pauses,
        alerts=alerts,
        challenge_seconds=said.challenge_seconds,
        findings=await _findings(services, said, settlers),
        latency_seconds=seconds,
    )


async def _findings(services: Services, said: _Said, settlers: list[Endpoint]) -> list[AlertView]:
    is_silent = said.challenge_seconds is None
    has_settlers = said.has_vault or (is_silent and services.chain is not None)
    found = await settler_findings(settlers) if has_settlers else []
    waiting = [one for one in said.batches if one.state == "sealed"]
    if oldest := min(waiting, key=lambda one: one.number, default=None):
        found += batch_findings(oldest.number, (clocks.time() - oldest.time / 1_000) / 60)
    return [*found, *([EXCHANGE_SILENT] if is_silent else []), *web_findings(checks_of(services))]


def _node(address: str, one: Measured | None, newest: int) -> NodeView:
    if one is None:
        return NodeView(address)
    status = one.status
    behind = max(0, newest - status.applied_index)
    return NodeView(
        address,
        status.node,
        status.words,
        behind,
        milliseconds(0.99, one.syncs),
        one.disk_free,
    )


async def _ask(services: Services) -> _Said:
    """Return what the exchange says, nothing if it does not answer soon."""
    client = services.exchange.client
    with suppress(ClientError, TimeoutError):
        async with asyncio.timeout(ANSWER_SECONDS):
            await services.fresh()
            status, vault, pauses = await asyncio.gather(
                client.queries.status(), client.vault.state(), _pauses(services, client)
            )
            batches = await client.vault.batches() if vault else []
            return _Said(
                [_batch(one, vault) for one in batches if vault and one.sequence > vault.final],
                pauses,
                status.limits[Limit.CHALLENGE_SECONDS],
                has_vault=vault is not None,
            )
    return _Said()


def _batch(one: BatchRecord, vault: VaultRecord) -> BatchView:
    state: Literal["sealed", "posted", "safe"] = "sealed"
    if one.sequence <= vault.posted:
        state = "safe" if one.sequence <= vault.safe else "posted"
    return BatchView(one.sequence, one.stamp_ns // 1_000_000, one.signatures, state)


async def _pauses(services: Services, client: Client) -> list[PauseView]:
    """Return all pauses, kill switches and halted markets; those of accounts and keys last."""
    paused, stopped = await asyncio.gather(
        client.queries.pauses(0, linearizable=False),
        client.queries.kill_switches(0, linearizable=False),
    )
    markets = services.markets
    found = [
        _pause(services, _PAUSES[one.scope], one.subject, PauseLevel(one.level).name.lower())
        for one in paused
    ]
    found += [_pause(services, _STOPS[one.scope], one.subject, "stopped") for one in stopped]
    halted = [number for number in markets.markets if markets.state(number) == MarketState.HALTED]
    found += [  # A market with a signed or a proposed result must stay halted.
        _view(services, "market", number, "cancel_only", f"market open {number}")
        for number, standing in zip(halted, await each(markets.standing, halted), strict=True)
        if standing.stage is Stage.PAUSED
    ]
    return sorted(found, key=lambda one: get_args(_Subject).index(one.what))


def _pause(services: Services, what: _Subject, number: int, level: str) -> PauseView:
    if what == "exchange":
        command = "risk lift venue" if level == "stopped" else "pause none"
    elif level == "stopped":
        command = f"risk lift {what} {number}"
    else:
        command = f"pause none --{what} {number}"
    return _view(services, what, number, level, command)


def _view(services: Services, what: _Subject, number: int, level: str, command: str) -> PauseView:
    markets, title = services.markets, services.catalogue.title
    name, event_name = "" if what == "exchange" else str(number), ""
    if what == "event" and number in markets.events:
        name = title(markets.events[number])
    elif what == "market" and number in markets.markets:
        market = markets.markets[number]
        event = markets.events.get(market.event)
        name, event_name = title(market), title(event) if event else ""
    return PauseView(what, name, level, f"quorumbook {command}", event_name)


async def _alerts(prometheus: str) -> list[AlertView] | None:
    if not prometheus:
        return None
    try:
        found = await asyncio.to_thread(firing_alerts, prometheus)
    except OSError as error:
        silent = f"The alerts of the Prometheus in web.toml are unknown: {error}."
        return [AlertView("PrometheusSilent", "warning", silent)]
    return [AlertView(*one) for one in found]

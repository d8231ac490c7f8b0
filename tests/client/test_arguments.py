"""An invalid argument raises a clear error and leaves the client usable."""

import asyncio
from collections.abc import Awaitable
from inspect import getattr_static, iscoroutinefunction
from typing import Any

import pytest
from nacl.signing import SigningKey

from quorumbook.client import (
    ArgumentError,
    Client,
    ClientError,
    NewOrder,
    NotConnectedError,
    QuoteLeg,
    Reply,
)
from quorumbook.client.approvals import ApprovalTerms
from quorumbook.client.arguments import annotation_texts, rule_of
from quorumbook.client.commands.accounts import Budget
from quorumbook.client.commands.administration import TradingLimits
from quorumbook.client.commands.resolving import Attestation
from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.client.wallet import KeyRegistry
from quorumbook.node.domain.commands import CHECKPOINT
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Intent, PauseScope, Role
from tests.client.test_client import client_of, with_nodes
from tests.support.node.single_node import CLUSTER_ID, OPERATOR, TRADERS, SingleNode, single_node

pytestmark = pytest.mark.integration

PARTS = ("orders", "order_groups", "parlays", "accounts", "admin", "resolving", "queries", "vault")
FITTING = (
    *((1 << 63) - 1, (1 << 31) - 1, True, "x" * 64, None),
    *(bytes(size) for size in (16, 20, 32, 65)),
    *(max(Limit), Intent.BUY_NO, 1),
)
"""Candidate values. The first that an argument allows is its largest."""


def commands_of(client: Client) -> dict[str, dict[str, str]]:
    """Return every coroutine of the client's parts, with its arguments' annotations."""
    return {
        f"{part}.{name}": annotation_texts(getattr_static(kind, name))
        for part in PARTS
        for kind in (type(getattr(client, part)),)
        for name in dir(kind)
        if not name.startswith("_") and iscoroutinefunction(getattr_static(kind, name))
    }


def largest(command: str, name: str, annotation: str) -> object:
    """Return the largest value that an argument may have."""
    leg = QuoteLeg(market=1, intent=Intent.BUY_YES, price=1, lots=1)
    records = {
        "Attestation": Attestation(OPERATOR, CLUSTER_ID, 1, 1, bytes(32)),
        "Reply": Reply(1, 0, 1, 1, 1, -1),
        "TradingLimits": TradingLimits(),
        "ApprovalTerms": ApprovalTerms(bytes(32), 1, 1),
        "VoteRecord": VoteRecord(256, 1, CHECKPOINT, 0, 0, 0, bytes(128)),
        "Budget": Budget(allowed=(1,) * 8),
        "Iterable[QuoteLeg]": [leg] * 8,
        "Iterable[NewOrder]": [NewOrder(market=1, intent=Intent.BUY_YES, price=1, lots=1)],
        "Iterable[ParlayLeg]": [ParlayLeg(1, is_yes=True, price=1)] * 8,
        "Iterable[int]": [1_023],
        "Iterable[int] | None": [1_023],
        "tuple[int, ...]": (1,) * 8,
    }
    if annotation in records:
        return records[annotation]
    if name in {"shares", "min_shares"}:
        return None  # The same as `lots`.
    if (command, name) == ("orders.quote", "accept_by_ns"):
        return 0  # A quote cannot have both this and `expiry_ns`.
    rule = rule_of(name, annotation, command.partition(".")[2])
    return next(value for value in FITTING if rule.holds(value))


@with_nodes
async def test_out_of_range_number_raises_and_leaves_the_session_usable(
    nodes: list[SingleNode],
) -> None:
    async with client_of(nodes, TRADERS[0]) as client:
        before = asyncio.ensure_future(client.orders.place(1, Intent.BUY_YES, 4_000, 10))
        await asyncio.sleep(0)  # Written, and not sent yet.
        leg = QuoteLeg(market=1, intent=Intent.BUY_YES, price=1 << 40, lots=10)
        with pytest.raises(ArgumentError, match="price of leg 1 is 1099511627776, but must be"):
            await client.orders.quote([leg])
        with pytest.raises(ArgumentError, match="market is 4294967303, but"):  # Was truncated to 7.
            await client.orders.place(1 << 32 | 7, Intent.BUY_YES, 4_000, 10)
        after = await client.orders.place(1, Intent.BUY_YES, 4_000, 10)
        assert after.sequence == (await before).sequence + 1
        for sequence in (-1, (1 << 63) - 1):
            with pytest.raises(ArgumentError, match="after is"):
                await client.market_data.executions(after=sequence)
        executions = await client.market_data.executions(after=0)
        assert await executions.batch()


@with_nodes
async def test_argument_error_names_the_argument_its_value_and_the_allowed_values(
    nodes: list[SingleNode],
) -> None:
    async with client_of(nodes, OPERATOR) as client:
        wrong: dict[str, Awaitable[object]] = {
            'price is 0.4, but must be exact: write price="0.4"': client.orders.place(1, 1, 0.4, 5),  # type: ignore[arg-type]
            'lots is 0.5, .* write shares="5"': client.orders.split(1, 0.5),  # type: ignore[arg-type]
            "price is '0.40001', .* in steps of 0.0001": client.orders.place(
                1, Intent.BUY_YES, "0.40001", 5
            ),
            "shares is 'five', but must be a number": client.orders.split(1, shares="five"),
            "lots is 5, but must be left out": client.orders.split(1, 5, shares="5"),
            "evidence is 3 bytes, but must be 32": client.admin.propose_resolution(1, 1, b"abc"),
            "address is 1 bytes, but must be 20": client.admin.open_account(b"a", bytes(32)),
            "level is 9, .* POST_ONLY": client.admin.pause(PauseScope.VENUE, 9),  # type: ignore[arg-type]
            "name is .* 64 bytes": client.admin.create_event("x" * 65, exclusive=True),
            r"name is '\\udc80', but": client.admin.create_event("\udc80", exclusive=True),
            "ordinals is 5000, .* to 1023": client.orders.convert(1, 1, [5_000], account=1),
            "allowed of budget": client.accounts.set_agent(bytes(32), Budget(allowed=(1,) * 9)),
            "account is None, .* no account of its own": client.orders.redeem(1),
        }
        registry = KeyRegistry([("127.0.0.1", nodes[0].port)])
        wrong["owner is 2 bytes, but must be 20"] = registry.prepare(b"me", bytes(32))
        for message, command in wrong.items():
            with pytest.raises(ArgumentError, match=message):
                await command


def test_every_argument_of_every_command_is_validated() -> None:
    """A value of the wrong type is refused, and the largest allowed value can be sent."""

    async def body() -> None:
        async with single_node() as node, client_of([node], OPERATOR) as client:
            commands = commands_of(client)
            assert len(commands) > 80
            for command, arguments in commands.items():
                part, _, name = command.partition(".")
                call = getattr(getattr(client, part), name)
                most = {
                    key: largest(command, key, annotation) for key, annotation in arguments.items()
                }
                for argument in arguments:
                    with pytest.raises(ArgumentError, match=argument):
                        await call(**{**most, argument: 0.5})
                try:
                    await call(**most)
                except ArgumentError:
                    raise AssertionError(command) from None
                except ClientError:
                    continue  # The venue has its own rules.

    asyncio.run(body())


@with_nodes
async def test_invalid_order_in_a_batch_fails_alone_and_a_wrong_type_sends_nothing(
    nodes: list[SingleNode],
) -> None:
    async with client_of(nodes, TRADERS[0]) as client:
        good = NewOrder(market=1, intent=Intent.BUY_YES, price=4_000, lots=10)
        bad = NewOrder(market=1, intent=Intent.BUY_YES, price=1 << 40, lots=10)
        placed, failed = await client.orders.place_many([good, bad])
        assert isinstance(placed, Reply)
        assert isinstance(failed, ArgumentError)
        with pytest.raises(ArgumentError, match="order 2 is 7, but must be a NewOrder"):
            await client.orders.place_many([good, 7])  # type: ignore[list-item]
        assert len(await client.queries.open_orders()) == 1


def test_client_constructor_validates_its_arguments() -> None:
    node = [("127.0.0.1", 7_410)]
    with pytest.raises(ArgumentError, match=r"addresses is .* a list of"):
        Client("127.0.0.1:7410", OPERATOR)  # type: ignore[arg-type]
    with pytest.raises(ArgumentError, match="key is 'alice', but must be a SigningKey"):
        Client(node, "alice")  # type: ignore[arg-type]
    with pytest.raises(ArgumentError, match="window is -1"):
        Client(node, OPERATOR, window=-1)


@with_nodes
async def test_unopened_client_raises_not_connected(nodes: list[SingleNode]) -> None:
    client = client_of(nodes, TRADERS[0])
    with pytest.raises(NotConnectedError, match="not open"):
        await client.orders.cancel_all()
    with pytest.raises(NotConnectedError, match="not open"):
        _ = client.cluster_id


@with_nodes
async def test_attestation_for_another_cluster_is_not_sent(nodes: list[SingleNode]) -> None:
    async with client_of(nodes, OPERATOR) as client:
        resolver = SigningKey.generate()
        await client.admin.grant_key(Role.RESOLVER, bytes(resolver.verify_key))
        with pytest.raises(ArgumentError, match=f"must be {CLUSTER_ID.hex()}"):
            await client.resolving.attest(Attestation(resolver, bytes(16), 1, 1, bytes(32)))
        await client.admin.close_market(1)
        own = Attestation(resolver, client.cluster_id, 1, 10_000, bytes(32))
        assert (await client.resolving.attest(own)).code == 0
        assert client.session.reconnections == 0


@with_nodes
async def test_place_checks_each_of_its_arguments(nodes: list[SingleNode]) -> None:
    usual = {"market": 1, "intent": Intent.BUY_YES, "price": 4_000, "lots": 10}
    async with client_of(nodes, TRADERS[0]) as client:
        for name in commands_of(client)["orders.place"]:
            for value in (0.0, -1, 1 << 63):
                given: dict[str, Any] = {**usual, name: value}
                with pytest.raises(ArgumentError, match=f"^{name} is"):
                    await client.orders.place(**given)
        assert (await client.orders.place(1, Intent.BUY_YES, 4_000, 10)).sequence == 1

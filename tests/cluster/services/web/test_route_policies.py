"""Each route declares how it is served. `route_policies.txt` shows all policies together."""

from dataclasses import asdict, fields
from pathlib import Path

import pytest

from quorumbook.cluster.services.web.api.adapters.forkast import routes as forkast
from quorumbook.cluster.services.web.api.adapters.polymarket import data_routes
from quorumbook.cluster.services.web.api.adapters.polymarket import routes as polymarket
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Cache,
    Call,
    Kind,
    Operation,
    Operations,
)
from quorumbook.cluster.services.web.app import OPERATIONS

ALL = (
    *OPERATIONS,
    *forkast.OPERATIONS,
    *polymarket.OPERATIONS,
    *polymarket.MISSING.all,
    *data_routes.operations.all,
)


async def handle(call: Call) -> None:
    """Do nothing."""


def policy_of(operation: Operation) -> str:
    words = [operation.path, operation.method]
    words += [f"access={operation.access.name}", f"weight={operation.weight.name}"]
    if operation.kind is not Kind.OTHER:
        words.append(f"kind={operation.kind.name}")
    words += [field.name for field in fields(operation) if getattr(operation, field.name) is True]
    if operation.cache:
        words += ["cache", *(name for name, is_set in asdict(operation.cache).items() if is_set)]
    return " ".join(words)


def test_no_policy_changes_unnoticed() -> None:
    listed = Path(__file__).with_name("route_policies.txt").read_text().splitlines()

    assert sorted(map(policy_of, ALL)) == listed


@pytest.mark.parametrize("method", ["get", "post", "put", "patch", "delete"])
def test_new_route_is_closed_to_strangers_and_to_play_money(method: str) -> None:
    """The path is that of an open route, so it does not decide."""
    operations = Operations("New")
    getattr(operations, method)("/v1/status")(handle)

    (new,) = operations.all
    assert (new.for_strangers, new.for_play_money) == (False, False)
    assert (new.cache, new.skips_queue) == (None, False)


def test_route_that_knows_its_caller_cannot_be_cached() -> None:
    operations = Operations("New")

    with pytest.raises(ValueError, match="a cache must not keep its answer"):
        operations.get("/v1/new", Access.READ, cache=Cache())
    with pytest.raises(ValueError, match="a cache must not keep its answer"):
        operations.get("/v1/new", knows_caller=True, cache=Cache())
    with pytest.raises(ValueError, match="a cache must not keep its answer"):
        operations.get("/v1/new", reads_cookie=True, cache=Cache())

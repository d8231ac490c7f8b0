"""The fee invariant when orders and fees change."""

from collections.abc import Iterator

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.seed_run import Case, run_case
from quorumbook.chaos.workloads.registry import OPERATOR, TRADER
from quorumbook.chaos.workloads.workload import Workload
from quorumbook.node.domain import commands

pytestmark = pytest.mark.integration

OFTEN = {
    commands.REPLACE: 8,
    commands.AMEND: 8,
    commands.SCHEDULE_CREATE: 10,
    commands.SCHEDULE_ASSIGN: 14,
}


def often(workloads: tuple[Workload, ...]) -> tuple[Workload, ...]:
    """Return the workloads with more changes of orders and of fees among them."""
    return tuple(one._replace(weight=one.weight * OFTEN.get(one.kind, 1)) for one in workloads)


@pytest.fixture(autouse=True)
def changing(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Have clients change orders, and the operator fees, all the time."""
    monkeypatch.setattr("quorumbook.chaos.simulation.cluster.TRADER", often(TRADER))
    monkeypatch.setattr("quorumbook.chaos.simulation.cluster.OPERATOR", often(OPERATOR))
    quiet_logs.silence()
    yield
    structlog.reset_defaults()


@pytest.mark.parametrize("seed", [6, 54, 75])
def test_fee_invariant_holds_when_orders_and_fees_change_often(seed: int) -> None:
    result = run_case(Case(seed, seconds=2.0, kinds=()))

    assert result.held, result.what
    assert result.checks["fees are as agreed"] > 10

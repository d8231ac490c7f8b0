"""Idle settlers report hourly, because the nodes stop trading after two days without a report."""

from itertools import pairwise

import pytest

from quorumbook.cluster.services.settlement.settler import settler
from quorumbook.node.domain.codes import Code
from tests.node.engine.test_vault import bound
from tests.support.commands import basic as c
from tests.support.commands.vault import VaultSeen
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.reference_model.settlement import ModelExchange, SettlementWorld

HOUR, WEEK = 3_600, 7 * 86_400
SLOW = settler.PollIntervals(every_s=1_200.0, every_s_max=1_200.0, quiet_looks=1)


@pytest.fixture
def report_times(monkeypatch: pytest.MonkeyPatch) -> tuple[SettlementWorld, list[int]]:
    """Return one settler in virtual time, and the list that gets the time of each report."""
    monkeypatch.setattr(settler, "_NODE_S", SLOW.every_s)
    world, times = SettlementWorld(replicas=1, pace=SLOW), list[int]()
    report = ModelExchange.report_progress

    async def note(exchange: ModelExchange, *progress: int) -> None:
        await report(exchange, *progress)
        times.append(world.scheduler.now_ns)

    monkeypatch.setattr(ModelExchange, "report_progress", note)
    return world, times


def test_exchange_accepts_orders_after_a_week_without_trades(
    report_times: tuple[SettlementWorld, list[int]],
) -> None:
    world, times = report_times
    world.run(WEEK)

    gaps = [(later - earlier) / SECOND_NS for earlier, later in pairwise(times)]
    assert HOUR <= min(gaps) <= max(gaps) <= HOUR + 1_200
    assert sum(gaps) > WEEK - 2 * HOUR
    venue = bound()
    for gap in gaps:
        venue.apply_group(c.group([], venue.venue.stamp_ns + int(gap * SECOND_NS)))
        venue.execute(VaultSeen(0, 0, 0), venue.replicas[0])
    assert venue.try_execute(c.Place(1, 1, 1, 5_000, 10, 1))[0].code == Code.OK


def test_restarted_settler_reports_at_once(report_times: tuple[SettlementWorld, list[int]]) -> None:
    world, times = report_times
    world.run(60)
    world.start(0)
    world.run(60)

    assert len(times) == 2

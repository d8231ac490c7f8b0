"""The unattended run fails for each thing that it watches, and for nothing else."""

import json
import re
from collections.abc import Callable
from decimal import Decimal

import pytest

from tests.support.paths import ROOT
from tests.unattended.growth import Sample, growing, levels
from tests.unattended.leak import MEGABYTES_A_MINUTE
from tests.unattended.record import (
    KINDS,
    OF_AN_OUTAGE,
    OF_HARDWARE,
    Alert,
    Event,
    Payment,
    Record,
    Request,
)
from tests.unattended.report import report
from tests.unattended.traders import withdrawals_in


def samples(use: Callable[[int], float], life: int = 3_600) -> list[Sample]:
    """Return an hour of a program that restarts after `life`. `use` takes its age."""
    return [Sample(at, at // life, use(at % life), 9) for at in range(0, 3_600, 5)]


@pytest.fixture
def record() -> Record:
    payments = [Payment(kind, "7", 200, Decimal(5), Decimal(5), 260) for kind in KINDS]
    return Record(60, 3_660, [Event("reboot-all", 100, 130)], payments=payments, fills=[150])


@pytest.mark.parametrize("life", [1_500, 1_800, 3_600])
def test_reboots_hide_no_leak(record: Record, life: int) -> None:
    leak = samples(lambda age: 80 + age / 100, life)
    files = [one._replace(megabytes=80, files=int(one.megabytes)) for one in leak]
    record.samples = {"web": leak, "maker": files}
    assert list(record.failures()) == [
        "the megabytes of web keep growing",
        "the files of maker keep growing",
    ]


def test_leak_counts_although_a_longer_uptime_has_none() -> None:
    leaking, idle = samples(lambda age: 80 + age / 100, 1_500)[:300], samples(lambda _: 80)[300:]
    assert growing([one._replace(pid=7) for one in leaking] + idle) == ["megabytes"]


def test_program_that_restarts_too_often_to_be_judged_fails_an_hour(record: Record) -> None:
    record.samples = {"web": samples(lambda age: 80 + age / 100, 600)}
    record.must_judge_growth = True
    assert list(record.failures()) == [
        "web never ran long enough without a restart to judge its growth"
    ]


def test_node_that_becomes_the_leader_after_each_restart_does_not_grow() -> None:
    node = [
        Sample(at, at // 1_300, 80, files=42 if at % 1_300 < 900 else 61)
        for at in range(0, 4 * 1_300, 5)
    ]
    assert not growing(node)


def filling_node(leak: float, overhead: float) -> list[Sample]:
    """Return 44 minutes of a node that leaks so many MB a minute, and buffers 65 MB an hour.

    The buffers take `overhead` times their size, in huge pages of 2 MB.
    """
    buffers = {at: 65 * at / 3_600 for at in range(0, 44 * 60, 5)}
    return [
        Sample(at, 1, 80 + overhead * size // 2 * 2 + leak * at / 60, 9, buffered=size)
        for at, size in buffers.items()
    ]


@pytest.mark.parametrize("overhead", [1.07, 1.28], ids=["follower", "leader"])
def test_planted_leak_is_found_in_a_node_whose_buffers_fill(
    record: Record, overhead: float
) -> None:
    record.planted_leak = "node@3"
    record.samples = {
        "node@2": filling_node(0, overhead),
        "node@3": filling_node(MEGABYTES_A_MINUTE, overhead),
    }
    assert not list(record.failures())
    assert "0.5 MB a minute in node@3: found" in report(record)


@pytest.mark.parametrize("seen", [{}, {"node@3": filling_node(0, 1.07)}])
def test_run_fails_unless_it_finds_the_planted_leak(
    record: Record, seen: dict[str, list[Sample]]
) -> None:
    record.planted_leak, record.samples = "node@3", seen
    assert list(record.failures()) == ["the leak that was planted in node@3 was not found"]
    assert "in node@3: NOT found" in report(record)


def test_planted_leak_excuses_no_other_growth(record: Record) -> None:
    leak = filling_node(MEGABYTES_A_MINUTE, 1.07)
    record.planted_leak = "node@3"
    record.samples = {"node@2": leak, "node@3": [one._replace(files=int(one.at)) for one in leak]}
    assert list(record.failures()) == [
        "the megabytes of node@2 keep growing",
        "the files of node@3 keep growing",
    ]


def test_warming_up_peaks_and_a_full_cache_are_no_growth() -> None:
    assert list(levels(samples(lambda age: min(age, 600)), "megabytes")) == [[600] * 4]
    assert not growing(samples(lambda age: 80 + age * (age % 60 == 0)))
    assert not growing(samples(lambda age: min(age, 1_500)))


def test_short_run_says_that_it_has_not_judged_growth(record: Record) -> None:
    record.samples["web"] = samples(float)[:60]
    assert not list(record.failures())
    assert "too short to judge growth" in report(record)


def test_alert_of_an_outage_must_clear_each_time(record: Record) -> None:
    alert = Alert("NoLeader", "a", "critical")
    for now, firing in ((110, [alert]), (120, [alert]), (140, [])):
        record.note_alerts(firing, now)
    assert "0:50 to 1:20 NoLeader" in report(record)
    assert report(record).endswith("Passed after 60:00 minutes.\n")
    record.note_alerts([alert], 300)
    assert list(record.failures()) == ["alert NoLeader a has not cleared"]


@pytest.mark.parametrize(
    "alert", [Alert("SettlerAlarm", "a", "critical"), Alert("NodeCannotConfirm", "a", "warning")]
)
def test_ask_for_a_person_fails_the_run_even_if_it_clears(record: Record, alert: Alert) -> None:
    record.note_alerts([alert], 110)
    record.note_alerts([], 120)
    assert list(record.failures()) == [f"a person was asked: alert {alert.name} a"]


@pytest.mark.parametrize("event", ["settlement_alarm_raised", "two nodes contradict a about KEYS"])
def test_logged_alarm_counts_once_the_launch_is_over(record: Record, event: str) -> None:
    entry = {"event": event, "level": "error"}
    lines = [
        f"Thu 1970-01-01 {at} UTC quorumbook-settler@2.service[71]: "
        + json.dumps({**entry, "timestamp": f"1970-01-01T{at}Z"})
        for at in ("00:00:30", "00:02:00")
    ]
    record.note_log("10.0.0.12", ["-- Boot --", '{"cut off', *lines])
    assert record.warnings == {f"settler: {event}": 1}
    (ask,) = record.asks()
    assert ask.startswith("settler@2 logs")


def test_missing_double_and_untried_payments_fail_the_run(record: Record) -> None:
    deposit, series, *_, withdrawal = record.payments
    deposit.paid, series.began, withdrawal.paid = None, 90, Decimal(10)
    assert list(record.failures()) == [
        "no series payout has begun since the last event",
        "deposit 7 has not arrived",
        "withdrawal 7 has paid 10 USDC instead of 5",
    ]


def test_payout_is_excused_only_while_its_challenge_window_outlasts_the_run(record: Record) -> None:
    payout = record.payments[1]
    record.payouts_until, payout.paid, payout.arrived = 4_000, None, None
    for payable_at in (None, 4_000):
        payout.payable_at = payable_at
        assert list(record.failures()) == ["series payout 7 has not arrived"]
    payout.payable_at = 4_001
    assert not list(record.failures())
    assert "1 have the correct result" in report(record)
    record.await_first_payouts()
    assert list(record.failures()) == ["series payout 7 has not arrived"]


@pytest.mark.parametrize("status", [0, 429, 503])
def test_failed_request_counts_in_an_event_that_must_spare_traders(
    record: Record, status: int
) -> None:
    record.events.append(Event("bucket", 140, 160, spares_traders=True))
    record.requests = [Request(110, 1, status), Request(141, 1, 200), Request(142, 1, 422)]
    assert not list(record.failures())
    record.requests.append(Request(150, 2, status))
    assert list(record.failures()) == ["1 of the traders' requests failed during bucket"]
    assert "2 of 3 requests of traders served, median 1000 ms, slowest 2000 ms" in report(record)


def test_traders_must_get_a_fill_in_an_event_that_must_spare_them(record: Record) -> None:
    record.events = [Event("bucket", 70, 140, spares_traders=True)]
    assert list(record.failures()) == ["no order was filled during bucket"]


def test_event_without_any_effect_fails_the_run(record: Record) -> None:
    record.events = [Event("cut", 70, 80, logs="node: journal_truncated"), Event("flood", 90, 99)]
    record.warned_at["node: journal_truncated"] = [65, 500]
    assert list(record.failures()) == [
        "cut did not lead to the warning `node: journal_truncated`",
        "the greedy client placed no order during the flood",
    ]
    record.warned_at["node: journal_truncated"].append(85)
    record.greedy_answers["POST /v1/orders: 200"] = 1
    assert not list(record.failures())


def test_transfer_pays_several_withdrawals_only_with_their_exact_sum() -> None:
    requested = [Decimal(one) for one in ("10.01", "10.15", "10.21", "10.23")]
    assert withdrawals_in(Decimal("10.01"), requested) == requested[:1]
    assert withdrawals_in(Decimal("30.59"), requested) == requested[1:]
    assert withdrawals_in(Decimal("30.60"), requested) == [Decimal("30.60")]


def test_alerts_that_the_verdict_names_are_shipped() -> None:
    rules = (ROOT / "config/monitoring/alerts.yml").read_text()
    shipped = set(re.findall(r"alert: Quorumbook(\w+)", rules))
    assert {"NodeCannotConfirm", *OF_HARDWARE, *OF_AN_OUTAGE} <= shipped

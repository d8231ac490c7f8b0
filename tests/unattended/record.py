"""What a run has seen, and the verdict on it. Times are seconds since 1970."""

import json
import math
import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from decimal import Decimal
from typing import Final, NamedTuple

from tests.unattended.growth import Sample, growing, levels

KINDS: Final = ("deposit", "series payout", "match payout", "parlay payout", "withdrawal")
OF_HARDWARE: Final = frozenset(
    {"SlowDisk", "CommandsSlow", "LongPauses", "DiskFillsUp", "MachineDiskFillsUp"}
)
"""These need not clear, because all machines share one computer."""
OF_AN_OUTAGE: Final = frozenset(
    {"NoLeader", "NoSettler", "VaultNotAudited", "WebUnavailable", "WebWithoutDatabase"}
)
"""Critical alerts that only name what the run has switched off."""
_ALARMS: Final = ("settlement_alarm_raised", "two nodes contradict", "false_owner")
"""Logged errors on which the manual tells somebody to act."""
_NOTICE_SECONDS: Final = 60
"""Enough time for a trader to get a fill, or for a program to start and log a warning."""
_LINE: Final = re.compile(r"(?:\S+ \S+ UTC quorumbook-(\S+)\.service\S+ )?(\{.*)")


class Alert(NamedTuple):
    """One of the shipped alerts, without `Quorumbook` in its name."""

    name: str
    subject: str
    severity: str

    @property
    def asks_for_a_person(self) -> bool:
        """Whether it calls somebody, or waits for `node accept`."""
        calls = self.severity == "critical" and self.name not in OF_AN_OUTAGE
        return calls or self.name == "NodeCannotConfirm"


@dataclass
class Firing:
    """The time during which an alert fired."""

    alert: Alert
    began: float
    cleared: float | None = None


@dataclass
class Payment:
    """USDC that a trader should get. For a payout, `began` is the first fill."""

    kind: str
    name: str
    began: float
    due: Decimal
    paid: Decimal | None = None
    arrived: float | None = None
    payable_at: float | None = None
    """For a payout whose correct result is proposed, the end of its challenge window."""


class Request(NamedTuple):
    """A request of an ordinary trader. Its status is 0 if there was no answer."""

    began: float
    seconds: float
    status: int

    @property
    def was_served(self) -> bool:
        """Whether it was handled. A rejection counts, as when a market has just closed."""
        return 0 < self.status < 500 and self.status != 429


class Event(NamedTuple):
    """Something that the run did to the exchange. `Outage` explains the last two fields."""

    name: str
    began: float
    ended: float
    spares_traders: bool = False
    logs: str = ""


@dataclass
class Record:
    """Everything that the report shows."""

    began: float
    ended: float = 0.0
    events: list[Event] = field(default_factory=list)
    firings: list[Firing] = field(default_factory=list)
    payments: list[Payment] = field(default_factory=list)
    fills: list[float] = field(default_factory=list)
    samples: dict[str, list[Sample]] = field(default_factory=dict)
    refusals: Counter[str] = field(default_factory=Counter)
    """What traders got in place of an answer."""
    requests: list[Request] = field(default_factory=list)
    greedy_answers: Counter[str] = field(default_factory=Counter)
    last_order_index: int = 0
    """The log index of the traders' last order, which the backups must reach."""
    payouts_until: float = math.inf
    """The run does not wait for payouts whose challenge window ends after this time."""
    warnings: Counter[str] = field(default_factory=Counter)
    warned_at: dict[str, list[float]] = field(default_factory=dict)
    other_asks: list[str] = field(default_factory=list)
    other_failures: list[str] = field(default_factory=list)
    must_judge_growth: bool = False
    """Whether the run fails if a program never stays up long enough to show a leak."""
    planted_leak: str = ""
    """The program with a planted leak. The run fails unless its memory is found to grow."""

    def note_alerts(self, firing: Collection[Alert], now: float) -> list[Firing]:
        """Take the alerts that fire now, and return those that began or cleared."""
        known = {one.alert: one for one in self.firings if one.cleared is None}
        cleared = [one for alert, one in known.items() if alert not in firing]
        for one in cleared:
            one.cleared = now
        new = [Firing(alert, now) for alert in sorted(firing) if alert not in known]
        self.firings += new
        return cleared + new

    def note_log(self, name: str, lines: Iterable[str]) -> None:
        """Count the warnings in a journal or a node's log. An alarm may end between two scrapes."""
        for found in filter(None, map(_LINE.search, lines)):
            try:
                entry = json.loads(found[2])
                level, event = entry["level"], entry["event"]
                at = datetime.fromisoformat(entry["timestamp"]).timestamp()
            except ValueError, KeyError:
                continue
            if at < self.began or level in {"debug", "info"}:
                continue
            program = found[1] or name
            warning = f"{program.rstrip('@-0123456789')}: {event}"
            self.warnings[warning] += 1
            self.warned_at.setdefault(warning, []).append(at)
            if level == "critical" or event.startswith(_ALARMS):
                self.other_asks.append(f"{program} logs {found[2]}")

    def asks(self) -> list[str]:
        """Return each time that the exchange asked for a person, even if it then went on."""
        alerts = (one.alert for one in self.firings if one.alert.asks_for_a_person)
        return [f"alert {one.name} {one.subject}" for one in alerts] + self.other_asks

    def has_found_planted_leak(self) -> bool:
        """Return whether the check that judges all programs finds it."""
        return "megabytes" in growing(self.samples.get(self.planted_leak, []))

    def untried(self) -> list[str]:
        """Return the kinds of payments of which none has begun since the last event."""
        since = self.events[-1].ended if self.events else self.began
        tried = {one.kind for one in self.payments if one.began >= since}
        return [kind for kind in KINDS if kind not in tried]

    def await_first_payouts(self) -> None:
        """Extend the wait, so that at least one payout of each kind must really arrive."""
        for kind in KINDS:
            times = (one.payable_at for one in self.payments if one.kind == kind)
            self.payouts_until = max(self.payouts_until, min(filter(None, times), default=0))

    def is_due_later(self, payment: Payment) -> bool:
        """Return whether a payout has its correct result, and is due only after the run."""
        return payment.paid is None and (payment.payable_at or 0) > self.payouts_until

    def requests_during(self, event: Event) -> list[Request]:
        """Return the requests that ordinary traders began during an event."""
        return [one for one in self.requests if event.began <= one.began < event.ended]

    def _failures_of_events(self) -> Iterator[str]:
        for event in self.events:
            failed = sum(not one.was_served for one in self.requests_during(event))
            if failed and event.spares_traders:
                yield f"{failed} of the traders' requests failed during {event.name}"
            is_long = event.ended - event.began >= _NOTICE_SECONDS
            has_fill = any(event.began <= at <= event.ended for at in self.fills)
            if event.spares_traders and is_long and not has_fill:
                yield f"no order was filled during {event.name}"
            times, end = self.warned_at.get(event.logs, []), event.ended + _NOTICE_SECONDS
            if event.logs and not any(event.began <= at <= end for at in times):
                yield f"{event.name} did not lead to the warning `{event.logs}`"
            if event.name == "flood" and not self.greedy_answers["POST /v1/orders: 200"]:
                yield "the greedy client placed no order during the flood"

    def awaited(self) -> Iterator[str]:
        """Yield what must still happen."""
        for kind in self.untried():
            yield f"no {kind} has begun since the last event"
        for payment in self.payments:
            if payment.paid is None and not self.is_due_later(payment):
                yield f"{payment.kind} {payment.name} has not arrived"
        for one in self.firings:
            if one.cleared is None and one.alert.name not in OF_HARDWARE:
                yield f"alert {one.alert.name} {one.alert.subject} has not cleared"

    def failures(self) -> Iterator[str]:
        """Yield each reason why the run has failed."""
        yield from self.other_failures
        yield from (f"a person was asked: {one}" for one in self.asks())
        yield from self.awaited()
        yield from self._failures_of_events()
        for one in self.payments:
            if one.paid not in {None, one.due}:
                yield f"{one.kind} {one.name} has paid {one.paid} USDC instead of {one.due}"
        yield from self._failures_of_growth()

    def _failures_of_growth(self) -> Iterator[str]:
        if self.planted_leak and not self.has_found_planted_leak():
            yield f"the leak that was planted in {self.planted_leak} was not found"
        for program, samples in self.samples.items():
            for what in growing(samples):
                if (program, what) != (self.planted_leak, "megabytes"):
                    yield f"the {what} of {program} keep growing"
            if self.must_judge_growth and not any(levels(samples, "megabytes")):
                yield f"{program} never ran long enough without a restart to judge its growth"

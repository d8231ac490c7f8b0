"""The course of a run: trade, cause the events, and wait until all has arrived and cleared."""

import threading
import time
import traceback
from collections.abc import Callable, Iterator, Sequence
from itertools import cycle
from pathlib import Path
from typing import Final, NamedTuple

import msgspec

from quorumbook.cluster.operations.public_file.exchange_file import DEFAULT_LIMITS
from tests.unattended.events import EVENTS
from tests.unattended.greedy import GreedyClient
from tests.unattended.leak import LEAKING_PROGRAM
from tests.unattended.record import OF_HARDWARE, Event, Record
from tests.unattended.report import report
from tests.unattended.site import SERVERS, Site
from tests.unattended.traders import Trader
from tests.unattended.watching import active_alerts, samples_of

_TRADERS: Final = 4
_ROUND_SECONDS: Final = 5
_PROGRESS_SECONDS: Final = 60
_HOUR_SECONDS: Final = 3_600
_RETRIED_UNITS: Final = ("quorumbook-sync.service",)
"""A timer starts these again each minute, so their failure counts only at the end of the run."""
_PAYOUT_SECONDS: Final = 720
"""Payouts are awaited if they are due this soon after trading ends. Withdrawals take as long."""


class Plan(NamedTuple):
    """All in seconds. `patience` is the longest wait after `length`."""

    length: float
    interval: float
    events: Sequence[str]
    patience: float

    @property
    def must_judge_growth(self) -> bool:
        """Whether the run is long enough to judge every program, and to find a planted leak."""
        return self.length >= _HOUR_SECONDS

    def schedule(self) -> Iterator[tuple[float, str]]:
        """Yield an event for the middle of each interval. Even the shortest run has one."""
        interval = min(self.interval, self.length)
        times = ((number + 0.5) * interval for number in range(round(self.length / interval)))
        return zip(times, cycle(self.events))


class Run:
    """One run on a launched exchange."""

    def __init__(self, site: Site, plan: Plan, tell: Callable[[str], None]) -> None:
        """Begin the record."""
        self.record: Final = Record(
            time.time(),
            must_judge_growth=plan.must_judge_growth,
            planted_leak=LEAKING_PROGRAM if site.has_leak else "",
        )
        self._site, self._plan, self._tell = site, plan, tell
        self._traders = [
            Trader(site, self.record, number, plan.length) for number in range(_TRADERS)
        ]
        self._greedy = GreedyClient(site, self.record)
        self._ends = threading.Event()
        self._pending: list[str] = []

    def run(self, folder: Path) -> None:
        """Run it, and write logs, record and report into a folder, also after Ctrl-C."""
        jobs: list[tuple[Callable[[], None], float]]
        jobs = [(one.step, _ROUND_SECONDS) for one in self._traders]
        jobs += [(self._watch, _ROUND_SECONDS), (self._show_progress, _PROGRESS_SECONDS)]
        jobs.append((self._greedy.step, 0.1))
        threads = [threading.Thread(target=self._repeat, args=job) for job in jobs]
        for thread in threads:
            thread.start()
        record = self.record
        try:
            self._cause_events()
            self._await_the_rest()
        except Exception, KeyboardInterrupt:  # noqa: BLE001 - the report shows it
            record.other_failures.append(f"the run has ended early: {traceback.format_exc()}")
        record.ended = time.time()
        self._ends.set()
        for thread in threads:
            thread.join()
        self._site.save_logs(folder / "logs")
        for log in sorted(folder.glob("logs/*.log")):
            record.note_log(log.stem, log.read_text(errors="replace").splitlines())
        (folder / "record.json").write_bytes(msgspec.json.encode(record))
        (folder / "report.txt").write_text(report(record))

    def _repeat(self, job: Callable[[], None], seconds: float) -> None:
        try:
            job()
            while not self._ends.wait(seconds):
                job()
        except Exception:  # noqa: BLE001 - the report shows it
            self.record.other_failures.append(traceback.format_exc())
            self._ends.set()

    def _sleep(self, seconds: float) -> None:
        assert not self._ends.wait(max(0, seconds)), "a trader or the watcher has failed"

    def _cause_events(self) -> None:
        plan, record = self._plan, self.record
        for at, name in plan.schedule():
            self._sleep(record.began + at - time.time())
            self._note_failed_units(but=_RETRIED_UNITS)  # A reboot would start them.
            self._tell(f"event {name} begins")
            began, outage = time.time(), EVENTS[name]
            with outage.during(self._site):
                self._ends.wait(min(outage.seconds, 0.75 * plan.interval))
            record.events.append(
                Event(name, began, time.time(), outage.spares_traders, outage.logs)
            )
            self._tell(f"event {name} is over")
        self._sleep(record.began + plan.length - time.time())

    def _await_the_rest(self) -> None:
        record, end = self.record, time.time() + self._plan.patience
        while record.untried() and time.time() < end:
            self._sleep(1)
        self._tell("the traders stop, and wait for their payments")
        for trader in self._traders:
            trader.is_active = False
        self._greedy.is_active = False
        record.payouts_until = time.time() + _PAYOUT_SECONDS
        if self._plan.length >= DEFAULT_LIMITS["challenge_seconds"]:
            record.await_first_payouts()
        while (self._pending or any(record.awaited())) and time.time() < end:
            self._sleep(1)
        record.other_failures += self._pending
        self._note_failed_units()
        if difference := self._site.difference_from_vault():
            record.other_failures.append(difference)
        if (index := self._site.restorable_index()) < record.last_order_index:
            record.other_failures.append(
                f"the backups end at entry {index}, before the order in {record.last_order_index}"
            )

    def _note_failed_units(self, but: tuple[str, ...] = ()) -> None:
        asks = (
            f"{unit} stays down" for unit in self._site.failed_units() if not unit.endswith(but)
        )
        self.record.other_asks += [one for one in asks if one not in self.record.other_asks]

    def _watch(self) -> None:
        for number in SERVERS:
            cgroup = self._site.team.machines[number].cgroup
            assert cgroup is not None
            for unit, sample in samples_of(cgroup):
                self.record.samples.setdefault(f"{unit} 10.0.0.{number}", []).append(sample)
        alerts = active_alerts()
        if alerts is None:
            self._pending = ["Prometheus does not answer"]
            return
        self._pending = [
            f"alert {one.name} {one.subject} is about to fire"
            for one, fires in alerts.items()
            if not fires and one.name not in OF_HARDWARE
        ]
        for one in self.record.note_alerts([one for one in alerts if alerts[one]], time.time()):
            change = "fires" if one.cleared is None else "has cleared"
            self._tell(f"alert {one.alert.name} {one.alert.subject} {change}")

    def _show_progress(self) -> None:
        record = self.record
        arrived = sum(one.paid is not None for one in record.payments)
        firing = sorted({one.alert.name for one in record.firings if one.cleared is None})
        parlays = sum(one.kind == "parlay payout" for one in record.payments)
        nodes = (record.samples[one] for one in sorted(record.samples) if one.startswith("node@"))
        memory = " ".join(f"{one[-1].judged('megabytes'):.1f}" for one in nodes if one)
        self._tell(
            f"{len(record.fills)} fills, {parlays} parlays, "
            f"{arrived} of {len(record.payments)} payments, "
            f"nodes' MB without buffers: {memory or 'unknown'}, "
            f"{len(record.asks())} asks for a person, alerts: {' '.join(firing) or 'none'}"
        )

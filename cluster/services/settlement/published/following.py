"""An audit that follows the chain, with a log, metrics and a health check."""

import asyncio
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import structlog
from prometheus_client import ProcessCollector
from prometheus_client.core import Metric
from prometheus_client.registry import Collector

from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.service.metric_tables import gauges
from quorumbook.cluster.runtime.service.running import until_stopped
from quorumbook.cluster.services.settlement.published.audit import KINDS, Audit, Finding
from quorumbook.cluster.services.settlement.settler.checked_files import write_checked

PREFIX: Final = "quorumbook_vault_audit"
_OLD_S: Final = 120
"""A block of this age is not the newest of a chain in use. The guardian has ten minutes to act."""
_SAVE_EVERY: Final = 32
"""Batches between two saved states."""
_log = structlog.get_logger()


class Follower(Collector):
    """Updates an audit again and again. Prometheus and health checks read it from other threads."""

    def __init__(self, audit: Audit, state_file: Path | None = None) -> None:
        """Follow with `audit`, which has not begun. Save what is checked for the next start."""
        self._state_file: Final = state_file
        self._next_save = 1  # the batch from which a state is due
        self._audit: Final = audit
        self._failure = ""
        self._logged: list[Finding] = []
        self._process: Final = ProcessCollector(registry=None)

    async def step(self) -> None:
        """Check what is new, and log what has changed."""
        checked, failure = self._audit.checked, ""
        try:
            await self._audit.update()
        except ChainError as error:
            failure = str(error)
        if failure and failure != self._failure:
            _log.warning("chain_unanswered", reason=failure)
        elif self._failure and not failure:
            _log.info("chain_answers")
        self._failure = failure
        findings = self._audit.findings
        for one in findings:
            if one not in self._logged:
                _log.error("alarm", alarm=one.kind, batch=one.batch, reason=one.reason)
        for kind in {one.kind for one in self._logged} - {one.kind for one in findings}:
            _log.info("alarm_ended", alarm=kind)
        self._logged = findings
        if self._audit.checked != checked:
            _log.info("checked", batch=self._audit.checked)
        if self._state_file is not None and not failure and self._audit.checked >= self._next_save:
            self._save(self._state_file)

    def _save(self, file: Path) -> None:
        saved = self._audit.saved()
        if saved is not None:
            self._next_save = saved.sequence + _SAVE_EVERY
            try:
                write_checked(file, saved)
            except OSError as error:  # Only the next start is slower.
                _log.warning("state_not_saved", file=str(file), reason=str(error))

    def blindness(self) -> str:
        """Return why the audit does not know the vault's present state; "" if it does."""
        funds = self._audit.funds
        if self._failure:
            return self._failure
        if funds is None:
            return f"catching up, at batch {self._audit.checked}"
        age = time.time() - funds.block_time
        return f"the last checked block is {age:.0f} s old" if age > _OLD_S else ""

    def trouble(self) -> str:
        """Return the alarms, and why the audit is not up to date; "" if all is well."""
        reasons = [*(one.kind for one in self._audit.findings), self.blindness()]
        return ", ".join(filter(None, reasons))

    def describe(self) -> Iterator[Metric]:
        """Return nothing, so that registering reads no figure."""
        return iter(())

    def collect(self) -> Iterator[Metric]:
        """Yield every figure. Each series exists from the start."""
        failing, funds = {one.kind for one in self._audit.findings}, self._audit.funds
        yield from gauges(
            PREFIX,
            ("alarm", "1 while a check fails", "alarm", {kind: kind in failing for kind in KINDS}),
            ("up_to_date", "1 while the newest block is checked", not self.blindness()),
            ("batch", "Last checked batch", self._audit.checked),
            ("held_micro_usdc", "USDC that the vault holds", funds.held if funds else 0),
            ("owed_micro_usdc", "USDC that the vault owes", funds.owed if funds else 0),
        )
        yield from self._process.collect()


async def follow(
    audit: Audit, every_s: float, metrics: tuple[str, int] | None, state_file: Path | None = None
) -> None:
    """Follow the chain until SIGTERM or SIGINT. Raises OSError if `metrics` cannot be served."""
    follower = Follower(audit, state_file)

    async def work() -> None:
        _log.info("audit_started")
        while True:
            await follower.step()
            await asyncio.sleep(every_s)

    await until_stopped(work, follower, metrics)

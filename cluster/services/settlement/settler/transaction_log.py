"""Names the transaction of each batch that this settler has sent, in its log and in a span."""

import secrets
import time
from collections.abc import Mapping
from contextlib import suppress
from typing import Final

import structlog

from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.watched_chain import Transaction, WatchedChain
from quorumbook.node.telemetry.otlp import INTERNAL, SPAN_ID_SIZE, Span
from quorumbook.node.telemetry.trace_exporter import TraceExporter
from quorumbook.node.telemetry.traced_fills import span_of_batch

_TRIES_MAX: Final = 10
_log = structlog.get_logger()


class TransactionLog:
    """It asks the chain, because another settler's transaction or a dearer copy may have won."""

    def __init__(self, chain: WatchedChain, exporter: TraceExporter | None) -> None:
        """Make spans only with an `exporter`."""
        self._chain: Final = chain
        self._exporter: Final = exporter
        self._waiting: Final[dict[int, tuple[int, int]]] = {}
        """By batch: when it was first sent, and how often it was looked up."""

    def note_sent(self, sequence: int, transaction: bytes) -> None:
        """Log a transaction that no block may have yet."""
        _log.info("batch_sent", batch=sequence, transaction="0x" + transaction.hex())
        self._waiting.setdefault(sequence, (time.time_ns(), 0))

    async def step(self, posted: int) -> None:
        """Look up the batches up to `posted`. Settlement does not depend on this."""
        if not (due := [one for one in self._waiting if one <= posted]):
            return
        found: Mapping[int, Transaction] = {}
        with suppress(ChainError):
            found = await self._chain.transactions(due)
        for sequence in due:
            sent_ns, tries = self._waiting.pop(sequence)
            if sequence in found:
                self._report(sequence, found[sequence], sent_ns)
            elif tries < _TRIES_MAX:
                self._waiting[sequence] = sent_ns, tries + 1

    def _report(self, sequence: int, found: Transaction, sent_ns: int) -> None:
        facts: dict[str, str | int] = {
            "batch": sequence,
            "transaction": found.hash,
            "block": found.block,
        }
        _log.info("batch_settled", **facts)
        if self._exporter is not None:
            trace_id, parent = span_of_batch(*self._chain.inbox.place, sequence)
            ids = trace_id, secrets.token_bytes(SPAN_ID_SIZE), parent
            named = {f"quorumbook.{name}": value for name, value in facts.items()}
            self._exporter.put(
                Span(*ids, "settlement transaction", INTERNAL, sent_ns, time.time_ns(), named)
            )

"""Follows deposits that were credited before they were final.

The log does not name the moment at which a deposit's block becomes final. But the vault accepts a
batch only if it agrees with the inbox, so a deposit is final once its batch is.
"""

from collections.abc import Sequence
from typing import Final

from quorumbook.client.event_types.vault_events import BatchCut, BatchesSettled
from quorumbook.client.history.database import Transaction
from quorumbook.cluster.services.webhooks.notice import Notice
from quorumbook.cluster.services.webhooks.queues import KEPT
from quorumbook.cluster.services.webhooks.recorded_log import Logged
from quorumbook.cluster.services.webhooks.settings import Topic
from quorumbook.config.json_text import decode_json, encode_json
from quorumbook.node.domain.events import EventType

KINDS: Final = frozenset({EventType.BATCH_CUT, EventType.BATCHES_SETTLED})
"""The events of the log that `follow_deposits` needs."""


def follow_deposits(
    transaction: Transaction, notices: Sequence[Notice], events: Sequence[Logged]
) -> list[Notice]:
    """Remember the deposits among `notices`, and return those that `events` make final."""
    for notice in notices:
        if notice.type == Topic.DEPOSIT_CREDITED and not notice.data["is_final"]:
            transaction.execute(
                "INSERT INTO webhook_deposits VALUES (?, ?, ?, 0, 0, 0)",
                (notice.data["deposit"], encode_json(notice.data), notice.mark.log_index),
            )
    final = []
    for mark, event in events:
        if isinstance(event, BatchCut):
            transaction.execute(
                "UPDATE webhook_deposits SET batch = ?, cut_index = ? "
                "WHERE final_index = 0 AND cut_index = 0 AND deposit <= ?",
                (event.sequence, mark.log_index, event.inbox_cursor),
            )
        elif isinstance(event, BatchesSettled):
            rows = transaction.rows(
                "UPDATE webhook_deposits SET final_index = ? "
                "WHERE final_index = 0 AND cut_index > 0 AND batch <= ? RETURNING deposit, data",
                (mark.log_index, event.final),
            )
            final += [
                Notice(mark, Topic.DEPOSIT_FINAL, decode_json(data) | {"is_final": True}, deposit)
                for deposit, data in sorted(rows)
            ]
    if final:
        query = "DELETE FROM webhook_deposits WHERE deposit <= ?"
        transaction.execute(query, (final[-1].part - KEPT,))
    return final


def forget_after(transaction: Transaction, log_index: int) -> None:
    """Undo what later log entries have done to the deposits."""
    for statement in (
        "DELETE FROM webhook_deposits WHERE log_index > ?",
        "UPDATE webhook_deposits SET cut_index = 0 WHERE cut_index > ?",
        "UPDATE webhook_deposits SET final_index = 0 WHERE final_index > ?",
    ):
        transaction.execute(statement, (log_index,))

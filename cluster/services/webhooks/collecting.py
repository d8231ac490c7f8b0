"""Fills the receivers' queues from the history."""

import time
from functools import partial
from typing import Final

import structlog

from quorumbook.client.history.database import Database, DatabaseError, Transaction
from quorumbook.client.history.log_marks import LogMark
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.webhooks import finality, notices, queues, recorded_log
from quorumbook.cluster.services.webhooks.notice import Notice
from quorumbook.cluster.services.webhooks.settings import WebhookSettings

_KINDS: Final = notices.KINDS | finality.KINDS
_log = structlog.get_logger()


def collect(history: Database, store: Database, settings: WebhookSettings) -> bool:
    """Queue the events of the next log entries; return whether any were new.

    Raises DatabaseError.
    """
    with store.transaction(read_only=True) as own:
        since_ns, last = queues.read_position(own)
    with history.transaction(read_only=True) as recorded:
        require_readable(recorded)
        _require_names(recorded)
        if last and recorded_log.is_lost(recorded, last):
            with store.transaction() as own:
                _announce_restore(recorded, own, settings, last)
            return True
        after = last.log_index if last else recorded_log.index_before(recorded, since_ns)
        step = recorded_log.read_step(recorded, after, _KINDS)
        events = [logged for logged in step.events if logged.mark.stamp_ns >= since_ns]
        new = notices.notices_of(recorded, events, settings)
    if step.last is None:
        return False
    with store.transaction() as own:
        new += finality.follow_deposits(own, new, events)
        new.sort(key=lambda notice: recorded_log.place_of(notice.mark))
        for name, receiver in settings.receivers.items():
            wanted = [notice for notice in new if notice.type in receiver.events]
            queues.append(own, name, wanted)
        queues.move_position(own, step.last)
    return True


def require_current(history: Database) -> None:
    """Raise DatabaseError if no recorder writes the history, so that silence means nothing."""
    with history.transaction(read_only=True) as recorded:
        if not require_readable(recorded).is_current:
            raise DatabaseError("no recorder keeps this history up to date")


def _require_names(recorded: Transaction) -> None:
    """Raise DatabaseError instead of queuing the log's codes in place of titles."""
    for table in ("web_catalogue", "web_leaderboard"):
        if recorded.has_table(table) and not recorded.may_read(table):
            raise DatabaseError(f"this login cannot read {table}: use the role of the webhooks")


def _announce_restore(
    recorded: Transaction, own: Transaction, settings: WebhookSettings, lost: LogMark
) -> None:
    """Drop the events that are no longer valid, and go on behind the last one that is."""
    is_valid = partial(recorded_log.is_recorded, recorded)
    names = {*settings.receivers}
    # A receiver that was taken out of the settings may come back.
    names |= {name for (name,) in own.rows("SELECT DISTINCT receiver FROM webhook_events")}
    valid = [mark for name in sorted(names) if (mark := queues.drop_lost(own, name, is_valid))]
    last = max(valid, key=recorded_log.place_of, default=None)
    log_index, removed = last.log_index if last else 0, recorded_log.index_before(recorded, 0)
    # The removed entries were queued before the restore, and had nothing for any receiver.
    if log_index < removed <= lost.log_index:
        last, log_index = None, removed
    finality.forget_after(own, log_index)
    queues.move_position(own, last)
    now = LogMark(0, 0, 0, time.time_ns())
    for name in sorted(names):
        kept = queues.last_kept(own, name)
        named = kept and {"id": kept[0], "timestamp": at_text(kept[1])}
        queues.append(own, name, [Notice(now, queues.RESTORED, {"last_valid_event": named})])
    _log.warning("webhooks_restored", log_index=log_index)

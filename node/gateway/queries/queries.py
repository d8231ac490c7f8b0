"""Queries.

Canonical records as of a log index, behind a read barrier when the client asks for one.
"""

import asyncio
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Final

from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.commands import FRAME_TYPE
from quorumbook.node.domain.role_table import READ_EVERYTHING
from quorumbook.node.gateway import budgets
from quorumbook.node.gateway.barrier_tasks import BarrierTasks
from quorumbook.node.gateway.interfaces import BarrierLostError, QueryResult
from quorumbook.node.gateway.queries.owner_reads import SUBJECTS as OF_OWNERS
from quorumbook.node.gateway.queries.staff_reads import OF_STAFF
from quorumbook.node.gateway.queries.vault_reads import SUBJECTS
from quorumbook.node.gateway.task_queue import TaskQueue
from quorumbook.node.protocol import encoding, messages, refusals
from quorumbook.node.protocol.fields import field_i16, field_i32, field_i64

if TYPE_CHECKING:
    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.counters import GatewayCounters
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import Leadership, VenueView
    from quorumbook.node.gateway.member_requests import MemberRequests

ANSWERS_A_TURN: Final = 4
"""Queries answered in one turn of the loop. An answer takes up to about a millisecond."""
_SUBJECTS: Final = frozenset(messages.Subject)
_OWN: Final = frozenset(
    {
        messages.ACCOUNT,
        messages.POSITIONS,
        messages.OPEN_ORDERS,
        messages.NEWEST_ORDERS,
        messages.ORDER,
        messages.ORDER_BY_CLIENT_ID,
        messages.ORDER_GROUPS,
        messages.WAITING_ORDERS,
        messages.DELAY_RESULT,
        messages.PREVIEWS,
        messages.PAUSES,
        messages.STOPS,
        messages.APPROVALS,
        messages.PARLAYS,
        messages.PARLAY,
        messages.RATE_LIMITS,
        *OF_OWNERS,
    }
)
"""Subjects of one account: `number` is the account."""
_SEARCHES: Final = frozenset(
    {
        *(messages.OPEN_ORDERS, messages.ORDER_GROUPS, messages.PAUSES, messages.STOPS),
        *(messages.PREVIEWS, messages.CLEARING, messages.MARKETS, messages.PARLAYS),
        *(messages.STAFF_VOTES, messages.STAFF_MARKETS, messages.FUNDINGS),
    }
)
"""Subjects whose answer may look at more records than it returns."""
_OF_STOPPERS: Final = frozenset(
    {messages.STOPS, messages.PAUSES, messages.BOUNDS, messages.RATE_LIMITS, messages.KEYS}
)
"""What is restricted, and the numbers of the keys that could be."""
_OF_REPLICAS: Final = SUBJECTS - {messages.VAULT, messages.BATCHES}
"""Queries of settlers. They reveal whose money has moved."""
_OF_ANY_AGE: Final = frozenset(
    {messages.STATUS, messages.MEMBERS, messages.CONFIRMATION, messages.SIGNING, *SUBJECTS}
    | {messages.SETTLERS}
)
"""What operators and settlers must be able to ask a node that is behind, or has no leader."""


@dataclass(frozen=True, slots=True)
class Query:
    """The fields of a QUERY or a PREVIEW."""

    request: int
    subject: int
    options: int
    number: int
    identifier: int
    cursor: int
    at_least_index: int
    order: bytes = b""
    """The frame of the order to preview."""

    @classmethod
    def parse(cls, frame: bytes) -> Query:
        """Read the fields of a QUERY or a PREVIEW."""
        if field_i16(frame, FRAME_TYPE) == messages.PREVIEW:
            return cls.parse_preview(frame)
        return cls(
            field_i64(frame, messages.QUERY_REQUEST),
            field_i16(frame, messages.QUERY_SUBJECT),
            field_i16(frame, messages.QUERY_OPTIONS),
            field_i32(frame, messages.QUERY_NUMBER),
            field_i64(frame, messages.QUERY_ID),
            field_i64(frame, messages.QUERY_CURSOR),
            field_i64(frame, messages.QUERY_AT_LEAST_INDEX),
        )

    @classmethod
    def parse_preview(cls, frame: bytes) -> Query:
        """Read the fields of a PREVIEW; `number` is the order's account."""
        order = frame[messages.PREVIEW_ORDER :]
        return cls(
            field_i64(frame, messages.PREVIEW_REQUEST),
            messages.PREVIEWS,
            field_i16(frame, messages.PREVIEW_OPTIONS),
            field_i32(order, commands.ACCOUNT),
            0,
            0,
            field_i64(frame, messages.PREVIEW_AT_LEAST_INDEX),
            order,
        )

    @property
    def is_known(self) -> bool:
        """Return whether the subject exists for this kind of question."""
        if self.order:
            return field_i16(self.order, FRAME_TYPE) == commands.PLACE_WITH_TERMS
        return self.subject in _SUBJECTS


class Queries:
    """Answers queries from the state, in turn or after a read barrier."""

    def __init__(
        self,
        limits: GatewayLimits,
        view: VenueView,
        leadership: Leadership,
        counters: GatewayCounters,
        processor: budgets.Budgets,
        members: MemberRequests | None = None,
    ) -> None:
        """Start with no query waiting."""
        self._limits = limits
        self._view = view
        self._leadership = leadership
        self._counters = counters
        self._members = members
        self._tasks = BarrierTasks()
        self._processor = processor
        self._asked = TaskQueue(asyncio.get_running_loop(), processor, ANSWERS_A_TURN)

    def ask(self, connection: ClientConnection, frame: bytes) -> None:
        """Answer a QUERY in its turn, or when the read barrier is reached; or refuse it."""
        question = Query.parse(frame)
        self._counters.queries += 1
        refusal, detail = self._check(connection, question)
        if refusal:
            connection.refuse(refusal, detail, request=question.request)
            return
        connection.queries_waiting += 1
        if question.options == messages.LINEARIZABLE:
            self._tasks.start(self._wait_for_barrier(connection, question))
        else:
            self._line_up(connection, question)

    def _line_up(self, connection: ClientConnection, question: Query) -> None:
        self._asked.add(connection.client, partial(self._answer, connection, question))

    def _may_ask(self, connection: ClientConnection, question: Query) -> bool:
        """Return whether the key may read this: its own accounts, and public data.

        Some roles may read everything, a stopper what is stopped, and staff what concerns them.
        """
        key = connection.key
        if key is None:
            return False
        if key.role in READ_EVERYTHING:
            return True
        if key.role == terms.STOPPER and question.subject in _OF_STOPPERS:
            return True
        if question.subject in OF_STAFF:
            return key.role == terms.STAFF
        if question.subject in _OWN:
            return self._view.acts_for(key, question.number)
        if question.subject in _OF_REPLICAS:
            return key.role == terms.REPLICA
        return question.subject not in {messages.ACCOUNTS, messages.VOTES}

    def _check(self, connection: ClientConnection, question: Query) -> tuple[int, int]:
        if not question.is_known:
            return refusals.SUBJECT_UNKNOWN, question.subject
        if (
            question.options not in {0, messages.LINEARIZABLE}
            or min(question.number, question.at_least_index) < 0
            or (question.cursor < 0 and question.subject != messages.OPEN_ORDERS)
        ):
            return refusals.MESSAGE_INVALID, messages.QUERY
        if question.at_least_index > self._view.log_index or self._is_too_old_for(question):
            return refusals.NOT_YET_APPLIED, self._view.log_index
        if question.options == messages.LINEARIZABLE and not self._leadership.ready:
            leader = self._leadership.leader_address()
            return refusals.NOT_LEADER, leader.node if leader else 0
        if not self._may_ask(connection, question):  # A lagging node may not know the account yet.
            return refusals.NOT_PERMITTED, question.number
        if connection.queries_waiting >= self._limits.queries:
            return refusals.TOO_MANY_QUERIES, connection.queries_waiting
        return refusals.NONE, 0

    def _is_too_old_for(self, question: Query) -> bool:
        if question.options == messages.LINEARIZABLE or question.subject in _OF_ANY_AGE:
            return False
        return not self._leadership.is_state_newer_than(self._limits.read_age_ms / 1_000)

    async def _wait_for_barrier(self, connection: ClientConnection, question: Query) -> None:
        """Queue a question behind a read barrier. One barrier serves all that are waiting."""
        try:
            async with asyncio.timeout(self._limits.query_ms / 1_000):
                await self._leadership.read_barrier()
        except BarrierLostError, TimeoutError:
            connection.queries_waiting -= 1
            connection.refuse(refusals.NOT_LEADER, request=question.request)
        else:
            self._line_up(connection, question)

    def _answer(self, connection: ClientConnection, question: Query) -> None:
        connection.queries_waiting -= 1
        if connection.is_closed:
            return
        found = self._find(connection, question)
        cost = budgets.SEARCH_US if question.subject in _SEARCHES else budgets.QUERY_US
        size = 0 if found is None else len(found.records)
        self._processor.charge(connection.client, cost + size // budgets.BYTES_PER_US)
        if found is None:
            connection.refuse(refusals.NOT_FOUND, question.number, request=question.request)
            return
        connection.send(
            encoding.encode_answer(
                question.request,
                question.subject,
                question.options,
                found.record_size,
                self._view.log_index,
                found.cursor,
                found.record_count,
                found.records,
            )
        )

    def _find(self, connection: ClientConnection, question: Query) -> QueryResult | None:
        if question.order:
            assert connection.key is not None
            record = self._view.preview(question.order, connection.key.number)
            return QueryResult(len(record), 1, record, 0)
        if question.subject == messages.MEMBERS and self._members is not None:
            if question.identifier == messages.FOLLOW_MEMBERS:
                self._members.follow(connection, question.request)
            return self._members.find(connection)
        return self._view.find(
            question.subject,
            question.number,
            question.identifier,
            question.cursor,
            self._limits.answer_bytes,
        )

    async def stop(self) -> None:
        """Cancel the waiting queries."""
        self._asked.clear()
        await self._tasks.stop()

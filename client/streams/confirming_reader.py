"""A reader whose answers two nodes confirm, once commands must be signed."""

import logging
from collections.abc import Awaitable, Callable, Hashable
from functools import partial
from typing import TYPE_CHECKING, Any, Final

from quorumbook.client.errors import ClientError, NotConfirmedError, QueryRefusedError
from quorumbook.client.streams.answers import Answer
from quorumbook.client.streams.reader import Reader
from quorumbook.node.protocol import messages

if TYPE_CHECKING:
    from quorumbook.client.streams.compared_fields import Comparison, Fields
    from quorumbook.client.streams.two_nodes import TwoNodes

_REMEMBERED_MAX: Final = 100_000
_Outcome = Answer | QueryRefusedError
_log = logging.getLogger("quorumbook")


class ConfirmingReader(Reader):
    """Asks its node as any reader does, and then the configured nodes, from that log index on."""

    def __init__(
        self,
        two_nodes: TwoNodes,
        comparison: Comparison,
        *arguments: Any,  # noqa: ANN401 - those of a Reader
        **options: Any,  # noqa: ANN401
    ) -> None:
        """Have the fields of `comparison` confirmed. The rest is as for a `Reader`."""
        super().__init__(*arguments, **options)
        self._two_nodes = two_nodes
        self._comparison = comparison
        self._confirmed: dict[tuple[int, ...], Hashable] = {}
        """By question, for fields that never change."""

    async def close(self) -> None:
        """Log out, and forget the confirmed answers."""
        self._confirmed.clear()
        await super().close()

    async def ask(
        self,
        subject: int,
        number: int = 0,
        identifier: int = 0,
        *,
        linearizable: bool = True,
        cursor: int = 0,
        at_least_index: int = 0,
    ) -> Answer:
        """Return one answer, as a `Reader` does. Also raises NotConfirmedError."""
        ask_own = partial(super().ask, linearizable=linearizable, at_least_index=at_least_index)
        fields = self._comparison.subjects.get(subject)
        if fields is None:
            return await ask_own(subject, number, identifier, cursor=cursor)
        self._two_nodes.prepare()
        question = subject, number, identifier, cursor
        outcome = await _outcome(partial(ask_own, subject, number, identifier, cursor=cursor))
        log_index = outcome.log_index if isinstance(outcome, Answer) else 0
        if await self._two_nodes.are_needed(log_index):
            log_index = log_index or (await ask_own(messages.STATUS)).log_index
            outcome = await self._confirm(question, fields, outcome, log_index)
        if isinstance(outcome, QueryRefusedError):
            raise outcome
        return outcome

    async def _confirm(
        self, question: tuple[int, ...], fields: Fields, own: _Outcome, log_index: int
    ) -> _Outcome:
        """Return the own node's outcome if two nodes agree with it, and otherwise theirs."""
        claim = _compared(own, fields)
        if self._confirmed.get(question) == claim:
            return own

        async def ask(reader: Reader) -> tuple[Hashable, int, _Outcome]:
            where = {"cursor": question[3], "at_least_index": log_index}
            found = await _outcome(partial(reader.ask, *question[:3], linearizable=False, **where))
            index = found.log_index if isinstance(found, Answer) else log_index
            return _compared(found, fields), index, found

        try:
            agreed = await self._two_nodes.agreed(ask)
        except NotConfirmedError:
            self.restart()  # The own node may have named a log index that does not exist.
            raise
        if _compared(agreed, fields) != claim:
            is_same_index = isinstance(agreed, Answer) and agreed.log_index == log_index
            if is_same_index and (
                isinstance(own, Answer) or await self._refuses(question, log_index)
            ):
                name = messages.Subject(question[0]).name
                _log.error("two nodes contradict %s about %s", self._finder.first, name)
            return agreed
        if self._comparison.is_final and isinstance(own, Answer):
            if len(self._confirmed) >= _REMEMBERED_MAX:
                self._confirmed.clear()
            self._confirmed[question] = claim
        return own

    async def _refuses(self, question: tuple[int, ...], log_index: int) -> bool:
        """Ask the own node again. A refusal has no log index, so it may have been true before."""
        where = {"cursor": question[3], "at_least_index": log_index}
        try:
            await super().ask(*question[:3], linearizable=False, **where)
        except ClientError as error:
            return isinstance(error, QueryRefusedError)
        return False


async def _outcome(ask: Callable[[], Awaitable[Answer]]) -> _Outcome:
    """Return a refusal too: that something does not exist can be a lie."""
    try:
        return await ask()
    except QueryRefusedError as error:
        return error


def _compared(outcome: _Outcome, fields: Fields) -> Hashable:
    if isinstance(outcome, QueryRefusedError):
        return outcome.reason
    return outcome.cursor, fields(outcome.records)

"""Asks all configured nodes, and believes what two of three say, or three of five.

Once commands are signed, a stolen node cannot write them. But it could lie to a program that has a
key, so that the program signs what the thief wants.
"""

import asyncio
import struct
from collections.abc import AsyncIterator, Awaitable, Callable, Hashable
from contextlib import asynccontextmanager, suppress
from random import Random
from typing import TYPE_CHECKING, Final

from quorumbook.client.errors import ClientError, NotConfirmedError, NotConnectedError
from quorumbook.client.record_types.confirmation_records import parse_confirmation
from quorumbook.client.record_types.key_records import SigningRecord, parse_signing
from quorumbook.client.record_types.records import parse_status
from quorumbook.client.streams.agreement import Agreement, Word
from quorumbook.client.streams.reader import Reader
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.config import clocks
from quorumbook.node.domain.signing import SIGNING_RULES
from quorumbook.node.protocol import messages

if TYPE_CHECKING:
    from nacl.signing import SigningKey

    from quorumbook.client.timing import ClientTiming
    from quorumbook.client.transport.tls import Tls

SWITCH_SECONDS: Final = 5.0
"""For how long the answer counts that commands need no signatures."""
NOTICE_NS: Final = 60 * 10**9
"""How long after the switch a program may have believed one node. Clocks differ, too."""
_PATIENCE_SECONDS: Final = (1.0, 0.05)
"""For the other nodes, after one has denied the switch, and after two have."""


class OneNodeReader(Reader):
    """Reads from one address, and waits there if the node lags."""

    @property
    def is_absent(self) -> bool:
        """Whether the last login has failed."""
        return self._connection is None and bool(self._finder.trouble)

    def _move_on(self) -> None:
        """Keep the connection."""


class TwoNodes:
    """Connections to the addresses that a program was given. Those that a node gave never count."""

    def __init__(
        self, nodes: KnownNodes, key: SigningKey, *, timing: ClientTiming, random: Random, tls: Tls
    ) -> None:
        """Prepare; nothing is connected before the first use."""
        self._nodes = nodes
        self._timing = timing
        self._readers = {
            one: OneNodeReader([one], key, timing=timing, random=random, tls=tls)
            for one in nodes.configured
        }
        self._switch_asked_at: float | None = None
        self._is_prepared = False
        self.is_misled = False
        """Whether the program has believed one node for too long, and so may sign nothing."""

    @property
    def is_possible(self) -> bool:
        """Return whether there are two addresses. Who gives only one trusts that node."""
        return len(self._readers) > 1

    @property
    def requires_signatures(self) -> bool:
        """Return whether any node has said so."""
        return self._nodes.requires_signatures

    def open(self) -> None:
        """Allow connections again after `close`."""
        for reader in self._readers.values():
            reader.open()

    def prepare(self) -> None:
        """Log in everywhere while the first query is on its way. Its answer will be checked."""
        if not self._is_prepared and self.is_possible:
            self._is_prepared = True
            for reader in self._readers.values():
                reader.connect_soon()

    async def close(self) -> None:
        """Log out everywhere."""
        self._is_prepared = False
        await asyncio.gather(*(reader.close() for reader in self._readers.values()))

    async def are_needed(self, log_index: int) -> bool:
        """Return whether an answer from that log index must be confirmed.

        If not, the caller believes one node. `before_signing` checks later that this was right.
        """
        if not self.requires_signatures:
            await self._ask_if_due(log_index)
        if not self.requires_signatures and self.is_possible:
            self._nodes.unconfirmed_at_ns = clocks.time_ns()
        return self.requires_signatures and self.is_possible

    async def _ask_if_due(self, log_index: int) -> None:
        now = asyncio.get_running_loop().time()
        if self._switch_asked_at is None:
            await self._ask_for_switch(log_index, self._timing.reply)
            self._switch_asked_at = now
        elif now - self._switch_asked_at > SWITCH_SECONDS:
            self._switch_asked_at = now  # Others go on with the last answer meanwhile.
            await self._ask_for_switch(log_index, _PATIENCE_SECONDS[0])

    async def _ask_for_switch(self, log_index: int, seconds: float) -> None:
        """Note the switch if any node knows of it. Wait `seconds` for the first answer."""

        async def is_on(reader: Reader) -> bool:
            applied_index, found = await _signing(reader)
            if not found.required and applied_index < log_index:
                raise NotConnectedError("it lags")
            return found.required

        denying: set[Address] = set()
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds) as limit, self._asking(is_on) as answers:
                while len(denying) < len(self._readers):
                    address, answer = await answers.get()
                    if isinstance(answer, ClientError) or (address in denying and not answer[2]):
                        continue
                    if answer[2]:
                        self._nodes.note_switch()
                        return
                    patience = _PATIENCE_SECONDS[min(len(denying), 1)]
                    limit.reschedule(asyncio.get_running_loop().time() + patience)
                    denying.add(address)

    async def before_signing(self) -> None:
        """Raise NotConfirmedError if the program has believed one node although the switch was on.

        So a node gains nothing by denying the switch: what it says then is never signed.
        """
        self._nodes.note_switch()
        if not self._nodes.unconfirmed_at_ns:
            return

        async def since(reader: Reader) -> tuple[Hashable, int, int]:
            _, found = await _signing(reader)
            if not found.required:
                raise NotConnectedError("it does not know yet that commands must be signed")
            return found.since_ns, found.since_index - 1, found.since_ns

        if self._nodes.unconfirmed_at_ns > await self.agreed(since) + NOTICE_NS:
            self.is_misled = True
            await asyncio.sleep(self._timing.backoff_most)  # A session logs in again at once.
            raise NotConfirmedError(
                "commands must be signed, but the nodes that answered earlier denied it. Their "
                "answers may be false, so nothing is signed: start this program again"
            )
        self._nodes.unconfirmed_at_ns = 0

    async def agreed[Found](
        self, ask: Callable[[Reader], Awaitable[tuple[Hashable, int, Found]]]
    ) -> Found:
        """Return a result that enough nodes give. Raises NotConfirmedError after the reply time.

        `ask` returns what is compared, its log index, and the result. Each node is asked again and
        again, because one may lag, or the state may change between two answers.
        """
        asked: set[Reader] = set()

        async def ask_once(reader: Reader) -> tuple[int, Hashable, int, Found]:
            stated = await _stated_index(reader) if reader in asked else -1  # Rarely needed.
            asked.add(reader)
            return stated, *await ask(reader)

        agreement, last = Agreement(self._readers), dict.fromkeys(self._readers, "is silent")
        with suppress(TimeoutError):
            async with asyncio.timeout(self._timing.reply), self._asking(ask_once) as answers:
                while True:
                    address, answer = await answers.get()
                    if isinstance(answer, ClientError):
                        last[address] = f"fails ({answer})"
                        continue
                    cluster, node, (stated, compared, log_index, found) = answer
                    content = cluster, compared
                    agreement.add(address, Word(node, content, log_index, stated))
                    absent = [at for at, reader in self._readers.items() if reader.is_absent]
                    if agreement.holds(content, absent):
                        return found
                    last[address] = agreement.describe(address, content)
        states = "; ".join(f"{address} {state}" for address, state in last.items())
        raise NotConfirmedError(
            f"too few nodes gave the same answer within {self._timing.reply:g} s: {states}"
        )

    @asynccontextmanager
    async def _asking[Found](
        self, ask: Callable[[Reader], Awaitable[Found]]
    ) -> AsyncIterator[asyncio.Queue[tuple[Address, tuple[bytes, int, Found] | ClientError]]]:
        """Ask every node again and again during a block. Answers have its cluster and number."""
        answers: asyncio.Queue[tuple[Address, tuple[bytes, int, Found] | ClientError]]
        answers = asyncio.Queue()

        async def keep_asking(address: Address, reader: Reader) -> None:
            pause = self._timing.backoff_least
            while True:
                try:
                    found = await ask(reader)
                    connection = await reader.connected()
                    answers.put_nowait((address, (connection.cluster, connection.node, found)))
                except ClientError as error:
                    answers.put_nowait((address, error))
                except (ValueError, struct.error) as error:
                    answers.put_nowait((address, ClientError(f"its answer is damaged: {error}")))
                await asyncio.sleep(pause)
                pause = min(2 * pause, self._timing.backoff_most)

        tasks = [asyncio.ensure_future(keep_asking(*one)) for one in self._readers.items()]
        try:
            yield answers
        finally:
            for task in tasks:
                task.cancel()


async def _signing(reader: Reader) -> tuple[int, SigningRecord]:
    """Return how far a node is, and what it knows of the switch. Older ones lack that query."""
    answer = await reader.ask(messages.STATUS, linearizable=False)
    if parse_status(answer.records).rules_version < SIGNING_RULES:
        return answer.log_index, SigningRecord(required=False, since_index=0, since_ns=0)
    answer = await reader.ask(messages.SIGNING, linearizable=False)
    return answer.log_index, parse_signing(answer.records)


async def _stated_index(reader: Reader) -> int:
    answer = await reader.ask(messages.CONFIRMATION, linearizable=False)
    return parse_confirmation(answer.records).stated_index

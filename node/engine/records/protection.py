"""The protection of an exchange, its need for signatures, and the votes that wait for a quorum."""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands, records
from quorumbook.node.domain.event_steps import parts_of
from quorumbook.node.engine.records.fields import i32_at, number_in, write_pair
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record

RESULT_TOPICS: Final = 17
"""The kind of topic of the votes for an event's result. Restrictions use the kinds below it."""
REOPENING_TOPICS: Final = 18


class Vote(Record):
    """One person's vote for a command. Its number is `key * VOTES_PER_KEY + slot`."""

    def __init__(self, number: i64, kind: i64, body: bytes, topic: i64, expiry_ns: i64) -> None:
        """Create a vote. `topic` names the restriction that the command would lift, or is 0."""
        self.number: i64 = number
        self.kind: i64 = kind
        self.body: bytes = body
        self.topic: i64 = topic
        self.expiry_ns: i64 = expiry_ns
        # Whether staff have halted or disputed its market since, so only operators complete it.
        self.is_overtaken: bool = False

    @property
    def key(self) -> i64:
        """Return the number of the voter's key."""
        return self.number // records.VOTES_PER_KEY

    def topics(self) -> list[int]:
        """Return its topic. An EVENT_STEP has those of its parts instead, each once."""
        if self.kind != commands.EVENT_STEP:
            return [] if self.topic == 0 else [self.topic]
        topics: list[int] = []
        for kind, body in parts_of(self.kind, self.body):
            topic = event_topic(kind, i32_at(body, 0))
            if topic != 0 and topic not in topics:
                topics.append(topic)
        return topics

    @property
    def is_long(self) -> bool:
        """Return whether the command does not fit into a VOTE record."""
        return len(self.body) > records.VOTE_BODY_MOST

    def encode(self, out: BytesWriter) -> None:
        """Append the bytes of a VOTE record, or of a LONG_VOTE if the command needs it."""
        self.encode_with(
            out, records.LONG_VOTE_BODY_MOST if self.is_long else records.VOTE_BODY_MOST
        )

    def encode_with(self, out: BytesWriter, room: i64) -> None:
        """Append a record that has `room` for the body. A longer one is cut off."""
        write_i64_le(out, self.number)
        write_pair(out, self.key, self.kind)
        write_i64_le(out, self.expiry_ns)
        write_i64_le(out, self.topic)
        write_pair(out, len(self.body), 1 if self.is_overtaken else 0)
        out.write((self.body + bytes(room))[:room])


def result_topic(event: i64) -> i64:
    """Return the topic of the votes for the result of a whole event."""
    return number_in(RESULT_TOPICS, event)


def reopening_topic(event: i64) -> i64:
    """Return the topic of the votes to open all halted markets of an event."""
    return number_in(REOPENING_TOPICS, event)


def event_topic(kind: i64, event: i64) -> i64:
    """Return the topic of a command that begins with an event, or 0."""
    if kind == commands.EVENT_PROPOSE or kind == commands.MARKETS_PROPOSE:
        return result_topic(event)
    if kind == commands.RESULTS_WITHDRAW or kind == commands.EVENT_HALT:
        return result_topic(event)
    return reopening_topic(event) if kind == commands.EVENT_REOPEN else 0


def command_bytes(kind: i64, body: bytes) -> bytes:
    """Return what votes for the same command have in common: its type in one byte, and its body."""
    return bytes([kind]) + body


class Votes:
    """All stored votes. An expired one counts for nothing, and stays until its slot is needed."""

    def __init__(self, pages: Pages) -> None:
        """Start with none."""
        self.table: PageTable = PageTable(pages, records.VOTE)
        self.long_table: PageTable = PageTable(pages, records.LONG_VOTE)
        self.by_number: dict[int, Vote] = {}
        # The order within these lists differs after a restore, so nothing may depend on it.
        self.by_command: dict[bytes, list[Vote]] = {}
        self.by_topic: dict[int, list[Vote]] = {}

    def table_of(self, vote: Vote) -> PageTable:
        """Return the table that stores a vote."""
        return self.long_table if vote.is_long else self.table

    def add(self, vote: Vote) -> None:
        """Index a vote whose slot is free."""
        self.table_of(vote).put(vote.number, vote)
        self.by_number[vote.number] = vote
        self.by_command.setdefault(command_bytes(vote.kind, vote.body), []).append(vote)
        for topic in vote.topics():
            self.by_topic.setdefault(topic, []).append(vote)

    def drop(self, vote: Vote) -> None:
        """Delete a vote."""
        self.table_of(vote).drop(vote.number)
        del self.by_number[vote.number]
        command = command_bytes(vote.kind, vote.body)
        self.by_command[command].remove(vote)
        if len(self.by_command[command]) == 0:
            del self.by_command[command]
        for topic in vote.topics():
            self.by_topic[topic].remove(vote)
            if len(self.by_topic[topic]) == 0:
                del self.by_topic[topic]

    def of_command(self, kind: i64, body: bytes) -> list[Vote]:
        """Return the votes for a command, as a list of the caller's own."""
        return list(self.by_command.get(command_bytes(kind, body), []))

    def of_topic(self, topic: i64) -> list[Vote]:
        """Return the votes to lift a restriction, or for an event's result, as a new list."""
        return list(self.by_topic.get(topic, []))

    def drop_key(self, key: i64) -> i64:
        """Delete the votes of a key; return how many there were."""
        count: i64 = 0
        for slot in range(records.VOTES_PER_KEY):
            vote = self.by_number.get(key * records.VOTES_PER_KEY + slot)
            if vote is not None:
                self.drop(vote)
                count += 1
        return count


class Protection(Record):
    """How many operators must agree. The record is on no page until the exchange is protected."""

    def __init__(self, pages: Pages) -> None:
        """Start unprotected."""
        self.quorum: i64 = 0
        # 1 once the keys that operators had granted for accounts are revoked.
        self.complete: i64 = 0
        self.votes: Votes = Votes(pages)
        self.table: PageTable = PageTable(pages, records.PROTECTION)
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.quorum, self.complete)


class Signing(Record):
    """Since when writes must be signed. The record is on no page before that."""

    def __init__(self, pages: Pages) -> None:
        """Start without the need for signatures."""
        self.since_index: i64 = 0
        self.since_ns: i64 = 0
        self.table: PageTable = PageTable(pages, records.SIGNING)

    def covers(self, index: i64) -> bool:
        """Return whether the log entry at `index` needs signatures."""
        return 0 < self.since_index <= index

    def require(self, since_index: i64, since_ns: i64) -> None:
        """Store the record. It never changes again."""
        self.table.put(0, self)
        self.since_index = since_index
        self.since_ns = since_ns

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, 0 if self.since_index == 0 else 1, 0)
        write_i64_le(out, self.since_index)
        write_i64_le(out, self.since_ns)


class LateLimit(Record):
    """The value of late fills and cancels that a node confirms by itself in 24 hours.

    The engine only stores it, for `node.confirmation`.
    """

    def __init__(self, pages: Pages) -> None:
        """Start with 0, on no page."""
        self.amount: i64 = 0
        self.table: PageTable = PageTable(pages, records.LATE_LIMIT)

    def set(self, amount: i64) -> None:
        """Store an amount in micro-USDC."""
        if self.table.get(0) is not None:
            self.table.drop(0)
        self.table.put(0, self)
        self.amount = amount

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.amount)

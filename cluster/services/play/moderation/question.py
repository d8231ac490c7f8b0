"""An event as the granter reads it: its records, and the titles that members see."""

from typing import NamedTuple

from quorumbook.client import Client
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.runtime.catalogue.questions import has_parts
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.catalogue.tables import Entry, Key, Kind, Subjects, entries_of
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.services.play.moderation.jobs import Job, RequestError
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import PRICE_SCALE


class Question(NamedTuple):
    """An event with all its markets, or with one that gets its result by itself."""

    event: EventRecord
    markets: list[MarketRecord]
    subjects: Subjects
    entries: dict[Key, Entry]

    @property
    def unsettled(self) -> list[MarketRecord]:
        """The markets without a final result."""
        return [one for one in self.markets if one.state not in RESOLVED]

    @property
    def trading(self) -> list[MarketRecord]:
        """The markets that are not closed yet."""
        return [one for one in self.unsettled if one.state != MarketState.CLOSED]

    @property
    def title(self) -> str:
        """The event's title, and that of a single market if it differs."""
        single = self.markets if len(self.markets) == 1 else []
        titles = [self.title_of(self.event), *map(self.title_of, single)]
        return ": ".join(dict.fromkeys(titles))

    def entry_of(self, record: EventRecord | MarketRecord) -> Entry:
        """Return what the catalogue has."""
        kind = Kind.EVENT if isinstance(record, EventRecord) else Kind.MARKET
        entry = self.entries.get((kind.value, record.number), {})
        return entry if entry.get("subject") == self.subjects.of(kind, record.number) else {}

    def title_of(self, record: EventRecord | MarketRecord) -> str:
        """Return the title of the event or of a market."""
        return self.entry_of(record).get("title") or record.name

    def parts(self) -> list[Question]:
        """Return what gets a result by itself."""
        if has_parts(self.event):
            return [self._replace(markets=[one]) for one in self.markets]
        return [self]

    def answer(self, prices: dict[int, int]) -> str:
        """Return who wins if markets have these prices; "" if they do not decide that."""
        for one in self.markets:
            if prices.get(one.number) == PRICE_SCALE:
                return self.title_of(one) if self.event.exclusive else "Yes"
        if not prices or len(prices) < len(self.markets):
            return ""
        return "no clear winner" if any(prices.values()) else "No"


async def read_question(client: Client, store: Store, event: EventRecord) -> Question:
    """Return an event with all its markets."""
    markets = await client.queries.markets(event.number)
    keys = [(Kind.EVENT.value, event.number), *((Kind.MARKET.value, one.number) for one in markets)]
    subjects = Subjects(
        client.cluster_id, {event.number: event}, {one.number: one for one in markets}
    )
    return Question(event, markets, subjects, await store.read(lambda one: entries_of(one, keys)))


async def question_of(job: Job) -> Question:
    """Return what a request is about. Raises RequestError."""
    arguments = job.request.arguments
    event = await job.client.queries.event(arguments["event"])
    # A restored exchange gives the numbers of lost events to others.
    if event is None or event.name != arguments["name"]:
        raise RequestError("this question does not exist any more")
    whole, market = (
        await read_question(job.client, job.store, event),
        arguments["body"].get("market"),
    )
    for part in whole.parts() if market else [whole]:
        if any(one.number == market or not market for one in part.markets):
            return part
    raise RequestError("this question has no such market")


async def market_of(job: Job, number: int) -> MarketRecord:
    """Return a market. Raises RequestError."""
    found = await job.client.queries.market(number)
    if found is None:
        raise RequestError(f"there is no market {number}")
    return found

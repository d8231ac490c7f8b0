"""Rejects an order whose sender has not seen the last edit of the market's texts."""

from typing import TYPE_CHECKING

from quorumbook.cluster.runtime.catalogue.tables import Kind
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.views.about import MS

if TYPE_CHECKING:
    from collections.abc import Iterable

    from quorumbook.cluster.services.web.api.services import Services


async def read_texts(services: Services, markets: Iterable[int]) -> None:
    """Read the newest texts. While the database is down, the last ones stay. Raises ClientError."""
    if unknown := [one for one in markets if one not in services.markets.markets]:
        await services.markets.load_markets(unknown)
    await services.catalogue.newest()


def refusal_after_edit(services: Services, market: int, last_edit: int) -> Problem | None:
    """Return the rejection if a market's event got an edit or a note after `last_edit`, in ms.

    Call `read_texts` first.
    """
    catalogue, known = services.catalogue, services.markets
    record = known.markets.get(market)
    event = known.events.get(record.event) if record else None
    if record is None or event is None:
        return None  # The exchange itself rejects an unknown market.
    # Renaming one answer can change what another one means, such as "Somebody else".
    times = [catalogue.edited_at(Kind.EVENT, event.number, event.name)]
    times += [
        catalogue.edited_at(Kind.MARKET, number, known.markets[number].name)
        for number in known.of_event[event.number]
    ]
    times += [note.at_ns // MS for note in known.notes.of_event(event.number)]
    if max(times) <= last_edit:
        return None
    return Problem(409, "texts_changed", "this question was edited: read it again before you trade")

"""Operations with which the operator edits the catalogue."""

from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.runtime.parsing.titles import TITLE_CHARACTERS_MAX
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.exchange.catalogue import CatalogueError, Kind
from quorumbook.cluster.services.web.exchange.sold_rules import refuse_rewritten_rules
from quorumbook.cluster.services.web.transport.http.problems import Problem, not_found

operations: Final = Operations("Catalogue")
Text = Annotated[str, Meta(max_length=20_000)]
Line = Annotated[str, Meta(max_length=500)]


class Entry(msgspec.Struct, forbid_unknown_fields=True):
    """What people read about an event or a market, as plain text. Fields that are null stay."""

    title: Annotated[str, Meta(max_length=TITLE_CHARACTERS_MAX)] | None = None
    slug: Line | None = None
    category: Line | None = None
    description: Text | None = None
    rules: Text | None = None
    source: Line | None = None
    source_url: Line | None = None


class Written(msgspec.Struct, frozen=True):
    """The whole entry."""

    title: str
    slug: str
    category: str
    description: str
    rules: str
    source: str
    source_url: str
    picture: str


@operations.put("/v1/operator/catalogue/{kind}/{number:int}", Access.OPERATOR, for_play_money=True)
async def write_catalogue(call: Call, body: Entry) -> Written:
    """Describe an event or a market. `kind` is `event` or `market`."""
    services, number = call.services, call.path["number"]
    await services.owners.current()
    await services.markets.fresh()
    events, markets = services.markets.events, services.markets.markets
    try:
        kind = Kind(call.path["kind"])
    except ValueError:
        raise not_found("kind: it is event or market") from None
    await services.load(kind, [number])
    if number not in (events if kind is Kind.EVENT else markets):
        raise not_found(kind.value)
    given = msgspec.structs.asdict(body)
    changes = {name: text for name, text in given.items() if text is not None}
    try:
        if "rules" in changes:
            client, subjects = services.exchange.client, services.subjects()
            old = services.catalogue.about(kind, number, subjects.name(kind, number)).rules
            await refuse_rewritten_rules(client, subjects, (kind, number), old, changes["rules"])
        entry = await services.catalogue.write(kind, number, changes)
    except CatalogueError as error:
        raise Problem(422, "entry_invalid", str(error)) from error
    return Written(**entry)

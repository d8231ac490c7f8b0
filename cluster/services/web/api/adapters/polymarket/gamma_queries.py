"""The parameters of Polymarket's Gamma API. Those that are not here are refused."""

from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.transport.http.lists import Search

Limit = Annotated[int, Meta(ge=1, le=500)]
Offset = Annotated[int, Meta(ge=0, le=1 << 31)]
Amount = Annotated[float, Meta(ge=0, le=1e18)]
Range = tuple[float | None, float | None]


class Options(msgspec.Struct, frozen=True, kw_only=True):
    """Requests for more or other content.

    They change nothing: tags always come, texts have one language, and the rest does not exist.
    """

    include_tag: bool = False
    include_chat: bool = False
    include_template: bool = False
    include_best_lines: bool = False
    include_children: bool = False
    related_tags: bool = False
    decimalized: bool = False
    locale: str = ""


class Absent(Options, frozen=True, kw_only=True):
    """Filters for properties that no event or market has here. Nothing matches them."""

    archived: bool = False
    featured: bool = False
    cyom: bool = False
    live: bool = False
    rfq_enabled: bool = False
    recurrence: str = ""
    partner_slug: str = ""
    parent_event_id: str = ""
    event_date: str = ""
    event_week: str = ""
    game_id: tuple[str, ...] = ()
    series_id: tuple[str, ...] = ()
    created_by: tuple[str, ...] = ()
    sports_market_types: tuple[str, ...] = ()
    market_maker_address: tuple[str, ...] = ()
    position_ids: tuple[str, ...] = ()
    onchain_event_ids: tuple[str, ...] = ()
    request_ids: tuple[str, ...] = ()


ABSENT: Final = [one for one in Absent.__struct_fields__ if one not in Options.__struct_fields__]


class ListQuery(Absent, frozen=True, kw_only=True):
    """Filters, order and page of events or markets. All filters must hold."""

    id: tuple[str, ...] = ()
    slug: tuple[str, ...] = ()
    active: bool | None = None
    closed: Annotated[str, Meta(pattern="^([Tt]rue|TRUE|[Ff]alse|FALSE|[01]|any)$")] = ""
    version: tuple[Literal["v1", "v2"], ...] = ("v1",)
    tag_id: tuple[str, ...] = ()
    tag_slug: str = ""
    rewards_min_size: Amount = 0
    tag_match: Literal["any", "all"] = "any"
    exclude_tag_id: tuple[str, ...] = ()
    start_date_min: str = ""
    start_date_max: str = ""
    end_date_min: str = ""
    end_date_max: str = ""
    start_time_min: str = ""
    start_time_max: str = ""
    order: str = ""
    ascending: bool | None = None
    limit: Limit | None = None
    offset: Offset = 0
    after_cursor: str = ""

    @property
    def closed_states(self) -> set[bool]:
        """Whether the wanted rows are closed: both for `any`, and nothing if it is not given."""
        if self.closed == "any":
            return {True, False}
        return {self.closed.lower() in {"true", "1"}} if self.closed else set()


class EventsQuery(ListQuery, frozen=True, kw_only=True):
    """Which events."""

    title_search: str = ""
    volume_min: Amount | None = None
    volume_max: Amount | None = None
    liquidity_min: Amount | None = None
    liquidity_max: Amount | None = None


class MarketsQuery(ListQuery, frozen=True, kw_only=True):
    """Which markets."""

    condition_ids: tuple[str, ...] = ()
    question_ids: tuple[str, ...] = ()
    clob_token_ids: tuple[str, ...] = ()
    uma_resolution_status: str = ""
    volume_num_min: Amount | None = None
    volume_num_max: Amount | None = None
    liquidity_num_min: Amount | None = None
    liquidity_num_max: Amount | None = None


class SearchQuery(Options, frozen=True, kw_only=True):
    """Words to look for. `cache` and `optimized` change nothing, and there are no profiles."""

    q: Search
    page: Annotated[int, Meta(ge=1, le=1 << 20)] = 1
    limit_per_type: Limit = 100
    events_status: Literal["active", "closed", "resolved", "all"] = "all"
    events_tag: tuple[str, ...] = ()
    exclude_tag_id: tuple[str, ...] = ()
    keep_closed_markets: bool = True
    recurrence: str = ""
    sort: str = "volume"
    ascending: bool = False
    search_tags: bool = False
    search_profiles: bool = False
    cache: bool = False
    optimized: bool = False


class TagsQuery(Options, frozen=True, kw_only=True):
    """Which tags. None is in a carousel."""

    is_carousel: bool = False
    order: Literal["id", "label", "slug"] = "label"
    ascending: bool = True
    limit: Limit = 100
    offset: Offset = 0

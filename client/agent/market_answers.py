"""Events and markets as the tools show them. Released programs pass them in as JSON."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Final

from quorumbook.client.agent.answers import TEXT_MAX, complement, present, untrusted, utc
from quorumbook.client.search_words import fold
from quorumbook.client.web.answers import Event, Market
from quorumbook.client.web.requests import ApiError, Json, WebApi
from quorumbook.client.web.values import read

_TRADING: Final = frozenset({"open", "auction", "uncrossing", "halted"})
_MEANINGS: Final = {
    "post_only": "Trading is paused for {}: these tools can only cancel orders.",
    "cancel_only": "Trading is paused for {}: you can only cancel orders.",
    "stopped": "Trading is halted by a kill switch for {}: open orders are cancelled.",
    "halted": "Trading is halted for {}: you can neither place nor cancel orders.",
}
"""The strictest last."""
_SUBJECTS: Final = {"exchange": "the whole exchange", "account": "your account"}
_NEVER: Final = 1 << 62


async def read_pauses(api: WebApi, market: int = 0) -> list[Json]:
    """Return the exchange's pauses, or those that cover the agent in a market. Raises ApiError."""
    try:
        return list((await api.get("/v1/pauses", market=market))["data"])
    except ApiError as error:
        if error.code == "not_found":  # The exchange is older than these tools.
            return []
        raise


def halt_in(pauses: list[Json], market: Market | Json | None = None) -> str | None:
    """Return in words what keeps the agent from trading in a market, or else in all."""
    known = read(market, Market) if market else None
    covering = [
        one
        for one in pauses
        if one["what"] in _SUBJECTS
        or (known and one["id"] == (known.event if one["what"] == "event" else known.id))
    ]
    if known and (known.state not in _TRADING or known.proposal):
        return None
    if known and known.state == "halted":
        covering.append({"what": "market", "level": "cancel_only"})
    if not covering:
        return None
    pause = max(covering, key=lambda one: list(_MEANINGS).index(one["level"]))
    return _MEANINGS[pause["level"]].format(_SUBJECTS.get(pause["what"], f"this {pause['what']}"))


def titles(market: Market | Json) -> dict[str, str]:
    """Return the title of a market, that of its event if it differs, and the names of its sides."""
    market = read(market, Market)
    event = market.event_name if market.event_name != market.name else None
    return untrusted(event=event, title=market.name, **_sides(market))


def titles_in(markets: Mapping[int, Market], number: int | None) -> Json:
    """Return the field with the titles of a market in a list; nothing if it is not known."""
    return {"untrusted": titles(markets[number])} if number and number in markets else {}


def in_words(market: Market, outcome: str = "") -> str:
    """Return a market for the owner: its titles in quotes, and what its sides or one stand for."""
    named = titles(market)
    title = " / ".join(named[one] for one in ("event", "title") if one in named)
    sides = [
        f'{one.upper()} is "{name}"'
        for one in ((outcome,) if outcome else ("yes", "no"))
        if (name := named.get(f"{one}_is"))
    ]
    return f'"{title}"' + f" ({', '.join(sides)})" * bool(sides)


def _sides(market: Market) -> dict[str, str]:
    names = market.sides or (("Up", "Down") if market.up_or_down else ())
    return dict(zip(("yes_is", "no_is"), names, strict=False))


def condition(market: Market | Json, pauses: list[Json]) -> Json:
    """Return what a trader must know of a market besides its prices."""
    market = read(market, Market)
    halt = halt_in(pauses, market)
    return present(
        state="halted" if halt else market.state,
        stage=None if market.stage == "trading" else market.stage,
        halt=halt,
        rules_changed=market.rules_changed or None,
        notes_on_rules=[note.text for note in market.notes or ()] or None,
        opens=utc(market.opens_at) if market.state in {"created", "auction"} else None,
        closes=utc(market.closes_at),
        match_starts=utc(market.starts_at),
        proposed_yes_payout=market.proposal and market.proposal.price,
        yes_payout=market.result,
    )


def short_market(market: Market | Json, pauses: list[Json]) -> Json:
    """Return a market as lists show it."""
    market = read(market, Market)
    return present(
        market=market.id,
        untrusted=untrusted(title=market.name, **_sides(market)),
        **condition(market, pauses),
        buy_yes=market.ask,
        buy_no=complement(market.bid),
    )


def whole_market(market: Market | Json, event: Event | Json, pauses: list[Json]) -> Json:
    """Return a market with its texts and terms."""
    market, event = read(market, Market), read(event, Event)
    texts = {
        "description": market.description or event.description,
        "rules": market.rules or event.rules,
        "source": market.source or event.source,
    }
    if event.rules != texts["rules"]:
        texts["event_rules"] = event.rules
    changes = {f"event_{one.field}": one for one in event.text_changes}
    changes |= {one.field: one for one in market.text_changes}
    texts |= {f"{name}_before": one.before for name, one in changes.items()}
    proposal, period = market.proposal, market.series or event.series
    return short_market(market, pauses) | present(
        untrusted=untrusted(
            TEXT_MAX,
            event=event.name if event.name != market.name else None,
            title=market.name,
            **_sides(market),
            price_to_beat=market.price_to_beat,
            **texts,
        ),
        changed_after_trading_began={name: utc(one.changed_at) for name, one in changes.items()}
        or None,
        event=market.event,
        last_yes_price=market.last_price,
        tick=market.tick,
        taker_delay_ms=market.taker_delay_ms or None,
        least_shares=market.least_shares,
        taker_fee_bps=market.fee.taker_bps,
        volume_shares=market.volume,
        period_starts=period and utc(period.starts_at),
        period_ends=period and utc(period.ends_at),
        proposal_is_disputed=(proposal and proposal.disputed) or None,
        proposal_is_final_at=proposal and utc(proposal.final_at),
    )


def short_event(event: Event | Json, markets: Sequence[Market | Json], pauses: list[Json]) -> Json:
    """Return an event as a search shows it, with these of its markets."""
    event = read(event, Event)
    return present(
        event=event.id,
        untrusted=untrusted(title=event.name, category=event.category),
        exactly_one_market_wins=event.kind != "independent" or None,
        closes=utc(event.closes_at),
        markets=[short_market(one, pauses) for one in markets],
        # `list_markets` shows a match's spread, total and maps under this number.
        event_with_spread_and_total=event.lines[0].event if event.lines else None,
        more_markets=len(event.markets) - len(markets) or None,
    )


def chosen_markets(event: Json, words: list[str], most: int, *, by_closing: bool) -> list[Json]:
    """Return the markets that a search shows: those that it names, and then the likeliest."""

    def rank(market: Json) -> tuple[int, int, bool, int, Decimal]:
        title = fold(market["name"])
        proposed = (market.get("proposal") or {}).get("price")
        chance = (
            market["result"] or proposed or market["bid"] or market["last_price"] or market["ask"]
        )
        return (
            -sum(word in title.split() for word in words),
            -sum(word in title for word in words),
            market["state"] not in _TRADING or proposed is not None,
            (market["closes_at"] or _NEVER) if by_closing else 0,
            -Decimal(chance or 0),
        )

    chosen = sorted(event["markets"], key=rank)[:most]
    if by_closing:
        return sorted(chosen, key=lambda one: rank(one)[2:])
    return sorted(chosen, key=lambda one: one["id"])

"""Scenario statements about the lifecycle of markets and events, such as times and pauses."""

import re

from quorumbook.node.domain.terms import PauseLevel, PauseScope
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.scenarios.amounts import LOT_DIGITS, PRICE_DIGITS, TIME_DIGITS, parse
from tests.support.scenarios.statements import NOBODY, Meaning, Names, sentence
from tests.support.signed_writes import secret_of

LEVELS = {
    "none": PauseLevel.NONE,
    "post-only": PauseLevel.POST_ONLY,
    "cancel-only": PauseLevel.CANCEL_ONLY,
    "halted": PauseLevel.HALTED,
    "asleep": 9,
}
LEVEL_NAMES = {int(level): name for name, level in LEVELS.items()}


@sentence(
    r"schedules (?P<market>\w+)(?: to open at (?P<opens>\S+))?"
    r"(?: (?:and|to) close at (?P<closes>\S+))?"
    r"(?:,? (?:and its game to|its game to) start at (?P<starts>\S+))?"
)
def _schedule(names: Names, _: str, match: re.Match[str]) -> Meaning:
    times = (parse(match[name] or "0", TIME_DIGITS) for name in ("opens", "closes", "starts"))
    return Meaning(life.MarketTimes(names.market(match["market"]), *times))


@sentence(r"calls(?P<off> off)? (?P<market>\w+)(?: at (?P<begins>\S+))?")
def _call(names: Names, _: str, match: re.Match[str]) -> Meaning:
    begins = -1 if match["off"] else parse(match["begins"] or "0", TIME_DIGITS)
    return Meaning(life.AuctionCall(names.market(match["market"]), begins))


@sentence(
    r"pauses (?P<what>venue|event|market|account|planet)(?: (?P<name>\w+))?"
    r" at (?P<level>\S+)"
)
def _pause(names: Names, _: str, match: re.Match[str]) -> Meaning:
    scope = scope_of(match["what"])
    subject = subject_of(names, scope, match["name"])
    return Meaning(life.Pause(scope, subject, LEVELS[match["level"]]))


def scope_of(word: str) -> int:
    """Return the scope that a word names, or the invalid scope 9."""
    return PauseScope.__members__.get(word.upper(), 9)


def subject_of(names: Names, scope: int, name: str | None) -> int:
    """Return the number of a pause's subject, or 0 if none is named."""
    known = {
        PauseScope.EVENT: names.events,
        PauseScope.MARKET: names.markets,
        PauseScope.ACCOUNT: names.accounts,
    }
    return known.get(PauseScope(scope), {}).get(name, NOBODY) if name and scope < NOBODY else 0


@sentence(
    r"(?:for (?P<owner>\w+) )?"
    r"converts (?P<size>\S+) NO of (?P<markets>\w+(?: and \w+)*) in (?P<event>\w+)"
)
def _convert(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    # The markets of the event that scenarios convert in are the first ones: ordinal = number - 1.
    ordinals = [
        names.market(name) - 1 for name in match["markets"].split(" and ") if name != "nothing"
    ]
    owner = names.account(match["owner"] or speaker)
    event, lots = names.events.get(match["event"], NOBODY), parse(match["size"], LOT_DIGITS)
    return Meaning(life.Convert(owner, event, lots, tuple(ordinals)))


@sentence(r"(?:for (?P<owner>\w+) )?merges (?P<size>\S+) YES of every outcome of (?P<event>\w+)")
def _merge_outcomes(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    event, lots = names.events.get(match["event"], NOBODY), parse(match["size"], LOT_DIGITS)
    account = names.account(match["owner"] or speaker)
    return Meaning(life.MergeOutcomes(account, event, lots))


@sentence(r"names (?P<market>\w+) (?P<name>\w+|\"\")")
def _name(names: Names, _: str, match: re.Match[str]) -> Meaning:
    name = match["name"].strip('"')
    return Meaning(life.OutcomeName(names.market(match["market"]), name.encode()))


@sentence(r"resolves event (?P<event>\w+): (?P<winner>\w+) wins")
def _resolve_event(names: Names, _: str, match: re.Match[str]) -> Meaning:
    event = names.events.get(match["event"], NOBODY)
    return Meaning(life.EventResolve(event, names.market(match["winner"])))


@sentence(r"closes event (?P<event>\w+) up to (?P<last>\w+)")
def _close_event(names: Names, _: str, match: re.Match[str]) -> Meaning:
    event = names.events.get(match["event"], NOBODY)
    return Meaning(life.EventClose(event, names.market(match["last"])))


@sentence(
    r"proposes for event (?P<event>\w+) of (?P<markets>[\w ]+): "
    r"(?:(?P<winners>[\w ]+) wins|no result)(?: on (?P<evidence>\w+))?"
)
def _propose_event(names: Names, _: str, match: re.Match[str]) -> Meaning:
    event, markets = names.events.get(match["event"], NOBODY), match["markets"].split()
    winners = [name for name in (match["winners"] or "").split() if name != "nobody"]
    places = tuple(markets.index(name) if name in markets else len(markets) for name in winners)
    seen, voids = (names.market(markets[-1]), len(markets)), int(not match["winners"])
    return Meaning(life.EventPropose(event, *seen, places, voids, evidence_of(match["evidence"])))


@sentence(r"creates placeholder (?P<name>\w+) in (?P<event>\w+)")
def _create_placeholder(names: Names, _: str, match: re.Match[str]) -> Meaning:
    event = names.events.get(match["event"], NOBODY)
    return Meaning(c.MarketCreate(event, 100, name=b""), names.markets, match["name"])


@sentence(r"(?P<verb>proposes|decides) (?P<market>\w+) at (?P<price>\S+)(?: on (?P<evidence>\w+))?")
def _propose(names: Names, _: str, match: re.Match[str]) -> Meaning:
    kind = life.Propose if match["verb"] == "proposes" else life.Decide
    price = parse(match["price"], PRICE_DIGITS)
    return Meaning(kind(names.market(match["market"]), price, evidence_of(match["evidence"])))


@sentence(r"disputes (?P<market>\w+)(?: on (?P<evidence>\w+))?")
def _dispute(names: Names, _: str, match: re.Match[str]) -> Meaning:
    return Meaning(life.Dispute(names.market(match["market"]), evidence_of(match["evidence"])))


@sentence(
    r"attests (?:for (?P<resolver>\w+) )?(?P<market>\w+) at (?P<price>\S+)"
    r"(?: on (?P<evidence>\w+))?(?: in round (?P<turn>\d+))?"
)
def _attest(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    command = life.Attest(
        names.market(match["market"]),
        parse(match["price"], PRICE_DIGITS),
        names.key(match["resolver"] or speaker),
        int(match["turn"] or 0),
        evidence_of(match["evidence"]),
    )
    return Meaning(command)


@sentence(r"creates event (?P<name>\w+|\"\") with key (?P<key>-?\d+)")
def _create_event_once(names: Names, _: str, match: re.Match[str]) -> Meaning:
    name = match["name"].strip('"')
    return Meaning(life.EventCreateOnce(name.encode(), key=int(match["key"])), names.events, name)


@sentence(r"creates market (?P<name>\w+) in (?P<event>\w+) with key (?P<key>-?\d+)")
def _create_market_once(names: Names, _: str, match: re.Match[str]) -> Meaning:
    event, name = names.events.get(match["event"], NOBODY), match["name"]
    command = life.MarketCreateOnce(event, 100, name=name.encode(), key=int(match["key"]))
    return Meaning(command, names.markets, name)


@sentence(
    r"sets the terms of (?P<market>\w+):(?: window (?P<window>-?\d+))?"
    r"(?: quorum (?P<quorum>-?\d+))?(?: rules (?P<rules>\w+))?"
)
def _set_terms(names: Names, _: str, match: re.Match[str]) -> Meaning:
    terms = (int(match["window"] or -1), int(match["quorum"] or 0), evidence_of(match["rules"]))
    return Meaning(life.MarketTerms(names.market(match["market"]), *terms))


def evidence_of(word: str | None) -> bytes:
    """Return a hash that a word stands for."""
    return (word or "").encode().ljust(32, b"\0")


@sentence(
    r"relays (?P<resolver>\w+): (?P<market>\w+) at (?P<price>\S+), named (?P<name>\w+), "
    r"closed at (?P<time>\d+)"
)
def _attest_with_terms(names: Names, _: str, match: re.Match[str]) -> Meaning:
    result = (names.market(match["market"]), parse(match["price"], PRICE_DIGITS))
    terms = (match["name"].encode(), int(match["time"]) * 10**9)
    return Meaning(life.AttestWithTerms(*result, secret_of(match["resolver"]), *terms))

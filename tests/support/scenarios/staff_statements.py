"""Scenario statements about market staff, notes, eliminations and the exchange's maker."""

import re

from quorumbook.node.domain.records import VOTES_PER_KEY
from quorumbook.node.domain.vote_ids import id_of
from tests.support.commands import lifecycle as life
from tests.support.commands import staff
from tests.support.engine.venue_driver import address_of
from tests.support.scenarios.amounts import MICRO_DIGITS, PRICE_DIGITS, TIME_DIGITS, parse
from tests.support.scenarios.statements import NOBODY, Meaning, Names, sentence


def _event(names: Names, match: re.Match[str]) -> int:
    return names.events.get(match["event"], NOBODY)


def _markets(names: Names, listed: str | None) -> tuple[int, ...]:
    return tuple(map(names.market, (listed or "").split()))


def _name(match: re.Match[str]) -> bytes:
    return b"" if match["name"] == "nobody" else match["name"].encode()


@sentence(r"appoints (?P<name>\w+)")
def _appoint(names: Names, _: str, match: re.Match[str]) -> Meaning:
    return Meaning(staff.StaffAppoint(names.key(match["name"]), _name(match)))


@sentence(r"lets staff decide (?P<collateral>\S+) and fund (?P<budget>\S+)")
def _set_limits(_: Names, __: str, match: re.Match[str]) -> Meaning:
    amounts = (parse(match[name], MICRO_DIGITS) for name in ("collateral", "budget"))
    return Meaning(staff.StaffLimitsSet(*amounts))


@sentence(r"makes (?P<owner>\w+) the maker")
def _set_maker(names: Names, _: str, match: re.Match[str]) -> Meaning:
    return Meaning(staff.MakerSet(address_of(names.account(match["owner"]))))


@sentence(r"lists (?P<kind>independent|exclusive|augmented) event (?P<name>\w+)")
def _list_event(names: Names, _: str, match: re.Match[str]) -> Meaning:
    kind = ("independent", "exclusive", "augmented").index(match["kind"])
    command = life.EventCreateOnce(exclusive=kind, key=len(names.events) + 1)
    return Meaning(command, names.events, match["name"])


@sentence(r"lists (?P<what>market|placeholder) (?P<name>\w+) in (?P<event>\w+)")
def _list_market(names: Names, _: str, match: re.Match[str]) -> Meaning:
    name = match["name"].encode() if match["what"] == "market" else b""
    command = life.MarketCreateOnce(
        _event(names, match), 100, name=name, key=len(names.markets) + 1
    )
    return Meaning(command, names.markets, match["name"])


@sentence(r"funds (?P<market>\w+) with (?P<liquidity>\S+) at (?P<price>\S+)")
def _fund(names: Names, _: str, match: re.Match[str]) -> Meaning:
    terms = (parse(match["liquidity"], MICRO_DIGITS), parse(match["price"], PRICE_DIGITS))
    return Meaning(staff.MakerFund(names.market(match["market"]), *terms))


@sentence(r"(?P<verb>stops|restarts) the maker in (?P<event>\w+)(?: about (?P<market>\w+))?")
def _pause_maker(names: Names, _: str, match: re.Match[str]) -> Meaning:
    about = names.market(match["market"]) if match["market"] else 0
    return Meaning(staff.MakerPause(_event(names, match), int(match["verb"] == "stops"), about))


@sentence(
    r"gives in (?P<event>\w+)(?: the price (?P<price>\S+) to (?P<markets>[\w ]+?))?"
    r"(?: and takes back (?P<withdrawn>[\w ]+))?"
)
def _propose_markets(names: Names, _: str, match: re.Match[str]) -> Meaning:
    lists = (_markets(names, match["markets"]), _markets(names, match["withdrawn"]))
    price = parse(match["price"] or "0", PRICE_DIGITS)
    return Meaning(staff.MarketsPropose(_event(names, match), *lists, price, b"evidence"))


@sentence(r"clarifies (?P<event>\w+)(?: about (?P<market>\w+))? with (?P<note>\w+)")
def _clarify(names: Names, _: str, match: re.Match[str]) -> Meaning:
    about = names.market(match["market"]) if match["market"] else 0
    note = b"" if match["note"] == "nothing" else match["note"].encode()
    return Meaning(staff.EventClarify(_event(names, match), note, about))


@sentence(r"reopens event (?P<event>\w+)")
def _reopen(names: Names, _: str, match: re.Match[str]) -> Meaning:
    return Meaning(staff.EventReopen(_event(names, match)))


@sentence(
    r"postpones (?P<event>\w+) up to (?P<last>\w+): "
    r"closes (?P<closes>\S+)(?: starts (?P<starts>\S+))?"
)
def _postpone(names: Names, _: str, match: re.Match[str]) -> Meaning:
    times = (parse(match[name] or "0", TIME_DIGITS) for name in ("closes", "starts"))
    return Meaning(staff.EventTimes(_event(names, match), names.market(match["last"]), *times))


@sentence(r"adds (?P<name>\w+) as (?P<market>\w+)")
def _add_outcome(names: Names, _: str, match: re.Match[str]) -> Meaning:
    return Meaning(staff.OutcomeAdd(names.market(match["market"]), _name(match)))


@sentence(r"halts event (?P<event>\w+)")
def _halt_event(names: Names, _: str, match: re.Match[str]) -> Meaning:
    return Meaning(staff.EventHalt(_event(names, match)))


@sentence(r"withdraws the results of (?P<event>\w+)")
def _withdraw_results(names: Names, _: str, match: re.Match[str]) -> Meaning:
    return Meaning(staff.ResultsWithdraw(_event(names, match), evidence=b"evidence"))


@sentence(r"lets (?P<market>\w+) win in (?P<event>\w+) and halts (?P<other>\w+)")
def _take_step(names: Names, _: str, match: re.Match[str]) -> Meaning:
    result = staff.MarketsPropose(
        _event(names, match), _markets(names, match["market"]), (), 10_000
    )
    halt = staff.EventHalt(names.events.get(match["other"], NOBODY))
    return Meaning(staff.EventStep((result, halt)))


@sentence(r"halts events (?P<event>\w+) and (?P<other>\w+) in one step")
def _halt_in_step(names: Names, _: str, match: re.Match[str]) -> Meaning:
    halts = (staff.EventHalt(names.events[match[name]]) for name in ("event", "other"))
    return Meaning(staff.EventStep(tuple(halts)))


@sentence(r"ends the vote of (?P<name>\w+)")
def _end_vote(names: Names, _: str, match: re.Match[str]) -> Meaning:
    """End the first vote of a key. If it has none, name one that does not exist."""
    number = names.key_number(names.key(match["name"])) * VOTES_PER_KEY
    vote = names.state().protection.votes.by_number.get(number)
    return Meaning(staff.VoteEnd(number, id_of(vote.kind, vote.body) if vote else 0))

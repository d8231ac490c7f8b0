"""Scenario statements that set fees, tick sizes and price bands."""

import re

from quorumbook.node.domain.terms import FeeShape
from tests.support.commands import rules as r
from tests.support.scenarios.amounts import (
    LOT_DIGITS,
    MICRO_DIGITS,
    PRICE_DIGITS,
    TIME_DIGITS,
    parse,
)
from tests.support.scenarios.statements import NOBODY, Meaning, Names, sentence


@sentence(
    r"makes (?P<shape>flat |odd )?schedule (?P<name>\w+)(?: taker (?P<taker>-?\d+))?"
    r"(?: maker (?P<maker>-?\d+))?(?: rebate (?P<rebate>-?\d+))?(?: cap (?P<cap>\S+))?"
)
def _create_schedule(names: Names, _: str, match: re.Match[str]) -> Meaning:
    shapes = {None: FeeShape.SHAPED, "flat ": FeeShape.FLAT, "odd ": 9}
    command = r.ScheduleCreate(
        int(match["taker"] or 0),
        int(match["maker"] or 0),
        shapes[match["shape"]],
        int(match["rebate"] or 0),
        parse(match["cap"] or "0", MICRO_DIGITS),
    )
    return Meaning(command, names.schedules, match["name"])


@sentence(r"gives (?P<market>\w+) schedule (?P<name>\w+)")
def _assign_schedule(names: Names, _: str, match: re.Match[str]) -> Meaning:
    schedule = names.schedules.get(match["name"], NOBODY)
    return Meaning(r.ScheduleAssign(names.market(match["market"]), schedule))


@sentence(
    r"gives (?P<market>\w+) the tick (?P<tick>\S+)(?:, under (?P<edge>\S+) (?P<edge_tick>\S+))?"
    r"(?:, at least (?P<lots>\S+) shares)?(?:, worth (?P<value>\S+))?"
)
def _set_grid(names: Names, _: str, match: re.Match[str]) -> Meaning:
    command = r.GridSet(
        names.market(match["market"]),
        parse(match["tick"], PRICE_DIGITS),
        parse(match["edge"] or "0", PRICE_DIGITS),
        parse(match["edge_tick"] or "0", PRICE_DIGITS),
        parse(match["lots"] or "0", LOT_DIGITS),
        parse(match["value"] or "0", MICRO_DIGITS),
    )
    return Meaning(command)


@sentence(
    r"guards (?P<market>\w+):(?: reference (?P<reference>\S+))?(?: band (?P<band>\S+))?"
    r"(?: move (?P<move>\S+))?(?: in (?P<window>\S+))?(?: pauses (?P<pause>\S+))?"
)
def _set_guards(names: Names, _: str, match: re.Match[str]) -> Meaning:
    command = r.GuardsSet(
        names.market(match["market"]),
        parse(match["reference"] or "0", PRICE_DIGITS),
        parse(match["band"] or "0", PRICE_DIGITS),
        parse(match["move"] or "0", PRICE_DIGITS),
        parse(match["window"] or "0", TIME_DIGITS),
        parse(match["pause"] or "0", TIME_DIGITS),
    )
    return Meaning(command)


@sentence(r"switches to rules (?P<version>\d+)")
def _set_rules(_: Names, __: str, match: re.Match[str]) -> Meaning:
    return Meaning(r.RulesSet(int(match["version"])))


@sentence(r"names (?P<name>\w+) the fee account")
def _name_fee_account(names: Names, _: str, match: re.Match[str]) -> Meaning:
    return Meaning(r.FeeAccountName(names.account(match["name"])))


@sentence(r"delays takers in (?P<market>\w+) by (?P<seconds>\S+)")
def _set_taker_delay(names: Names, _: str, match: re.Match[str]) -> Meaning:
    delay_ns = parse(match["seconds"], TIME_DIGITS)
    return Meaning(r.TakerDelaySet(names.market(match["market"]), delay_ns))


@sentence(r"allows late fills of (?P<amount>\S+)")
def _set_late_limit(_: Names, __: str, match: re.Match[str]) -> Meaning:
    return Meaning(r.LateLimitSet(parse(match["amount"], MICRO_DIGITS)))

"""Sentences about parlays, heartbeats and rate factors."""

import re

from quorumbook.node.domain.terms import (
    LegResult,
    ParlayState,
)
from tests.support.commands import accounts as a
from tests.support.commands import parlays as bets
from tests.support.scenarios.amounts import LOT_DIGITS, PRICE_DIGITS, TIME_DIGITS, parse, price
from tests.support.scenarios.statements import NOBODY, Meaning, Names, sentence


def describe_parlay(names: Names, name: str) -> str:
    """Describe a parlay's state, its final price if it has one, and the results of its legs."""
    parlay = names.state().parlays.get(names.market(name))
    if parlay is None:
        return "deleted"
    final = f" at {price(parlay.final_price)}" if parlay.final_price else ""
    legs = (LegResult(parlay.result(leg)).name.lower() for leg in range(parlay.leg_count))
    return f"{ParlayState(parlay.state).name}{final}: {', '.join(legs)}"


def _address(names: Names, name: str) -> bytes:
    account = names.state().account(names.account(name))
    return name.encode().ljust(20, b"*") if account is None else bytes(account.address)


def _new_id(names: Names, label: str = "") -> int:
    names.next_client_order_id += 1
    names.client_orders[label] = names.next_client_order_id
    return names.next_client_order_id


@sentence(r"lets (\w+) sell (-?\d+) parlays(?: with schedule (\w+))?(?: as (\w+))?")
def _house(names: Names, _: str, match: re.Match[str]) -> Meaning:
    schedule = names.schedules.get(match[3], NOBODY) if match[3] else 0
    command = bets.HouseSet(_address(names, match[1]), int(match[2]), schedule)
    return Meaning(command, names.accounts if match[4] else None, match[4] or "")


@sentence(r"for (\w+) bets (\S+) @ (\S+) on (.*?)(?: as (\w+))?")
def _bet(names: Names, _: str, match: re.Match[str]) -> Meaning:
    legs = tuple(
        (names.market(market) * (-1 if no else 1), parse(paid, PRICE_DIGITS))
        for no, market, paid in re.findall(r"(not )?(\w+) ([\d.]+)", match[4])
    )
    label = match[5] or "last"
    bid = (parse(match[3], PRICE_DIGITS), parse(match[2], LOT_DIGITS), _new_id(names, label))
    return Meaning(bets.ParlayPlace(names.account(match[1]), legs, *bid), names.markets, label)


@sentence(r"for (\w+) cashes out (\w+) @ (\S+)")
def _cash_out(names: Names, _: str, match: re.Match[str]) -> Meaning:
    sale = (parse(match[3], PRICE_DIGITS), _new_id(names, match[2]))
    return Meaning(bets.ParlayCashOut(names.account(match[1]), names.market(match[2]), *sale))


@sentence(r"for (\w+) (accepts|declines) (\w+)(?: for reason (\d+))?(?: because of (\w+))?")
def _answer(names: Names, _: str, match: re.Match[str]) -> Meaning:
    parlay = names.state().parlays.get(names.market(match[3]))
    order = (names.account(match[1]), names.market(match[3]), parlay.order_id if parlay else 0)
    if match[2] == "accepts":
        return Meaning(bets.ParlayAccept(*order, _new_id(names)))
    leg = names.market(match[5]) if match[5] else 0
    return Meaning(bets.ParlayDecline(*order, int(match[4] or 1), leg))


@sentence(r"(?:for (\w+) )?keeps its orders(?: with tag (-?\d+))? for (\S+)")
def _keep_alive(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    account = names.account(match[1] or speaker)
    return Meaning(a.KeepAlive(account, parse(match[3], TIME_DIGITS), int(match[2] or 0)))


@sentence(r"multiplies the rate of (\w+) by (\d+)")
def _rate(names: Names, _: str, match: re.Match[str]) -> Meaning:
    return Meaning(a.RateSet(_address(names, match[1]), int(match[2])))

"""Scenario statements about order groups."""

import re

from quorumbook.node.domain.commands import OWNER_IN_PERSON
from tests.support.commands import orders as o
from tests.support.scenarios.amounts import LOT_DIGITS, parse
from tests.support.scenarios.statements import Meaning, Names, sentence

KINDS = {"resets": o.OrderGroupReset, "triggers": o.OrderGroupTrigger}
_BY = r"(?P<in_person> in person)?"


def _named(match: re.Match[str]) -> int:
    return int(match["group"]) + (OWNER_IN_PERSON if match["in_person"] else 0)


@sentence(r"(?:for (?P<owner>\w+) )?limits group (?P<group>-?\d+) to (?P<shares>-?[\d.]+)" + _BY)
def _limit(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    account = names.account(match["owner"] or speaker)
    return Meaning(o.OrderGroupSet(account, _named(match), parse(match["shares"], LOT_DIGITS)))


@sentence(r"(?:for (?P<owner>\w+) )?deletes group (?P<group>-?\d+)")
def _delete(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    account = names.account(match["owner"] or speaker)
    return Meaning(o.OrderGroupSet(account, int(match["group"]), 0))


@sentence(r"(?:for (?P<owner>\w+) )?(?P<verb>resets|triggers) group (?P<group>-?\d+)" + _BY)
def _reset(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    account = names.account(match["owner"] or speaker)
    return Meaning(KINDS[match["verb"]](account, _named(match)))

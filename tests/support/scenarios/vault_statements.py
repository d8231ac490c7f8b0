"""Scenario statements about the vault, by operators and by replicas, whose reports may be false."""

import re

from tests.support.commands.vault import BatchSign, InboxSeen, VaultBind, VaultSeen
from tests.support.scenarios.amounts import MICRO_DIGITS, parse
from tests.support.scenarios.statements import Meaning, Names, sentence


@sentence(r"binds a vault(?: on chain (?P<chain>-?\d+))?")
def _bind(_: Names, __: str, match: re.Match[str]) -> Meaning:
    return Meaning(VaultBind(int(match["chain"] or 1)))


@sentence(
    r"sees entry (?P<index>-?\d+): (?P<name>\w+) deposits (?P<amount>\S+)"
    r"(?: as number (?P<holder>\d+))?(?: kind (?P<kind>\d+))?"
)
def _see(_: Names, __: str, match: re.Match[str]) -> Meaning:
    amount = parse(match["amount"], MICRO_DIGITS).to_bytes(32, "big")
    owner = match["name"].encode().ljust(20, b".")
    entry = (int(match["index"]), int(match["kind"] or 1), int(match["holder"] or 2), owner)
    return Meaning(InboxSeen(*entry, amount, bytes(32)))


@sentence(r"signs batch (?P<number>\d+)(?: as (?P<digest>\w+))?")
def _sign(_: Names, __: str, match: re.Match[str]) -> Meaning:
    digest = (match["digest"] or "digest").encode().ljust(32, b".")
    return Meaning(BatchSign(int(match["number"]), digest))


@sentence(r"sees batch (?P<posted>\d+) posted, (?P<safe>\d+) safe, (?P<final>-?\d+) final")
def _see_progress(_: Names, __: str, match: re.Match[str]) -> Meaning:
    return Meaning(VaultSeen(int(match["posted"]), int(match["safe"]), int(match["final"])))

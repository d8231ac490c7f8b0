"""Reads the scenarios, and decides under which rules and with which vault each one is played."""

import re
from typing import Final, NamedTuple

from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.node.domain.entries import NEWEST_RULES, RULES_VERSION
from tests.support.paths import ROOT

FOLDER: Final = ROOT / "tests/node/engine/scenarios"
_HEADER: Final = re.compile(r"rules: (\d+)(?: to (\d+)|( and newer))?")
_SWITCH: Final = re.compile(r"operator switches to rules (\d+)")

Lines = list[tuple[int, str]]


class Scenario(NamedTuple):
    """One way to play a scenario."""

    name: str
    """Its file, its first line and the rules that it ends with."""
    rules: int
    """The rules that the venue begins with."""
    vault: int
    """The version that `a vault is bound` binds."""
    lines: Lines


def scenarios() -> list[Scenario]:
    """Return every scenario under its oldest rules, and then under its newest."""
    found = []
    for path in sorted(FOLDER.glob("*.txt")):
        lines: Lines = []
        for number, line in enumerate([*path.read_text().splitlines(), "---"], start=1):
            if line.startswith("---"):
                found += ways_to_play(f"{path.name}:{lines[0][0]}", lines)
                lines = []
            elif line.strip() and not line.lstrip().startswith("#"):
                lines.append((number, re.sub(r"\s+", " ", line.strip())))
    return found


def ways_to_play(place: str, lines: Lines) -> list[Scenario]:
    """Return a scenario under the oldest and the newest rules that its header allows.

    If it switches the rules itself, its last switch goes to the newest ones.
    """
    first, newest = RULES_VERSION, NEWEST_RULES
    if header := _HEADER.fullmatch(lines[0][1]):
        first, lines = int(header[1]), lines[1:]
        newest = NEWEST_RULES if header[3] else int(header[2] or first)
    switches = [(number, found) for number, line in lines if (found := _SWITCH.fullmatch(line))]
    oldest = int(switches[-1][1][1]) if switches else first
    assert oldest <= newest <= NEWEST_RULES, f"{place} names rules that it cannot be played under"
    old = Scenario(f"{place}-rules-{oldest}", first, 1, lines)
    vault = DEFAULT_VERSION if newest == NEWEST_RULES else 1
    new = Scenario(f"{place}-rules-{newest}", newest, vault, lines)
    if switches:
        upgrade = {switches[-1][0]: f"operator switches to rules {newest}"}
        new = new._replace(rules=first, lines=list((dict(lines) | upgrade).items()))
    return [new] if oldest == newest else [old, new]

"""The page knows each sentence that the scheduler writes into the rules of a match."""

import re
from decimal import Decimal
from itertools import product
from types import SimpleNamespace
from typing import Any

from quorumbook.cluster.runtime.catalogue.lines import Line, LineKind
from quorumbook.cluster.services.markets.sports.rules_text import TableTerms, rules_text
from tests.support.paths import ROOT

MINUTE_NS = 60 * 10**9

LINES = [
    Line(kind, Decimal(number))
    for kind, number in (
        (LineKind.SPREAD, "-1.5"),
        (LineKind.SPREAD, "1.5"),
        (LineKind.TOTAL, "2.5"),
        (LineKind.MAP, "1"),
    )
]


def test_no_generated_sentence_stays_english() -> None:
    source = (ROOT / "cluster/web/page/src/event/match-rules.ts").read_text()
    known = [
        r"[^.]+?".join(map(re.escape, re.split(r"\$\{\w+\}", sentence)))
        for sentence in re.findall(r"str`(.*?)`", source)
    ]
    sentence = re.compile("|".join(known))
    for scores, draws, by_id, makes_up, second, is_old, two in product((False, True), repeat=7):
        provider: Any = SimpleNamespace(
            name="The league",
            scores=scores,
            has_draws=draws,
            by_id_url=by_id,
            pointers=["makes_up", "best_of", "forfeit"] * makes_up,
            second=second and SimpleNamespace(name="The paper"),
        )
        terms = TableTerms(provider, "Overtime counts.", MINUTE_NS, 60 * MINUTE_NS)
        for line in (None, *LINES):
            match: Any = SimpleNamespace(
                id="7", deadline_ns=MINUTE_NS, has_old_wording=is_old, line=line
            )
            assert sentence.sub("", rules_text(terms, match, has_two_sides=two)).strip() == ""

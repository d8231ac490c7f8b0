"""The search for corrected titles compares no title with all others."""

from random import Random
from string import ascii_lowercase
from unittest.mock import patch

import pytest

from quorumbook.cluster.services.markets import corrected_titles
from quorumbook.cluster.services.markets.corrected_titles import LeftTitles, is_respelled
from quorumbook.cluster.services.markets.model import MarketsFileError, Place


def test_typo_is_found_among_many_similar_titles_without_comparing_all_pairs() -> None:
    choose = Random(1).choices
    questions = [f"Will {''.join(choose(ascii_lowercase, k=9))} win a medal?" for _ in range(1_000)]
    titles = LeftTitles(dict(enumerate([*questions[:500], "Will Barcelona win a medal?"])))

    with patch.object(corrected_titles, "is_respelled", wraps=is_respelled) as compared:
        for question in questions[500:]:
            titles.refuse_typo(Place(), "event", question)

    assert compared.call_count < 500
    for typo in ("Barcelnoa win a medal", "Barselona win a medal", "Barcelona win a medals"):
        with pytest.raises(MarketsFileError, match="corrected title of event 500,"):
            titles.refuse_typo(Place(), "event", f"Will {typo}?")

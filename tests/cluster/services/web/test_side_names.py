"""No row of the catalogue gives YES the name of NO."""

from collections import defaultdict

import pytest

from quorumbook.cluster.runtime.catalogue.team_names import names_digest
from quorumbook.cluster.runtime.parsing.titles import log_name
from quorumbook.cluster.services.web.exchange.catalogue import _about
from quorumbook.config.json_text import encode_json

EARLIER = "movable:both 2027-01-08T14:00:00Z 1a2b3c4d 5e6f7a8b"
MATCH = f"{EARLIER} {names_digest('Owls', 'Foxes')}"
LONG = "Will it rain on any of the seven days before the final, at the stadium?"
HOME = MATCH.replace("both", "home")


@pytest.mark.parametrize(
    ("name", "title", "written", "sides", "shown"),
    [
        ("Rain?", "Rain?", "No Yes", "", "Rain?"),
        (MATCH, "Owls v Foxes", "Owls Foxes", "Owls Foxes", "Owls v Foxes"),
        (MATCH, "Foxes v Owls", "Foxes Owls", "", "Home team v Away team"),
        (HOME, "Foxes", "Owls Foxes", "", "Owls"),
        (HOME, "Foxes", "Foxes Owls", "", "Home team"),
        (EARLIER, "Owls v Foxes", "Owls Foxes", "Owls Foxes", "Owls v Foxes"),
        (EARLIER, "Owls v Foxes", "Foxes Owls", "", "Owls v Foxes"),
        (EARLIER, "No v Yes", "No Yes", "", "No v Yes"),
    ],
)
def test_sides_have_only_names_that_the_log_confirms(
    name: str, title: str, written: str, sides: str, shown: str
) -> None:
    rule = encode_json({"sides": written.split(), "teams": written.split()}).decode()
    entry = defaultdict(str, title=title, resolver_rule=rule)
    entry["changes"] = '{"title": {"before": "Owls", "at_ns": 1}}'
    about = _about(entry, 1, name)
    assert (list(about.sides), about.title) == (sides.split(), shown)


def test_only_a_period_is_up_or_down() -> None:
    entry = defaultdict(str, series="a", period_start="0", period_end="1")
    entry["resolver_rule"] = '{"starts": "now"}'
    names = "a 2030-01-01T14:00:00Z/1h up", "a 2030-01-01T14:00:00Z/1h >5", "Will ETH fall?"
    assert [_about(entry, 1, one).up_or_down for one in names] == [True, False, False]


@pytest.mark.parametrize("changes", ["", '{"title": {"before": "No rain!", "at_ns": 1}}'])
@pytest.mark.parametrize(
    ("name", "title"), [("Rain?", "No rain?"), ("Yes", "No"), (log_name(LONG), f"{LONG} Not?")]
)
def test_rewritten_title_is_shown_as_a_change(name: str, title: str, changes: str) -> None:
    (change,) = _about(defaultdict(str, title=title, changes=changes), 1, name).changes
    assert (change.field, change.before) == ("title", name)


@pytest.mark.parametrize(
    "name",
    [log_name(LONG), "", MATCH, "cup #17/2"]
    + [f"a 2030-01-01T14:00:00Z/1h{end}" for end in ("", " up", " >5")],
)
def test_long_or_scheduled_title_is_no_change(name: str) -> None:
    assert not _about(defaultdict(str, title=LONG), 1, name).changes

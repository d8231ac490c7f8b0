"""The page reaches storage, clock and network only through the files that handle their failures."""

import re
from pathlib import Path
from typing import Final

import pytest

SOURCES: Final = Path(__file__).parents[2] / "cluster/web/page/src"


@pytest.mark.parametrize(
    ("pattern", "owner"),
    [
        (r"\b(local|session)Storage\b", "storage.ts"),
        (r"Date\.now\(|new Date\(\)", "clock.ts"),
        (r"(?<!#)\bfetch\(", "api.ts desk-requests.ts following.ts language.ts"),
        (r'translate="yes"', "access.ts translatable.ts"),
        (r"new WebSocket", "stream.ts"),
        (r"(?<!onDemand\()(?<!typeof )(?<!\(\) => )\bimport\(", "on-demand.ts"),
        (r"post(<\w+>)?\('/v1/orders'", "sent-orders.ts"),
    ],
)
def test_only_these_files_use(pattern: str, owner: str) -> None:
    users = [file.name for file in SOURCES.rglob("*.ts") if re.search(pattern, file.read_text())]
    assert sorted(users) == owner.split()


def test_sources_use_nothing_that_phones_of_2022_lack() -> None:
    """The build lowers syntax and CSS, but adds no missing functions."""
    newer = r"\.(toSorted|toReversed|toSpliced|with)\(|AbortSignal\.|Popover|query\.size|\(\?<[=!]"
    assert [file.name for file in SOURCES.rglob("*.ts") if re.search(newer, file.read_text())] == []

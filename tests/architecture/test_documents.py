"""The documents have no broken links and match the tree."""

import re
from pathlib import Path

import pytest

from tests.support.paths import ROOT

DOCUMENTS = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")])
DECISIONS = sorted((ROOT / "docs" / "adr").glob("[0-9]*.md"))


@pytest.mark.parametrize("document", DOCUMENTS, ids=lambda path: str(path.relative_to(ROOT)))
def test_relative_links_point_to_existing_files(document: Path) -> None:
    targets = re.findall(r"\]\(([^)#\s]+)(?:#[^)]*)?\)", document.read_text())
    local = [target for target in targets if "://" not in target]

    assert [target for target in local if not (document.parent / target).exists()] == []


def test_no_page_is_much_longer_than_2500_words() -> None:
    """Split a longer page by topic. The protocol is generated, and all figures share one page."""
    words = {str(path.relative_to(ROOT)): len(path.read_text().split()) for path in DOCUMENTS}

    assert {
        page for page, count in words.items() if count > 2_900 and page.startswith("docs/")
    } <= {"docs/protocol.md", "docs/reference/settings.md", "docs/performance.md"}


def test_readme_has_exactly_the_tested_python_example() -> None:
    blocks = re.findall(r"```python\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)

    assert blocks == [(ROOT / "docs" / "examples" / "first_order.py").read_text()]


def test_decision_records_have_their_own_numbers_and_are_indexed() -> None:
    """A record is deleted when its choice is undone, so the numbers have gaps."""
    index = (ROOT / "docs" / "adr" / "README.md").read_text()
    rows = re.findall(r"^\| \[(\d{4})\]\((\S+)\) \| (.+) \|$", index, re.MULTILINE)
    titles = [path.read_text().splitlines()[0] for path in DECISIONS]
    numbers = [int(path.name[:4]) for path in DECISIONS]

    assert numbers == sorted({int(title[2:].partition(".")[0]) for title in titles})
    assert rows == [
        (path.name[:4], path.name, title.split(". ", 1)[1])
        for path, title in zip(DECISIONS, titles, strict=True)
    ]


def test_every_node_package_is_described_in_the_architecture_page() -> None:
    architecture = (ROOT / "docs" / "contributors" / "architecture.md").read_text()
    folders = {path.parent.name for path in (ROOT / "node").glob("*/__init__.py")}

    assert {name for name in folders if f"`node/{name}`" not in architecture} == set()

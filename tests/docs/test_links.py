"""Links into the docs from alerts and messages work, also those of released versions."""

import re

import pytest

from tests.support.markdown import anchor_of, leads_to_a_heading
from tests.support.paths import ROOT

RELEASED_SECTIONS = [
    "docs/history.md#when-it-is-behind",
    "docs/operations.md#a-batch-is-not-on-the-chain",
    "docs/operations.md#a-certificate-ends",
    "docs/operations.md#a-clock-is-wrong",
    "docs/operations.md#a-full-disk",
    "docs/operations.md#a-node-does-not-reach-the-leader",
    "docs/operations.md#a-node-is-down",
    "docs/operations.md#a-node-lags-behind",
    "docs/operations.md#a-node-restarts-again-and-again",
    "docs/operations.md#a-settler-is-down",
    "docs/operations.md#a-slow-disk",
    "docs/operations.md#clients-are-refused",
    "docs/operations.md#commands-are-slow",
    "docs/operations.md#few-open-files-are-left",
    "docs/operations.md#frequent-elections",
    "docs/operations.md#gas-is-expensive",
    "docs/operations.md#long-pauses",
    "docs/operations.md#no-leader",
    "docs/operations.md#no-new-snapshots",
    "docs/operations.md#nodes-have-different-states",
    "docs/operations.md#nodes-refuse-each-other",
    "docs/operations.md#settlers-get-no-answers",
    "docs/operations.md#the-exchanges-time-is-wrong",
    "docs/settlement.md#a-batch-that-is-too-large",
    "docs/settlement.md#rotating-keys",
    "docs/settlement.md#storage",
    "docs/settlement.md#when-settlers-alarm-foreign_batch",
    "docs/settlement.md#when-something-is-wrong",
]
"""The `runbook_url` of each released alert, and the sections that released messages name."""
RELEASED_PAGES = [
    "deployment",
    "history",
    "monitoring",
    "operations",
    "security",
    "settlement",
    "web",
]


@pytest.mark.parametrize("link", RELEASED_SECTIONS)
def test_released_link_leads_to_a_section_that_names_the_new_place(link: str) -> None:
    page, _, anchor = link.partition("#")
    sections = re.findall(
        r"^#+ (.+)\n\nSee \[.+\]\((.+)\)", (ROOT / page).read_text(), re.MULTILINE
    )
    target = {anchor_of(heading): target for heading, target in sections}[anchor]

    assert (
        leads_to_a_heading(f"docs/{target}") if "#" in target else (ROOT / "docs" / target).exists()
    )


@pytest.mark.parametrize("name", RELEASED_PAGES)
def test_released_path_links_to_its_new_page(name: str) -> None:
    targets = re.findall(r"\]\(([\w-]+/[^)#]+)", (ROOT / "docs" / f"{name}.md").read_text())

    assert (ROOT / "docs" / targets[0]).exists()


def test_every_page_that_the_product_names_exists() -> None:
    sources = [
        *(
            path
            for name in ("node", "client", "cluster", "chaos")
            for path in (ROOT / name).rglob("*.py")
        ),
        *(ROOT / "contracts" / "src").rglob("*.sol"),
        *(ROOT / "config" / "deployment").iterdir(),
        *(ROOT / "config" / "monitoring").glob("*.yml"),
    ]
    named = {page for path in sources for page in re.findall(r"docs/[\w/-]+\.md", path.read_text())}

    assert "docs/on-call/runbook.md" in named
    assert {page for page in named if not (ROOT / page).exists()} == set()

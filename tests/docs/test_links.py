"""Links into the docs from alerts and messages work."""

import re

from tests.support.paths import ROOT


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

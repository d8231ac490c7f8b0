"""The cookbook's pages as one text: their recipes build on each other."""

from tests.support.paths import ROOT

PAGES = ("cookbook.md", "cookbook-bots.md", "cookbook-accounts.md")


def read_cookbook() -> str:
    """Return all pages in the order in which a reader follows them."""
    return "\n".join((ROOT / "docs" / "traders" / page).read_text("utf-8") for page in PAGES)

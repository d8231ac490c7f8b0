"""The house that the guide to parlays recommends."""

from tests.support.paths import ROOT


def guides_house() -> str:
    """Return the lines under `[parlays]` in the guide's file."""
    page = (ROOT / "docs/markets/parlays.md").read_text()
    return page.partition("```toml\n[parlays]\n")[2].partition("```")[0]

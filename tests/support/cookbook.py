"""The text of the cookbook."""

from tests.support.paths import ROOT


def read_cookbook() -> str:
    return (ROOT / "docs" / "traders" / "cookbook.md").read_text("utf-8")

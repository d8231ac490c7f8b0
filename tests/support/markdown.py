"""Follows links into the project's Markdown pages."""

import re

from tests.support.paths import ROOT


def anchor_of(heading: str) -> str:
    """Return the anchor that GitHub and GitLab give a heading."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def leads_to_a_heading(link: str) -> bool:
    """Return whether `PATH#ANCHOR`, from the project's root, names a heading."""
    page, _, anchor = link.partition("#")
    headings = re.findall(r"^#+ (.+)$", (ROOT / page).read_text(), re.MULTILINE)
    return anchor in map(anchor_of, headings)

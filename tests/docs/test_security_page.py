"""An auditor finds every test that the pages about security name."""

import re

import pytest

from quorumbook.contracts.toolchain import FOLDER

ROOT = FOLDER.parent


@pytest.mark.parametrize(
    "pages",
    [
        ["security.md", "compromised-machines.md"],
        ["audit.md", "vault-accounting.md"],
        ["../operate/old-vaults.md"],
    ],
)
def test_every_test_named_in_the_security_page_exists(pages: list[str]) -> None:
    text = "".join((ROOT / "docs/auditors" / page).read_text() for page in pages)
    named = set(re.findall(r"`((?:test|invariant|check)_\w+)`", text))
    sources = [*(FOLDER / "test").rglob("*.sol"), *(ROOT / "tests").rglob("test_*.py")]
    written = {
        name
        for source in sources
        for name in re.findall(
            r"(?:def|function) ((?:test|invariant|check)_\w+)\(", source.read_text()
        )
    }

    assert len(named) > 10
    assert named - written == set()

"""An auditor finds every test that docs/auditors/security.md names."""

import re

from contracts.toolchain import FOLDER

ROOT = FOLDER.parent
PAGE = ROOT / "docs/auditors/security.md"


def test_every_test_named_in_the_security_page_exists() -> None:
    named = set(re.findall(r"`((?:test|invariant|check)_\w+)`", PAGE.read_text()))
    sources = [*(FOLDER / "test").rglob("*.sol"), *(ROOT / "tests").rglob("test_*.py")]
    written = {
        name
        for source in sources
        for name in re.findall(
            r"(?:def|function) ((?:test|invariant|check)_\w+)\(", source.read_text()
        )
    }

    assert len(named) > 20
    assert named - written == set()

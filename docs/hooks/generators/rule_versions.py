"""The reference of the trading rules' versions, from the names of their changes."""

from collections.abc import Iterator

from generators.docstrings import constant_docstrings
from quorumbook.node.domain import since


def versions() -> Iterator[str]:
    """Yield what each version has changed, the newest first."""
    changes: dict[int, list[str]] = {}
    for name, meaning in constant_docstrings("node/domain/since.py").items():
        changes.setdefault(getattr(since, name), []).append(f"- {meaning}")
    for version in sorted(changes, reverse=True):
        yield from (f"## Rules {version}", "\n".join(changes[version]))

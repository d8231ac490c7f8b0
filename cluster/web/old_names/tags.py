"""The search for a tag of version 0.4.0."""

from quorumbook.cluster.web.polymarket.gamma_rows import Row


def has_tag(row: Row, name: str) -> bool:
    """Return whether a row has the tag with this ID or slug."""
    return row.has_tag_in({name.lower()})

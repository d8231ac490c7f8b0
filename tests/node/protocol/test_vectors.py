"""docs/protocol-vectors.json is complete and up to date."""

import json

from tests.support.node.protocol_manual import sections
from tests.support.node.protocol_vectors import VECTORS, text


def test_protocol_vectors_file_is_up_to_date() -> None:
    """To write it again: `python -m tests.support.node.protocol_vectors`."""
    assert VECTORS.read_text() == text()


def test_every_documented_layout_has_a_test_vector() -> None:
    """The event header has no test vector of its own, because every event vector includes it."""
    names = {one["name"] for one in json.loads(VECTORS.read_text())["vectors"]}
    assert {one.name for one in sections()} - names == {"Event header"}

"""docs/protocol-vectors.json is complete and up to date."""

import json

from tests.support.node.protocol_manual import sections
from tests.support.node.protocol_vectors import VECTORS, text


def test_the_file_is_what_the_code_says_now() -> None:
    """To write it again: `python -m tests.support.node.protocol_vectors`."""
    assert VECTORS.read_text() == text()


def test_every_layout_has_a_vector() -> None:
    """But the header of events, which each of them has."""
    names = {one["name"] for one in json.loads(VECTORS.read_text())["vectors"]}
    assert {one.name for one in sections()} - names == {"Event header"}

"""The web process decodes a query as Python's own, slower `parse_qsl` does."""

from urllib.parse import parse_qsl

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.cluster.services.web.api.serving.request_input import _pairs
from quorumbook.cluster.services.web.transport.http.problems import Problem

PIECES = ["a", "=", "&", "+", ";", "%", "%2", "%26", "%3D", "%2B", "%c3", "%A4", "%ff", "%00"]


@given(st.lists(st.sampled_from(PIECES), max_size=20).map("".join))
def test_query_is_decoded_as_by_the_standard_library(query: str) -> None:
    assert _pairs(query.encode()) == parse_qsl(query, keep_blank_values=True)


def test_query_that_is_not_ascii_is_refused() -> None:
    with pytest.raises(Problem, match="percent-encoded"):
        _pairs("search=Zürich".encode())

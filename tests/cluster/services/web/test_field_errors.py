"""A field that breaks a limit is refused in words that a page can show."""

import msgspec
import pytest

from quorumbook.cluster.runtime.catalogue.questions import NewQuestion
from quorumbook.cluster.services.web.transport.http.field_errors import invalid_field


@pytest.mark.parametrize(
    ("field", "value", "message"),
    [
        ("answers", ["a"] * 21, 'give at most 20 entries in "answers"'),
        ("category", "a" * 101, 'use at most 100 characters in "category"'),
        ("chance", 1, 'the least for "chance" is 2'),
        ("chance", 99, 'the most for "chance" is 98'),
        ("picture", "cat", 'the value of "picture" is too long, or has a wrong form'),
    ],
)
def test_broken_limit_is_named_in_plain_words(field: str, value: object, message: str) -> None:
    with pytest.raises(msgspec.ValidationError) as raised:
        msgspec.convert({"title": "Rain?", field: value}, NewQuestion)

    problem = invalid_field(raised.value)

    assert (problem.code, problem.field, problem.message) == ("field_invalid", field, message)

"""JSON without a schema is safe to read from anybody, and keeps the form that is hashed."""

import pytest

from quorumbook.client.market_rules import KeyWithDetail
from quorumbook.config.json_text import DEPTH_MAX, decode_json, encode_json


def nested(depth: int) -> str:
    return '{"a":' * (depth - 1) + "[1]" + "}" * (depth - 1)


@pytest.mark.parametrize(
    "content",
    [nested(DEPTH_MAX + 1), nested(10**6), "[" * 10**6, "NaN", "1e999", '"\\ud800"', b'"\xff"', ""],
    ids=range(8),
)
def test_bad_document_is_a_value_error(content: str | bytes) -> None:
    with pytest.raises(ValueError, match=r"."):
        decode_json(content)


def test_deepest_document_is_read() -> None:
    assert encode_json(decode_json(nested(DEPTH_MAX))).decode() == nested(DEPTH_MAX)


def test_texts_keep_the_bytes_whose_digests_are_in_logs() -> None:
    value = {"b": 'ä "/\\\n\x01\x7f\u2028🎲', "a": KeyWithDetail("key")}

    assert encode_json(value).decode() == '{"b":"ä \\"/\\\\\\n\\u0001\x7f\u2028🎲","a":"key"}'

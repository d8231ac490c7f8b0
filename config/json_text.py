"""JSON without a schema. Where the shape is known, msgspec's typed decoders say more."""

from typing import Any, Final

import msgspec

DEPTH_MAX: Final = 100
"""Of lists and objects. Code that walks a deeper document could run out of stack."""
_CONTAINERS: Final = (dict, list)


def _as_text(value: object) -> str:
    if isinstance(value, str):  # msgspec takes no subclass by itself.
        return str.__str__(value)
    raise TypeError(f"{type(value).__name__} has no form in JSON")


encode_json: Final = msgspec.json.Encoder(enc_hook=_as_text).encode


def decode_json(content: bytes | str) -> Any:  # noqa: ANN401 - whatever JSON can hold
    """Return the value of a document, which anybody may have written. Raises ValueError."""
    try:
        value = msgspec.json.decode(content)
    except RecursionError:
        raise ValueError("the JSON is nested too deeply") from None
    level = [value] if isinstance(value, _CONTAINERS) else []
    for _ in range(DEPTH_MAX):
        if not level:
            break
        parts = (one.values() if isinstance(one, dict) else one for one in level)
        level = [one for part in parts for one in part if isinstance(one, _CONTAINERS)]
    if level:
        raise ValueError("the JSON is nested too deeply")
    return value

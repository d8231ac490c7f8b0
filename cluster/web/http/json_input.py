"""Decodes JSON that a client has sent."""

import re
from itertools import accumulate
from typing import Final, Generic, TypeVar

import msgspec

DEPTH_MAX: Final = 32
"""Levels of arrays and objects. Parsers and encoders are recursive, and real requests have 5."""
_STRING: Final = re.compile(rb'"(?:[^"\\]++|\\.)*+"?', re.DOTALL)
_STEPS: Final = {ord("["): 1, ord("{"): 1, ord("]"): -1, ord("}"): -1}
_NOT_BRACKETS: Final = bytes(one for one in range(256) if one not in _STEPS)
_Value = TypeVar("_Value")


class JsonDecoder(Generic[_Value]):
    """A decoder that raises only msgspec.DecodeError, whatever the input is."""

    def __init__(self, kind: type[_Value]) -> None:
        """Decode values of this type."""
        self._decoder = msgspec.json.Decoder(kind)

    def decode(self, content: bytes | str) -> _Value:
        """Return the value. Raises msgspec.DecodeError, or its subclass ValidationError."""
        try:
            raw = content.encode() if isinstance(content, str) else content
            if raw.count(b"[") + raw.count(b"{") > DEPTH_MAX and _is_too_deep(raw):
                raise msgspec.DecodeError(f"JSON is nested more than {DEPTH_MAX} levels deep")
            return self._decoder.decode(raw)
        except UnicodeError as error:
            raise msgspec.DecodeError("JSON is not valid UTF-8") from error


def _is_too_deep(raw: bytes) -> bool:
    brackets = _STRING.sub(b"", raw).translate(None, _NOT_BRACKETS)
    return max(accumulate(map(_STEPS.__getitem__, brackets)), default=0) > DEPTH_MAX

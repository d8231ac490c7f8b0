"""Decodes JSON that a client has sent."""

from itertools import accumulate
from typing import Final

import msgspec

DEPTH_MAX: Final = 32
"""Levels of arrays and objects. Parsers and encoders are recursive, and real requests have 5."""
CONTAINERS_MAX: Final = 4_096
"""Arrays and objects in one document. The largest real request has 500."""
_STEPS: Final = {ord("["): 1, ord("{"): 1, ord("]"): -1, ord("}"): -1}
_NEITHER_BRACKET_NOR_QUOTE: Final = bytes(one for one in range(256) if one not in b'[]{}"')


class JsonDecoder[Value]:
    """A decoder that raises only msgspec.DecodeError, whatever the input is."""

    def __init__(self, kind: type[Value]) -> None:
        """Decode values of this type."""
        self._decoder = msgspec.json.Decoder(kind)

    def decode(self, content: bytes | str) -> Value:
        """Return the value. Raises msgspec.DecodeError, or its subclass ValidationError."""
        try:
            raw = content.encode() if isinstance(content, str) else content
            if raw.count(b"[") + raw.count(b"{") > DEPTH_MAX:
                _check_structure(raw)
            return self._decoder.decode(raw)
        except UnicodeError as error:
            raise msgspec.DecodeError("JSON is not valid UTF-8") from error


def _check_structure(raw: bytes) -> None:
    """Raise msgspec.DecodeError for too many or too deeply nested arrays and objects.

    Only the last step runs in Python for each character, and its input is limited.
    """
    unescaped = raw.replace(b"\\\\", b"").replace(b'\\"', b"") if b"\\" in raw else raw
    marks = unescaped.translate(None, _NEITHER_BRACKET_NOR_QUOTE).replace(b'""', b"")
    most = 2 * CONTAINERS_MAX
    pieces = marks.split(b'"', 2 * most)  # Every second piece is inside a string.
    brackets = b"".join(pieces[::2])
    depths = accumulate(map(_STEPS.__getitem__, brackets[:most].replace(b'"', b"")))
    if max(depths, default=0) > DEPTH_MAX:
        raise msgspec.DecodeError(f"JSON is nested more than {DEPTH_MAX} levels deep")
    if len(brackets) > most:
        raise msgspec.DecodeError(f"JSON has more than {CONTAINERS_MAX} arrays and objects")

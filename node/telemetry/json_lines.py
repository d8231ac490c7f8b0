"""JSON lines for people, too: whatever a user has written in them is harmless in a terminal."""

import json
import re
from collections.abc import Callable, Mapping
from enum import Enum
from typing import Any, Final

import msgspec

_ACTIVE: Final = re.compile(
    # Control characters that JSON allows in a string, and characters that reverse or hide the text
    # around them.
    "[\x7f-\x9f\u00ad\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb"
    "\U000e0000-\U000e0fff]"
)
_SCALARS: Final = frozenset({str, int, float, bool, type(None)})


def json_line(facts: Mapping[str, Any], default: Callable[[Any], Any] | None = None) -> bytes:
    r"""Return `facts` as one line of JSON, without the newline.

    Characters that control a terminal are written as `\uXXXX`: `cat` and `tail` show them safely,
    and programs that parse the line get the original. Never raises for any content of a string.
    """
    plain = _plain(dict(facts), default or repr)
    try:
        line = msgspec.json.encode(plain)
    except UnicodeEncodeError:  # Half a surrogate pair, from the name of a file.
        return json.dumps(plain, separators=(",", ":")).encode()
    text = line.decode()
    if text.isascii() and "\x7f" not in text:
        return line
    return _ACTIVE.sub(lambda found: json.dumps(found[0])[1:-1], text).encode()


def _plain(value: object, default: Callable[[Any], Any]) -> object:
    """Return a value in JSON's own types, and what `default` makes of all others.

    msgspec would write the fields of a record, which its `repr` may hide because they are secret.
    """
    if type(value) in _SCALARS:
        return value
    if isinstance(value, Enum):
        return _plain(value.value, default)
    if isinstance(value, str):
        return str.__str__(value)
    if isinstance(value, dict):
        return {str(name): _plain(one, default) for name, one in value.items()}
    if isinstance(value, list) or (isinstance(value, tuple) and type(value) is tuple):
        return [_plain(one, default) for one in value]
    return _plain(default(value), default)

"""Says in plain words which limit a field has broken. The decoder's words are for programmers."""

import re
from typing import Final

import msgspec

from quorumbook.cluster.services.web.http.problems import Problem, invalid

_LIMITS: Final = (
    (r"Expected `array` of length <= (\d+)", "give at most {number} entries in {field}"),
    (r"Expected `array` of length >= (\d+)", "give {number} or more entries in {field}"),
    (r"Expected `str` of length <= (\d+)", "use at most {number} characters in {field}"),
    (r"Expected `str` of length >= (\d+)", "use {number} or more characters in {field}"),
    (r"Expected `(?:int|float)` <= (\S+)", "the most for {field} is {number}"),
    (r"Expected `(?:int|float)` >= (\S+)", "the least for {field} is {number}"),
    (
        r"Expected `str` matching regex (.*)",
        "the value of {field} is too long, or has a wrong form",
    ),
)


def invalid_field(error: msgspec.ValidationError) -> Problem:
    """Return a problem that names the field in a form that programs can use.

    People can break a limit by what they enter. Only a program can send a wrong type.
    """
    message, _, place = str(error).partition(" - at `$")
    field = place.rstrip("`").lstrip(".")
    for pattern, words in _LIMITS:
        if found := re.fullmatch(pattern, message):
            return invalid(field, words.format(number=found[1], field=f'"{field}"'))
    return invalid(field, message[:1].lower() + message[1:])

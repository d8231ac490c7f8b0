"""Says in plain words which limit a field has broken. The decoder's words are for programmers."""

from typing import Final

import msgspec

from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid

_LIMITS: Final = {
    "Expected `array` of length <= ": "give at most {number} entries in {field}",
    "Expected `array` of length >= ": "give {number} or more entries in {field}",
    "Expected `str` of length <= ": "use at most {number} characters in {field}",
    "Expected `str` of length >= ": "use {number} or more characters in {field}",
    "Expected `int` <= ": "the most for {field} is {number}",
    "Expected `int` >= ": "the least for {field} is {number}",
    "Expected `float` <= ": "the most for {field} is {number}",
    "Expected `float` >= ": "the least for {field} is {number}",
    "Expected `str` matching regex ": "the value of {field} is too long, or has a wrong form",
}
"""Our words, by the beginning of the decoder's message. The limit follows that."""


def invalid_field(error: msgspec.ValidationError) -> Problem:
    """Return a problem that names the field in a form that programs can use.

    People can break a limit by what they enter. Only a program can send a wrong type.
    """
    message, _, place = str(error).partition(" - at `$")
    field = place.rstrip("`").lstrip(".")
    for beginning, words in _LIMITS.items():
        if message.startswith(beginning):
            number = message.removeprefix(beginning)
            return invalid(field, words.format(number=number, field=f'"{field}"'))
    return invalid(field, message[:1].lower() + message[1:])

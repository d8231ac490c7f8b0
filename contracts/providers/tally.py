"""The answers of several providers to one call, and which of them counts."""

from typing import Final

from quorumbook.contracts.json_rpc import Answer, Call
from quorumbook.contracts.providers.answers import (
    TIP,
    comparable,
    is_estimate,
    is_failure,
    is_revert,
)
from quorumbook.contracts.providers.member import Member

_REVERT: Final = "revert"
_CLOSE_PERCENT: Final = 110
_WORD_END: Final = 66


class Tally:
    """Collects the answers to one call."""

    def __init__(self, call: Call) -> None:
        """Begin without answers."""
        self.call: Final = call
        self.answers: Final[dict[Member, Answer]] = {}
        """Results and reverts."""
        self.errors: Final[dict[Member, Answer]] = {}

    def add(self, member: Member, answer: Answer) -> None:
        """Count a provider's answer."""
        answer = comparable(self.call[0], answer)
        (self.errors if is_failure(answer) else self.answers)[member] = answer

    def needs(self, member: Member) -> bool:
        """Return whether a provider should be asked."""
        return not self.has_heard(member) and self.agreed() is None

    def has_heard(self, member: Member) -> bool:
        """Return whether a provider has given an answer or an error."""
        return member in self.answers or member in self.errors

    def content_of(self, member: Member) -> object:
        """Return the part of a provider's answer that is compared; None without an answer."""
        return _content(self.answers[member]) if member in self.answers else None

    def agreed(self) -> Answer | None:
        """Return an answer that two providers give, or an estimate that no single one has set."""
        answers = list(self.answers.values())
        contents = [_content(one) for one in answers]
        for answer, content in zip(answers, contents, strict=True):
            if contents.count(content) > 1:
                return answer
        found = self.estimates()
        if len(found) > 1:
            is_close = _size(found[1]) * 100 <= _size(found[0]) * _CLOSE_PERCENT
            if is_close or found[2:]:  # Two providers must suggest at least the tip that is paid.
                return found[-2 if self.call[0] == TIP else 1]
        return None

    def estimates(self) -> list[Answer]:
        """Return the results from the lowest, if the call asks for an estimate."""
        results = [one for one in self.answers.values() if "result" in one]
        return sorted(results, key=_size) if is_estimate(self.call) else []

    def dissenters(self) -> list[Member]:
        """Return the providers that do not give the agreed answer; all, if there is none."""
        agreed = self.agreed()
        return [
            member
            for member, answer in self.answers.items()
            if agreed is None or _content(answer) != _content(agreed)
        ]

    def contradicted(self) -> list[Member]:
        """Return the dissenters whose answer cannot come from being a few blocks behind."""
        return [
            member
            for member in self.dissenters()
            if not all(_may_lag(self.answers[member], other) for other in self.answers.values())
        ]


def _content(answer: Answer) -> object:
    # Providers word reverts differently, and some leave out their data.
    return _REVERT if is_revert(answer) else answer["result"]


def _size(answer: Answer) -> int:
    text = answer["result"][:_WORD_END]
    return 0 if text == "0x" else int(text, 16)


def _may_lag(one: Answer, other: Answer) -> bool:
    first, second = _content(one), _content(other)
    if isinstance(first, list) and isinstance(second, list):
        return first[: len(second)] == second[: len(first)]
    return first is None or second is None or first == second

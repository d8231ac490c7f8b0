"""Repeats calls on which providers contradict each other, and reports those that still do.

Providers are asked one after another. In between, the newest block may be replaced, or a node may
be writing the next one. No repeated answer is believed.
"""

from collections.abc import Sequence

from quorumbook.contracts.providers.member import Ask, Asking, Member
from quorumbook.contracts.providers.tally import Tally


def report_differences(tallies: Sequence[Tally], ask: Ask) -> Asking[list[Tally]]:
    """Note each contradicted provider, and return the calls whose agreed answer was retracted.

    It takes at most one more request to each provider.
    """
    again = {one: Tally(one.call) for one in tallies if one.contradicted()}
    for member in dict.fromkeys(member for one in again for member in one.answers):
        if answers := (yield from ask(member, [one.call for one in again])):
            for tally, answer in zip(again.values(), answers, strict=True):
                tally.add(member, answer)
    for member in dict.fromkeys(member for one in again for member in one.contradicted()):
        own = [one for one in again if member in one.contradicted()]
        lasting = [one for one in own if not _is_corrected(one, again[one])]
        member.note_difference((lasting or own)[0].call[0], is_corrected=not lasting)
    return [one for one in again if _is_retracted(one, again[one])]


def _is_retracted(first: Tally, second: Tally) -> bool:
    majority = (one for one in first.answers if one not in first.dissenters())
    repeating = (one for one in majority if one in second.answers)  # `null` is an answer too.
    return any(second.content_of(one) != first.content_of(one) for one in repeating)


def _is_corrected(first: Tally, second: Tally) -> bool:
    """All must agree now. Otherwise a liar could correct itself, and leave the alarm to another."""
    return all(_agrees_now(one, first, second) for one in first.contradicted())


def _agrees_now(member: Member, first: Tally, second: Tally) -> bool:
    """Return whether its second answer is one that another provider has given."""
    content = second.content_of(member)
    return content is not None and any(
        tally.content_of(other) == content
        for tally in (first, second)
        for other in tally.answers
        if other is not member
    )

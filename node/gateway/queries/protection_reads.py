"""Whether the exchange is protected and requires signatures, and which votes of operators wait."""

from librt.strings import BytesWriter

from quorumbook.node.domain import records
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.state.state import State
from quorumbook.node.gateway.interfaces import QueryResult
from quorumbook.node.protocol import messages


def find_of_protection(
    state: State, subject: int, number: int, cursor: int, most_bytes: int
) -> QueryResult:
    """Return the record of protection or of signing, or the waiting votes above `cursor`.

    With the `number` 1, votes are LONG_VOTE records.
    """
    if subject == messages.SIGNING:
        return QueryResult(records.SIGNING_SIZE, 1, record_bytes(state.signing), 0)
    if subject == messages.PROTECTION:
        return QueryResult(records.PROTECTION_SIZE, 1, record_bytes(state.protection), 0)
    waiting = [
        vote
        for _, vote in sorted(state.protection.votes.by_number.items())
        if vote.number > cursor and vote.expiry_ns > state.stamp_ns
    ]
    size = records.LONG_VOTE_SIZE if number == 1 else records.VOTE_SIZE
    page = waiting[: max(1, most_bytes // size)]
    last = page[-1].number if len(page) < len(waiting) else 0
    out = BytesWriter()
    for vote in page:
        vote.encode_with(out, size - records.VOTE_BODY)
    return QueryResult(size, len(page), out.getvalue(), last)

"""Why a flow's commands were rejected: traced to what really happened, or unexplained.

What the flow did before is in its rows and their replies; what others did to its orders, fills
above all, is in the events of the replayed log.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple, Protocol

from quorumbook.client.display import member_of
from quorumbook.cluster.demo.load.flow import PLACE, REDUCE, FlowRow
from quorumbook.cluster.demo.load.flow_frames import participant
from quorumbook.node.domain.codes import Code

GONE: Final = (
    "fills, earlier reductions or a self-trade, all in the log, had used the order up before"
)
NEVER_PLACED: Final = "the order itself had been rejected"
PLACED_TWICE: Final = "the flow places a ref again whose order still rests or was there lately"

Name = tuple[int, int]
"""An order: its account and its ref, which is its client order id."""


class Sent(NamedTuple):
    """One session's rows, and of the reply to each its code and log index."""

    rows: Sequence[FlowRow]
    codes: Sequence[int]
    indexes: Sequence[int]


class Rejection(NamedTuple):
    """Rejections of one kind; `why` is "" if they cannot be explained."""

    code: str
    why: str
    commands: int


class GoneOrders(Protocol):
    """Information about orders from the log: see `quorumbook.node.audit.executions`."""

    def gone(self, name: Name, index: int) -> int:
        """Return how many lots of an order were gone once the group at `index` was applied."""


def orders_in_question(sent: Iterable[Sent], accounts: Sequence[int]) -> set[Name]:
    """Return the orders to look up in the log in order to explain rejections."""
    return {
        _name(row, accounts)
        for one in sent
        for row, code in zip(one.rows, one.codes, strict=True)
        if code == Code.UNKNOWN_ORDER and row.action == REDUCE
    }


def explain_rejections(
    sent: Iterable[Sent], accounts: Sequence[int], log: GoneOrders
) -> list[Rejection]:
    """Return the rejections and their reasons, as far as `log` confirms them.

    `accounts` has the account of each participant. Events in the same group as a rejection count
    too.
    """
    counted: Counter[tuple[int, str]] = Counter()
    for one in sent:
        counted.update(_explain_session(one, accounts, log))
    return [
        Rejection(member_of(Code, code).name, why, number)
        for (code, why), number in sorted(counted.items())
    ]


def _explain_session(
    sent: Sent, accounts: Sequence[int], log: GoneOrders
) -> Iterator[tuple[int, str]]:
    placed: Counter[int] = Counter()
    refused: set[int] = set()
    for row, code, index in zip(*sent, strict=True):
        if code == Code.OK:
            if row.action == PLACE:
                placed[row.ref] += row.lots
        elif row.action == PLACE:
            refused.add(row.ref)
            in_use = code == Code.CLIENT_ORDER_ID_IN_USE
            yield code, PLACED_TWICE if in_use and row.ref in placed else ""
        elif row.action == REDUCE and code == Code.UNKNOWN_ORDER:
            yield code, _why_unknown(row, placed, refused, log.gone(_name(row, accounts), index))
        else:
            yield code, ""


def _why_unknown(row: FlowRow, placed: Counter[int], refused: set[int], gone: int) -> str:
    if row.ref in placed:
        return GONE if gone >= placed[row.ref] else ""
    return NEVER_PLACED if row.ref in refused else ""


def _name(row: FlowRow, accounts: Sequence[int]) -> Name:
    return accounts[participant(row)], row.ref

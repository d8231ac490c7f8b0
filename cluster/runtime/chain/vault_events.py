"""A vault's events by account, as far back as a node searches."""

from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from quorumbook.cluster.runtime.chain.steps import Steps
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface

_WIDTHS: Final = (1 << 62, 10_000, 2_000, 500, 10)
"""Numbers of blocks to ask for. Providers allow all, or one of the others."""
_REQUESTS_MAX: Final = 5


class VaultEvent(NamedTuple):
    """An event whose first indexed field is the number of a withdrawal or of an inbox entry."""

    name: str
    number: int
    topics: tuple[int, ...]
    """The other indexed fields."""
    fields: tuple[Any, ...]
    transaction: str


class Found(NamedTuple):
    """Events, the oldest first, and the first block that was searched."""

    events: list[VaultEvent]
    first_block: int


def find_events(
    vault: str, names: Sequence[str], indexed: Sequence[int | None], blocks: range
) -> Steps[Found]:
    """Return events with these indexed fields (None: any), in a few requests from the end back.

    A node that does not search for events has searched no block.
    """
    interface = vault_interface()
    by_topic = {"0x" + interface.topic(name).hex(): name for name in names}
    topics = [list(by_topic), *(None if one is None else f"0x{one:064x}" for one in indexed)]
    logs, end = yield from find_logs(vault, topics, blocks)
    events = []
    for log in logs:
        name = by_topic[log["topics"][0]]
        number, *others = (int(one, 16) for one in log["topics"][1:])
        fields = interface.data(name, bytes.fromhex(log["data"][2:]))
        events.append(VaultEvent(name, number, tuple(others), fields, log["transactionHash"]))
    return Found(events, end)


def find_logs(
    contract: str, topics: Sequence[object], blocks: range
) -> Steps[tuple[list[dict[str, Any]], int]]:
    """Return the logs of any contract in the same way, and the first block that was searched."""
    logs: list[dict[str, Any]] = []
    end, widths, requests = blocks.stop, list(_WIDTHS), 0
    while end > blocks.start and widths and requests < _REQUESTS_MAX:
        first = max(blocks.start, end - widths[0])
        where = {"fromBlock": hex(first), "toBlock": hex(end - 1)}
        (answer,) = yield [("eth_getLogs", [{"address": contract, "topics": topics, **where}])]
        if answer.get("result") is None:
            widths = [one for one in widths if one < end - first]
        else:
            logs, end, requests = answer["result"] + logs, first, requests + 1
    return logs, end

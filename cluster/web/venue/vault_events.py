"""The transactions in which a vault took deposits and paid withdrawals."""

from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from quorumbook.cluster.chain.vault_interface import vault_interface
from quorumbook.cluster.web.venue.chain import Chain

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


async def find_events(
    chain: Chain, vault: bytes, names: Sequence[str], indexed: Sequence[int | None]
) -> Found:
    """Return events with these indexed fields (None: any), as far back as the node searches.

    Raises ChainError.
    """
    interface = vault_interface()
    by_topic = {"0x" + interface.topic(name).hex(): name for name in names}
    topics = [list(by_topic), *(None if one is None else f"0x{one:064x}" for one in indexed)]
    end = int(await chain.ask("eth_blockNumber"), 16) + 1
    logs: list[dict[str, Any]] = []
    widths, requests = list(_WIDTHS), 0
    while end and requests < _REQUESTS_MAX:
        first = max(0, end - widths[0])
        blocks = {"fromBlock": hex(first), "toBlock": hex(end - 1)}
        question = {"address": "0x" + vault.hex(), "topics": topics, **blocks}
        found = await chain.logs(question)
        if found is not None:
            logs, end, requests = found + logs, first, requests + 1
        elif len(widths) > 1:
            del widths[0]
        else:
            raise chain.failure("does not search for events")
    events = []
    for log in logs:
        name = by_topic[log["topics"][0]]
        number, *others = (int(one, 16) for one in log["topics"][1:])
        fields = interface.data(name, bytes.fromhex(log["data"][2:]))
        events.append(VaultEvent(name, number, tuple(others), fields, log["transactionHash"]))
    return Found(events, end)

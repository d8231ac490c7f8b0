"""Finds the prices that a frozen vault's signers have proposed, with a bounded number of requests.

Since revision 3, a vault stores them. Older vaults have them only in events, which have no numbers.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from typing import Final, NamedTuple

from eth_abi.abi import encode

from quorumbook.cluster.runtime.chain.event_search import Event, logs_question, read_event
from quorumbook.cluster.runtime.chain.payload import Amounts, read_prices
from quorumbook.cluster.runtime.chain.steps import Steps, number_of, result_of, run
from quorumbook.cluster.runtime.chain.typed_data import domain_separator, prices_digest_v2
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_reader import ASKED_AT_ONCE, VaultReader
from quorumbook.cluster.runtime.chain.wallet import call_vault
from quorumbook.contracts import artefacts, deploy
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.node.wallet.keccak import keccak

RANGES_MAX: Final = 2_000
"""Ranges of blocks in one search. Arbitrum's 30 days are about 1,000 ranges of 10,000 blocks."""
_EVENT: Final = "PricesProposed"
_REVISION_2: Final = deploy.Code(3, 2)
_BLOCKS_PER_SECOND_MAX: Final = 8


class Proposal(NamedTuple):
    """Signed prices that anybody can make final from `ready_at` on, in seconds since 1970."""

    payload: bytes
    deadline: int
    ready_at: int
    prices: Amounts
    """Of YES, by market. Settled markets and corrected prices are left out."""


def find_proposals(vault: VaultReader, markets: Collection[int] | None = None) -> list[Proposal]:
    """Return the proposals that can still settle one of `markets`, or any market, newest first.

    In an older vault, those that are over 30 days old are left out. `prices prepare` lets
    signatures expire long before. Raises ChainError, NodeError.
    """
    if not vault.contract.delays_prices or not vault.call("frozenAt"):
        return []
    if vault.has_fallback_prices:
        numbers = range(vault.call("proposalCount"))
        signed = [
            (payload, deadline) for payload, deadline in vault.call_each("proposals", numbers)
        ]
    else:
        events = sorted(_events(vault, markets), key=lambda event: (event.block, event.place))
        signed = [vault_interface(2).data(_EVENT, event.data)[:2] for event in events]
    proposals = _valid(vault, signed[::-1])
    if vault.has_fallback_prices:
        proposals = _uncorrected(proposals)
    return [
        proposal
        for proposal in proposals
        if any(markets is None or market in markets for market, _ in proposal.prices)
    ]


def proposed_at(vault: VaultReader, digest: bytes) -> tuple[int, bool]:
    """Return when prices were proposed, 0 for never, and whether a veto or new keys void them."""
    time, key_set = call_vault(vault.web3, vault.vault, "pricesProposed", digest, version=2)
    return time, time <= vault.call("pricesVetoedAt") or key_set != vault.call("keySet")


def _valid(vault: VaultReader, signed: Sequence[tuple[bytes, int]]) -> Iterator[Proposal]:
    domain = domain_separator(vault.chain_id, bytes.fromhex(vault.vault[2:]))
    for payload, deadline in signed:
        time, is_void = proposed_at(vault, prices_digest_v2(domain, payload, deadline))
        ready_at = time + vault.call("PRICES_DELAY")
        has_expired = not vault.has_fallback_prices and deadline < vault.now()
        if is_void or has_expired or deadline < ready_at:
            continue
        with suppress(RefusedError):  # The vault takes no prices that cannot be read.
            prices = read_prices(payload)
            stored = vault.call_each("markets", (market for market, _ in prices))
            rows = zip(prices, stored, strict=True)
            still_open = tuple(row for row, ((*_, is_settled),) in rows if not is_settled)
            yield Proposal(payload, deadline, ready_at, still_open)


def _uncorrected(newest_first: Iterable[Proposal]) -> Iterator[Proposal]:
    """Leave out the prices that a later list has corrected, as the vault does since revision 3."""
    latest: dict[int, int] = {}
    for proposal in newest_first:
        kept = tuple(
            (market, price)
            for market, price in proposal.prices
            if latest.setdefault(market, price) == price
        )
        yield proposal._replace(prices=kept)


def _events(vault: VaultReader, markets: Collection[int] | None) -> list[Event]:
    """Return the events of proposals that may be valid, and may name one of `markets`."""
    now, seconds = vault.now(), vault.call("EVEN_DELAY")
    waits: dict[int, str] = {}
    if markets is not None and vault.code == _REVISION_2:
        waits = run(_waits(vault.vault, sorted(markets), now), vault.web3)
        if not waits:
            return []
    since = max(now - seconds, vault.call("frozenAt"), vault.call("pricesVetoedAt"))
    try:
        return vault.read_history(lambda chain: chain.events_since(_EVENT, since, RANGES_MAX), 0)
    except ChainError as error:
        if not waits:
            raise
        # Providers that allow only a few blocks in a question often have the state of old blocks.
        blocks = (now - since + 1) * _BLOCKS_PER_SECOND_MAX
        try:
            return run(_events_by_state(vault, waits, blocks), vault.web3)
        except NodeError:
            raise error from None


def _waits(vault: str, markets: Sequence[int], now: int) -> Steps[dict[int, str]]:
    """Return until when signed prices keep markets open, each with a storage slot that has it.

    Revision 2 stores that time for each market, and has no function that returns it.
    """
    extension = artefacts.committed(artefacts.EXTENSIONS[_REVISION_2.artefact])
    layout = json.loads(extension.read_text())["storage"]
    (mapping,) = (entry["slot"] for entry in layout if entry["name"] == "_priceWaitsUntil")
    slots = ["0x" + keccak(encode(("uint256",) * 2, (market, mapping))).hex() for market in markets]
    waits: dict[int, str] = {}
    for first in range(0, len(slots), ASKED_AT_ONCE):
        asked = slots[first : first + ASKED_AT_ONCE]
        answers = yield [("eth_getStorageAt", [vault, slot, "latest"]) for slot in asked]
        waits.update(zip(map(number_of, answers), asked, strict=True))
    return {until: slot for until, slot in waits.items() if until >= now}


def _events_by_state(vault: VaultReader, waits: dict[int, str], blocks: int) -> Steps[list[Event]]:
    """Find each block, among the last `blocks`, in which a slot got its time, by bisection."""
    head = number_of((yield [("eth_blockNumber", [])])[0])
    topic, events = vault_interface(2).topic(_EVENT), set()
    for until, slot in waits.items():
        first, last = max(0, head - blocks), head
        while first < last:
            middle = (first + last) // 2
            (answer,) = yield [("eth_getStorageAt", [vault.vault, slot, hex(middle)])]
            first, last = (middle + 1, last) if number_of(answer) < until else (first, middle)
        question = logs_question(vault.vault, range(first, first + 1), ["0x" + topic.hex()])
        logs = map(read_event, result_of((yield [question])[0]))
        if not (found := {event for event in logs if event.topics[0] == topic}):
            raise ChainError(f"the provider does not tell {_EVENT} of block {first}")
        events |= found
    return list(events)

"""The root of a ledger from scratch. It shares no code with the package under test."""

from collections.abc import Mapping

from eth_abi.abi import encode

from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.node.wallet.keccak import keccak


def root_of(ledger: Ledger, credited: Mapping[int, int]) -> bytes:
    """Return the root as the decision record defines it, with a library's ABI encoding."""
    contents, nodes = ledger.contents(), {}
    for account in range(1, len(ledger.owners) + 1):
        pairs = [(0, ledger.balances.get(0, account) - credited.get(account, 0))]
        pairs += [
            (market, lanes[account])
            for market, lanes in sorted(contents.lanes.items())
            if market and account in lanes
        ]
        leaves = [_account_hash(account, pairs[at : at + 128]) for at in range(0, len(pairs), 128)]
        nodes[account] = fold(dict(enumerate(leaves)))
    for number, pool in contents.pools.items():
        prices = [contents.markets[market].price for market in pool.markets]
        if None in prices or any(market in contents.lanes for market in pool.markets):
            types = ("uint8", "uint64", "uint40", "uint32[]", "uint16[]")
            words = [65_535 if price is None else price for price in prices]
            values = (2, pool.locked, pool.resolve_by, pool.markets, words)
            nodes[2**32 + number] = keccak(encode(types, values))
    return fold(nodes)


def fold(nodes: Mapping[int, bytes]) -> bytes:
    """Return the root of hashes by place: split them at the highest bit in which places differ."""
    if len(nodes) <= 1:
        return next(iter(nodes.values()), bytes(32))
    bit = 1 << (min(nodes) ^ max(nodes)).bit_length() - 1
    halves = ({at: node for at, node in nodes.items() if at & bit == side} for side in (0, bit))
    return keccak(b"".join(sorted(map(fold, halves))))


def _account_hash(account: int, pairs: list[tuple[int, int]]) -> bytes:
    content = account.to_bytes(4, "big")
    for market, amount in pairs:
        content += market.to_bytes(4, "big") + amount.to_bytes(8, "big", signed=True)
    return keccak(encode(("uint8", "bytes32", "uint8"), (1, keccak(content), 0)))

"""A difference as chunks of bytes. One difference has one encoding, and no other is accepted."""

from collections.abc import Sequence
from typing import Final

from quorumbook.cluster.runtime.chain.payload import NO_FALLBACK
from quorumbook.cluster.services.settlement.ledger.pools import PRICE_SCALE
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.state_tree.chunks import Body, cut, join
from quorumbook.cluster.services.settlement.state_tree.difference import NUMBER_MAX, Difference
from quorumbook.cluster.services.settlement.state_tree.varints import Reader, Writer

_POOL_MARKETS_MAX: Final = 2**16 - 1
"""The vault counts a pool's markets in 16 bits."""


def encode(difference: Difference) -> list[bytes]:
    """Return the chunks that publish a difference."""
    out = Writer()
    out.unsigned(difference.accounts_before)
    out.unsigned(len(difference.new_accounts))
    for cash in difference.new_accounts:
        out.signed(cash)
    list(out.keys(difference.removed_pools))
    for pool in out.keys(difference.new_pools):
        list(out.keys(difference.new_pools[pool][1:], first=pool + 1))
    _write_changes(out, difference.dates)
    _write_changes(out, difference.collateral)
    for market in out.keys(difference.prices):
        out.unsigned(difference.prices[market])
    for market in out.keys(difference.amounts, first=CASH):
        assert difference.amounts[market]
        _write_changes(out, difference.amounts[market])
    if has_fallbacks := bool(difference.fallbacks):
        for market in out.keys(difference.fallbacks):
            out.unsigned(difference.fallbacks[market])
    return cut(Body(difference.sequence, difference.is_whole, bytes(out.content), has_fallbacks))


def _write_changes(out: Writer, changes: dict[int, int]) -> None:
    for key in out.keys(changes):
        assert changes[key] != 0
        out.signed(changes[key])


def decode(chunks: Sequence[bytes]) -> Difference:
    """Return the difference in a batch's chunks, or raise DataError.

    Time and memory grow only with the number of bytes, whatever they are. `State.apply` checks
    what depends on the state before.
    """
    body = join(chunks)
    reader = Reader(body.content)

    def section(name: str) -> Reader:
        reader.section = f"batch {body.sequence}, {name}"
        return reader

    before, new_accounts = _read_accounts(section("accounts"))
    difference = Difference(
        sequence=body.sequence,
        is_whole=body.is_whole,
        accounts_before=before,
        new_accounts=new_accounts,
        removed_pools=frozenset(section("removed pools").keys()),
        new_pools=_read_pools(section("new pools")),
        dates=_read_changes(section("dates")),
        collateral=_read_changes(section("collateral")),
        prices=_read_prices(section("prices")),
        amounts=_read_amounts(section("amounts"), before, before + len(new_accounts)),
        fallbacks=_read_fallbacks(section("fallback prices")) if body.has_fallbacks else {},
    )
    section("end").end()
    return difference


def _read_accounts(reader: Reader) -> tuple[int, tuple[int, ...]]:
    before, new = reader.unsigned(), reader.count()
    if before + new > NUMBER_MAX:
        raise reader.error(f"{before + new} accounts are too many")
    return before, tuple(reader.signed() for _ in range(new))


def _read_pools(reader: Reader) -> dict[int, tuple[int, ...]]:
    pools = {}
    for pool in reader.keys(first=1):
        pools[pool] = (pool, *reader.keys(first=pool + 1))
        if len(pools[pool]) > _POOL_MARKETS_MAX:
            raise reader.error(f"pool {pool} has more than {_POOL_MARKETS_MAX} markets")
    return pools


def _read_changes(reader: Reader, last: int = NUMBER_MAX) -> dict[int, int]:
    changes = {}
    for key in reader.keys(last=last):
        changes[key] = reader.signed()
        if changes[key] == 0:
            raise reader.error(f"the change of number {key} is 0")
    return changes


def _read_prices(reader: Reader) -> dict[int, int]:
    prices = {}
    for market in reader.keys(first=1):
        prices[market] = reader.unsigned()
        if prices[market] > PRICE_SCALE:
            raise reader.error(f"the price of market {market} is above {PRICE_SCALE}")
    return prices


def _read_fallbacks(reader: Reader) -> dict[int, int]:
    fallbacks = {}
    for market in reader.keys(first=1):
        fallbacks[market] = reader.unsigned()
        if fallbacks[market] > PRICE_SCALE and fallbacks[market] != NO_FALLBACK:
            raise reader.error(f"the price of market {market} is above {PRICE_SCALE}")
    if not fallbacks:
        raise reader.error("format 2 is only for data that has some")
    return fallbacks


def _read_amounts(reader: Reader, old_accounts: int, accounts: int) -> dict[int, dict[int, int]]:
    amounts = {}
    for market in reader.keys(first=CASH):
        amounts[market] = _read_changes(reader, old_accounts if market == CASH else accounts)
        if not amounts[market]:
            raise reader.error(f"market {market} has no changes")
    return amounts

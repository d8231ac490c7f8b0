"""Fallback prices go from the engine's pieces into the published data and the pools' leaves."""

from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from quorumbook.cluster.runtime.chain import payload
from quorumbook.cluster.runtime.chain.payload import NO_FALLBACK, Payload, PoolBegun
from quorumbook.cluster.runtime.chain.vault_chain import Header, RefusedError, VaultSettings
from quorumbook.cluster.services.settlement.state_tree.difference import DataError
from quorumbook.cluster.services.settlement.state_tree.encoding import decode, encode
from quorumbook.cluster.services.settlement.state_tree.leaves import OPEN, pool_leaf
from quorumbook.cluster.services.settlement.state_tree.root_ledger import RootLedger, SealedBatch
from quorumbook.cluster.services.settlement.state_tree.state import State
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree, rebuild
from tests.cluster.services.settlement.state_tree.examples import FIRST, first_tree, second

TERMS = VaultSettings(1, bytes(20), (1).to_bytes(20, "big"), 1, (), 1, version=3, revision=3)
BEGUN = Payload(begun=(PoolBegun(0, (1,)), PoolBegun(0, (2, 3))), fallbacks=((1, 9_800), (2, 0)))


def seal(books: RootLedger, *pieces: Payload) -> SealedBatch:
    ledger = books.ledger
    header = Header(ledger.sequence + 1, 1, 0, bytes(32), ledger.last_batch, bytes(32), bytes(32))
    return books.seal(header, [payload.read(payload.write(piece)) for piece in pieces])


def test_format_2_adds_one_section_to_format_1() -> None:
    difference = replace(FIRST, fallbacks={7: 9_800, 11: NO_FALLBACK})
    ((before,), (chunk,)) = encode(FIRST), encode(difference)

    assert chunk == b"\2" + before[1:] + bytes.fromhex("02 06 c84c 03 ffff03")
    assert decode([chunk]) == difference
    for section, problem in (("00", "only for data that has some"), ("01 06 914e", "above 10000")):
        with pytest.raises(DataError, match=problem):
            decode([b"\2" + before[1:] + bytes.fromhex(section)])


@pytest.mark.parametrize(
    ("sections", "problem"),
    [
        ({"fallbacks": {8: 1}}, "is not open"),
        ({"fallbacks": {12: 1}}, "is not open"),
        ({"fallbacks": {10: 1}, "prices": {10: 0}}, "is not open"),
        ({"fallbacks": {7: 9_800}}, "does not change"),
        ({"fallbacks": {10: NO_FALLBACK}}, "does not change"),
    ],
)
def test_state_refuses_a_fallback_price_that_changes_no_open_market(
    sections: dict[str, Any], problem: str
) -> None:
    with pytest.raises(DataError, match=problem):
        first_tree(fallbacks={7: 9_800}).apply(encode(second(**sections)))


def test_leaves_follow_the_pieces_and_survive_a_whole_state_and_a_saved_one() -> None:
    books, follower = RootLedger(TERMS), RootLedger(TERMS)
    follower.take(seal(books, BEGUN, Payload(fallbacks=((1, 9_700),))))
    assert [pool_leaf(books.tree.state, pool).prices for pool in (1, 2)] == [
        (29_700,),
        (20_000, OPEN),
    ]

    later = Payload(fallbacks=((1, 5), (2, NO_FALLBACK), (3, 10_000)))
    follower.take(seal(books, later, Payload(prices=((1, 0),))))

    state = follower.tree.state
    assert state.fallbacks == {3: 10_000}
    assert pool_leaf(state, 2).prices == (OPEN, 30_000)
    assert StateTree.of(State.load(state.dump())).root() == books.tree.root()
    rebuild([[b"damaged"], encode(state.whole())], books.tree.root())


@pytest.mark.parametrize(
    ("fallbacks", "error"),
    [(((4, 1),), "BadMarket"), (((2, 1), (1, 1)), "BadMarket"), (((1, 10_001),), "BadPrice")],
)
def test_settlers_refuse_fallback_prices_that_no_leaf_could_have(
    fallbacks: payload.Amounts, error: str
) -> None:
    with pytest.raises(RefusedError, match=error):
        seal(RootLedger(TERMS), replace(BEGUN, fallbacks=fallbacks))


def test_older_vault_gets_the_same_bytes_whatever_the_pieces_have() -> None:
    """Released audits and saved way-out pages know only format 1, and leaves without prices."""
    books, plain = (RootLedger(replace(TERMS, revision=0)) for _ in range(2))

    batch = seal(books, BEGUN)

    assert batch == seal(plain, replace(BEGUN, fallbacks=()))
    assert batch.chunks[0][0] == 1
    assert pool_leaf(books.tree.state, 2).prices == (OPEN, OPEN)
    assert len(msgspec.msgpack.decode(books.tree.state.dump())) == 4
    with pytest.raises(RefusedError, match="Trailing"):
        payload.read(payload.write(BEGUN), version=2)

"""A difference has one encoding, and the decoder names what is wrong with any other bytes."""

from random import Random

import pytest

from quorumbook.cluster.services.settlement.state_tree.chunks import CHUNK_MAX, Body, cut, join
from quorumbook.cluster.services.settlement.state_tree.difference import DataError, Difference
from quorumbook.cluster.services.settlement.state_tree.encoding import decode, encode
from quorumbook.cluster.services.settlement.state_tree.tree import rebuild
from tests.cluster.services.settlement.state_tree.examples import FIRST, first_tree, second

ROOM = CHUNK_MAX - 18


def test_bytes_and_root_of_format_1_never_change() -> None:
    header = "01 00 0000000000000001 00000000 00000001"
    accounts, pools = "00 03 00 87860b bfa907", "00 02 06 00 02 02 00 00"
    dates, collateral, prices = "02 06 d00f 02 a01f", "01 09 a08d06", "01 0b 00"
    amounts = "03 07 02 01 14 00 13 02 01 01 0a 00 01 02 0a"

    assert encode(FIRST) == [
        bytes.fromhex(header + accounts + pools + dates + collateral + prices + amounts)
    ]
    root = "633119b4f2985dd68338aec91a4e0b091a410608cebc3047bec8db2a86b6afe5"
    assert first_tree().root().hex() == root


def test_order_of_insertion_does_not_change_the_bytes() -> None:
    one = second(amounts={7: {2: 1, 3: -1}, 0: {1: 4}})
    other = second(amounts={0: {1: 4}, 7: {3: -1, 2: 1}})

    assert encode(one) == encode(other)


def test_largest_values_round_trip() -> None:
    last, most = 2**32 - 1, 2**64 - 1
    difference = Difference(
        sequence=most,
        accounts_before=last - 2,
        new_accounts=(-(2**63), 2**63 - 1),
        removed_pools=frozenset((1, last)),
        new_pools={2: (2, last)},
        prices={last: 10_000},
        amounts={0: {last - 2: -most}, last: {1: 64, 2: -65, last: most}},
    )

    assert decode(encode(difference)) == difference


@pytest.mark.parametrize(("size", "count"), [(1, 1), (ROOM, 1), (ROOM + 1, 2), (3 * ROOM, 3)])
def test_chunks_have_at_most_90_000_bytes(size: int, count: int) -> None:
    body = Body(5, True, Random(size).randbytes(size))
    chunks = cut(body)

    assert len(chunks) == count
    assert max(map(len, chunks)) <= 90_000
    assert join(chunks) == body


def test_error_names_missing_misplaced_and_unrelated_state_chunks() -> None:
    content = bytes(2 * ROOM + 9)
    one, two, three = cut(Body(5, False, content))
    for chunks, problem in (
        ([], "no chunks"),
        ([one, three], "has 3 chunks, but 2"),
        ([one, two, three, three], "has 3 chunks, but 4"),
        ([two, one, three], "chunk 1 of batch 5 is in the place of chunk 0"),
        ([one, one, three], "chunk 0 of batch 5 is in the place of chunk 1"),
        ([one, cut(Body(6, False, content))[1], three], "chunk 1 belongs to other data"),
        ([one, cut(Body(5, True, content))[1], three], "chunk 1 belongs to other data"),
        ([one, two[:-1], three], "neither full nor the last"),
        ([one, two, three[:18]], "chunk 2 has 18 bytes"),
        ([one + b"\0", two, three], "chunk 0 has 90001 bytes"),
        ([b"\2" + one[1:], two, three], "chunk 1 belongs to other data"),
        ([b"\3" + one[1:], two, three], "unknown format 3"),
        ([b"\1\2" + one[2:], two, three], "unknown kind 2"),
    ):
        with pytest.raises(DataError, match=problem):
            decode(chunks)


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        ("00 00 00 00 00 00 00", "amounts, after 7 bytes: the data ends too early"),
        ("00 00 00 00 00 00 00 00 00", "1 bytes are left over"),
        ("8000 00 00 00 00 00 00 00", "accounts, after 2 bytes: .* shortest form"),
        ("ff" * 11, "more than 10 bytes"),
        ("00 ffffffff0f 00", "too short for 4294967295 items"),
        ("ffffffff0f 01 00", "4294967296 accounts are too many"),
        ("00 00 01 ffffffff0f", "removed pools.* 4294967296 is above"),
        ("00 00 00 01 00 ffff03" + "00" * 65_535, "pool 1 has more than 65535 markets"),
        ("00 00 00 00 01 00 00", "dates.* change of number 1 is 0"),
        ("00 00 00 00 00 00 01 00 914e 00", "price of market 1 is above"),
        ("00 00 00 00 00 00 00 01 05 00", "market 5 has no changes"),
        ("01 00 00 00 00 00 00 01 05 01 01 02", "amounts.* 2 is above 1"),
        ("00 01 00 00 00 00 00 00 01 00 01 00 02", "amounts.* 1 is above 0"),
    ],
    ids=lambda value: value[:24],
)
def test_malformed_body_is_refused_with_its_place_and_reason(content: str, problem: str) -> None:
    with pytest.raises(DataError, match=problem):
        decode(cut(Body(1, False, bytes.fromhex(content))))


def test_damaged_state_tree_chunk_never_gives_the_same_root_hash() -> None:
    # Every bit is flipped, and every byte is removed, doubled and made the last.
    (first,), tree = encode(FIRST), first_tree()
    (chunk,) = encode(
        second(
            new_accounts=(3,),
            removed_pools=frozenset((7,)),
            new_pools={20: (20, 22)},
            dates={10: 300},
            collateral={20: 1},
            prices={11: 0},
            amounts={0: {2: 99_997}, 7: {2: -10, 3: 10}, 20: {1: 1, 4: -1}},
        )
    )
    tree.apply([chunk])
    root = rebuild([[first], [chunk]], tree.root()).root()
    for at, byte in enumerate(chunk):
        head, tail = chunk[:at], chunk[at + 1 :]
        flipped = [head + bytes([byte ^ 1 << bit]) + tail for bit in range(8)]
        for damaged in (*flipped, head, head + tail, head + bytes([byte]) * 2 + tail):
            with pytest.raises(DataError):
                rebuild([[first], [damaged]], root)


def test_state_decoder_accepts_random_bytes_only_if_they_are_a_canonical_encoding() -> None:
    random, accepted = Random(1), 0
    for _ in range(2_000):
        content = bytearray(join(encode(FIRST)).content)
        for _ in range(random.randint(1, 3)):
            at = random.randrange(len(content))
            content[at : at + random.randint(0, 2)] = random.choices(
                b"\0\1\2\x7f\x80\xff", k=random.randint(0, 2)
            )
        chunks = cut(Body(1, False, bytes(content)))
        try:
            difference = decode(chunks)
        except DataError:
            continue
        accepted += 1
        assert encode(difference) == chunks
    assert 100 < accepted < 1_900

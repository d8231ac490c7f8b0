"""Client order ids under which an order is found, whoever has chosen them."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.engine.records.client_order_ids import ClientOrderIds, hash_client_id

IDS = st.integers(1, 2**63 - 1)


@given(st.lists(IDS, unique=True))
def test_no_two_ids_share_a_place(ids: list[int]) -> None:
    """Also where they differ in a single bit."""
    close = {one ^ (1 << bit) for one in ids[:2] for bit in range(63)} - {0}
    together = [*ids, *(close - set(ids))]
    assert len({hash_client_id(one) for one in together}) == len(together)


def test_what_is_no_id_is_never_found() -> None:
    """A cancel may name any number."""
    names = ClientOrderIds()
    names.take(1, None)
    assert names.has(1)
    assert not any(names.has(number) for number in (0, -1, 1 - 2**63, -(2**63)))


def test_ids_that_agree_in_their_last_bits_are_spread() -> None:
    """A table looks at these first: 4,096 such ids would lie behind each other."""
    places = {hash_client_id(number << 40 | 1) & 0xFFFF for number in range(1, 4_097)}
    assert len(places) > 3_500


@given(st.lists(st.tuples(st.integers(1, 40), st.booleans()), max_size=200), st.integers(0, 2**40))
def test_the_table_finds_what_a_dict_finds(steps: list[tuple[int, bool]], first: int) -> None:
    """After any ids were taken and became free again, also those that lie behind each other."""
    names, expected = ClientOrderIds(), set[int]()
    for step, takes in steps:
        client_order_id = first + step
        if takes:
            names.take(client_order_id, None)
            expected.add(client_order_id)
        elif client_order_id in expected:
            names.free(client_order_id)
            expected.remove(client_order_id)
        else:
            with pytest.raises(KeyError):
                names.free(client_order_id)
        assert names.taken.keys() == expected
    assert {one for one in range(first, first + 42) if names.has(one)} == expected

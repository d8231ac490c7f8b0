"""A client's addresses follow the members that nodes report."""

from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes

A, B, C, D, E = (Address(f"node-{number}", 7_410) for number in range(1, 6))
PROXY = Address("proxy", 443)
CLUSTER = bytes(16)


def test_new_members_are_added_and_former_ones_forgotten() -> None:
    known = KnownNodes.of([PROXY, A, B])
    known.learn(CLUSTER, 0, [A, B, C])
    known.learn(CLUSTER, 3, [B, C, D])

    assert list(known) == [PROXY, B, C, D]


def test_cluster_whose_members_never_changed_adds_no_address() -> None:
    """Its nodes may name addresses that this client cannot reach."""
    known = KnownNodes.of([PROXY, A])
    known.learn(CLUSTER, 0, [A, B, C])

    assert list(known) == [PROXY, A]


def test_list_of_a_lagging_node_is_ignored() -> None:
    known = KnownNodes.of([B, C])
    known.learn(CLUSTER, 6, [C, D, E])
    known.learn(CLUSTER, 3, [A, B, C])

    assert list(known) == [B, C, D, E]


def test_single_address_never_changes() -> None:
    known = KnownNodes.of([A])
    known.learn(CLUSTER, 3, [B, C, D])

    assert list(known) == [A]


def test_clients_share_the_addresses_that_they_are_given() -> None:
    shared = KnownNodes([A])

    assert KnownNodes.of(shared) is shared


def test_no_member_list_takes_the_given_addresses_away_for_good() -> None:
    given = [Address("localhost", port) for port in (1, 2, 3)]
    unsigned, signed = KnownNodes(given), KnownNodes(given)
    signed.note_switch()
    for known in (unsigned, signed):
        known.learn(b"c", 0, given)
        known.learn(b"c", 99, given[:1])
    assert (list(unsigned), list(signed)) == (given[:1], given)

    unsigned.recall_configured()
    assert list(unsigned) == given

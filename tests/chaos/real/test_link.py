"""The effect of link faults on frames, without a network."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest

import quorumbook.chaos.real.faults  # noqa: F401 - fills the catalogue
from quorumbook.chaos.real.catalogue import CATALOGUE
from quorumbook.chaos.real.cluster_nodes import NoEffectError
from quorumbook.chaos.real.network.link import (
    HEALTHY,
    Link,
    LinkFaults,
    Tally,
    flip_bit,
    forge,
    merge,
)

pytestmark = pytest.mark.integration

_ADDRESSES = 34
_TCP_HEADER = 20


def tcp_frame(payload: bytes) -> bytes:
    """Return an Ethernet frame with IPv4, TCP and a payload."""
    total = 20 + _TCP_HEADER + len(payload)
    ip = bytes([0x45, 0]) + total.to_bytes(2, "big") + bytes(5) + b"\x06" + bytes(10)
    tcp = bytes(12) + b"\x50" + bytes(7)
    return bytes(12) + b"\x08\x00" + ip + tcp + payload


def internet_sum(content: bytes) -> int:
    """Return the sum of 16-bit words that TCP's checksum is made from."""
    padded = content + bytes(len(content) % 2)
    return sum(int.from_bytes(padded[at : at + 2], "big") for at in range(0, len(padded), 2))


def sent(faults: LinkFaults, count: int) -> tuple[list[tuple[float, bytes]], Tally]:
    """Send numbered frames through a link at one moment."""
    tally = Tally()
    link = Link(faults, Random(5), tally)
    planned = [
        delivery
        for number in range(count)
        for delivery in link.plan(tcp_frame(number.to_bytes(4, "big") * 8), 1.0)
    ]
    return planned, tally


def test_healthy_link_delivers_all_frames_at_once_and_in_order() -> None:
    planned, _ = sent(HEALTHY, 50)

    assert [due for due, _ in planned] == [1.0] * 50
    assert [frame for _, frame in planned] == [
        tcp_frame(number.to_bytes(4, "big") * 8) for number in range(50)
    ]


def test_cut_link_delivers_nothing() -> None:
    planned, tally = sent(LinkFaults(cut=True), 20)

    assert planned == []
    assert tally.cut == tally.affected == 20


def test_delay_and_jitter_keep_frames_in_order() -> None:
    planned, tally = sent(LinkFaults(delay_ms=10, jitter_ms=30), 200)
    dues = [due for due, _ in planned]

    assert dues == sorted(dues)
    assert 1.010 <= min(dues) <= max(dues) <= 1.040
    assert tally.delayed == 200


@pytest.mark.parametrize(
    ("faults", "counted"),
    [
        (LinkFaults(loss=0.3), "lost"),
        (LinkFaults(duplication=0.3), "duplicated"),
        (LinkFaults(corruption=0.3), "corrupted"),
        (LinkFaults(reordering=0.3), "reordered"),
        (LinkFaults(forgery=0.3), "forged"),
    ],
)
def test_link_fault_affects_the_requested_share_of_frames(faults: LinkFaults, counted: str) -> None:
    _, tally = sent(faults, 1_000)

    assert 150 < getattr(tally, counted) < 450


def test_slow_link_queues_frames_and_then_drops_them() -> None:
    planned, tally = sent(LinkFaults(bytes_per_second=10_000), 200)

    assert tally.queue_full > 0
    assert len(planned) + tally.queue_full == 200
    assert planned[-1][0] > planned[0][0]


def test_bit_flip_leaves_the_address_headers_intact() -> None:
    frame = tcp_frame(b"payload!" * 4)
    for seed in range(50):
        changed = flip_bit(frame, Random(seed))
        assert changed[:_ADDRESSES] == frame[:_ADDRESSES]
        difference = int.from_bytes(changed, "big") ^ int.from_bytes(frame, "big")
        assert difference.bit_count() == 1


def test_forged_frame_passes_the_tcp_checksum() -> None:
    frame = tcp_frame(bytes(range(200)))
    for seed in range(50):
        changed = forge(frame, Random(seed))
        assert changed != frame
        assert changed[: _ADDRESSES + _TCP_HEADER] == frame[: _ADDRESSES + _TCP_HEADER]
        assert internet_sum(changed) == internet_sum(frame)


def test_frame_without_tcp_payload_is_not_forged() -> None:
    assert forge(b"short", Random(1)) == b"short"
    assert forge(tcp_frame(b""), Random(1)) == tcp_frame(b"")


def test_overlapping_link_faults_are_combined() -> None:
    merged = merge(
        [
            LinkFaults(delay_ms=5, loss=0.5, bytes_per_second=100),
            LinkFaults(delay_ms=7, loss=0.5, bytes_per_second=50, cut=True),
        ]
    )

    assert merged == LinkFaults(delay_ms=12, loss=0.75, bytes_per_second=50, cut=True)
    assert merge([]) == HEALTHY


class CountingWire:
    """A wire on which every fault affects a given number of frames."""

    def __init__(self, affected: int) -> None:
        """Let each fault affect `affected` frames."""
        self._affected = affected
        self._affected_total = 0

    @contextmanager
    def disturbing(self, _faults: object) -> Iterator[None]:
        """Count the affected frames."""
        yield
        self._affected_total += self._affected

    def affected(self, _links: object) -> int:
        """Return how many frames were affected."""
        return self._affected_total


async def applied(kind: str, affected: int) -> None:
    """Apply a fault to three nodes, on links with as many frames."""
    nodes = dict.fromkeys((1, 2, 3))
    cluster = SimpleNamespace(
        nodes=nodes, numbers=frozenset(nodes), degraded=lambda *_numbers: nullcontext()
    )
    context: Any = SimpleNamespace(cluster=cluster, wire=CountingWire(affected))
    async with CATALOGUE[kind].apply(context, Random(1)):
        pass


@pytest.mark.parametrize(
    "kind", ["partition-minority", "cut-incoming", "flapping", "swizzle", "loss", "slow-link"]
)
def test_network_fault_that_affects_no_frame_is_not_counted(kind: str) -> None:
    asyncio.run(applied(kind, 1))
    with pytest.raises(NoEffectError):
        asyncio.run(applied(kind, 0))

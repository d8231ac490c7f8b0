"""Network faults: partitions, and lost, late, duplicated or corrupted packets."""

import asyncio
from collections.abc import AsyncIterator, Collection, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from random import Random
from typing import Final

from quorumbook.chaos.real.capabilities import NETWORK as SWITCH
from quorumbook.chaos.real.capabilities import SOCKET_KILL
from quorumbook.chaos.real.catalogue import NETWORK, kind
from quorumbook.chaos.real.cluster_nodes import NoEffectError, UnsuitableError
from quorumbook.chaos.real.context import Context
from quorumbook.chaos.real.network.link import LinkFaults
from quorumbook.chaos.real.network.site import CLIENTS_HOST
from quorumbook.chaos.real.network.wire import Ends, among, both_ways, one_way

CUT: Final = LinkFaults(cut=True)


def _others(context: Context, *numbers: int) -> list[int]:
    """Return every other node, and the clients."""
    return [*sorted(context.cluster.numbers - set(numbers)), CLIENTS_HOST]


def _any_node(context: Context, random: Random) -> int:
    return random.choice(sorted(context.cluster.numbers))


async def _leader_number(context: Context) -> int:
    number = await context.cluster.leader_number()
    if not number:
        raise UnsuitableError("nobody leads")
    return number


@contextmanager
def _require_effect(context: Context, links: Collection[Ends]) -> Iterator[None]:
    """Raise NoEffectError after the block if no fault has affected a frame on any of `links`."""
    before = context.wire.affected(links)
    yield
    if context.wire.affected(links) == before:
        raise NoEffectError("no packet was affected")


@contextmanager
def _disturbed(context: Context, faults: Mapping[Ends, LinkFaults]) -> Iterator[None]:
    """Inject `faults` on links during the block. Raises NoEffectError if no frame was affected."""
    with _require_effect(context, faults), context.wire.disturbing(faults):
        yield


# Cuts.


@kind("partition-minority", NETWORK, (0.3, 5.0), SWITCH)
async def partition_minority(context: Context, random: Random) -> AsyncIterator[str]:
    """Isolate a minority of the nodes from the others and from the clients."""
    size = random.randint(1, (len(context.cluster.nodes) - 1) // 2)
    minority = random.sample(sorted(context.cluster.numbers), size)
    cut = both_ways(minority, _others(context, *minority), CUT)
    with context.cluster.degraded(*minority), _disturbed(context, cut):
        yield f"nodes {sorted(minority)}"


@kind("leader-isolated", NETWORK, (0.3, 4.0), SWITCH)
async def leader_isolated(context: Context, random: Random) -> AsyncIterator[str]:
    """Isolate the leader from all other hosts."""
    del random
    leader = await _leader_number(context)
    cut = both_ways([leader], _others(context, leader), CUT)
    with context.cluster.degraded(leader), _disturbed(context, cut):
        yield f"node {leader}"


@kind("leader-deserted", NETWORK, (0.3, 4.0), SWITCH)
async def leader_deserted(context: Context, random: Random) -> AsyncIterator[str]:
    """Isolate the leader from its peers only: clients still reach it and must not be served."""
    del random
    leader = await _leader_number(context)
    peers = sorted(context.cluster.numbers - {leader})
    with (
        context.cluster.degraded(leader),
        _disturbed(context, both_ways([leader], peers, CUT)),
    ):
        yield f"node {leader}"


@kind("cut-outgoing", NETWORK, (0.3, 4.0), SWITCH)
async def cut_outgoing(context: Context, random: Random) -> AsyncIterator[str]:
    """Drop everything that one node sends; it receives everything."""
    number = _any_node(context, random)
    cut = dict.fromkeys(one_way([number], _others(context, number)), CUT)
    with context.cluster.degraded(number), _disturbed(context, cut):
        yield f"node {number}"


@kind("cut-incoming", NETWORK, (0.3, 4.0), SWITCH)
async def cut_incoming(context: Context, random: Random) -> AsyncIterator[str]:
    """Drop everything that is sent to one node; its own messages arrive."""
    number = _any_node(context, random)
    cut = dict.fromkeys(one_way(_others(context, number), [number]), CUT)
    with context.cluster.degraded(number), _disturbed(context, cut):
        yield f"node {number}"


@kind("bridge", NETWORK, (0.5, 5.0), SWITCH)
async def bridge(context: Context, random: Random) -> AsyncIterator[str]:
    """Split the cluster into two halves that only one node connects."""
    numbers = random.sample(sorted(context.cluster.numbers), len(context.cluster.nodes))
    half = len(numbers) // 2
    left, middle, right = numbers[:half], numbers[half], numbers[half + 1 :]
    with _disturbed(context, both_ways(left, right, CUT)):
        yield f"{sorted(left)} and {sorted(right)} see each other through node {middle} alone"


@kind("no-majority", NETWORK, (0.3, 2.0), SWITCH)
async def no_majority(context: Context, random: Random) -> AsyncIterator[str]:
    """Isolate all nodes from each other: no client may get an acknowledgement."""
    del random
    numbers = sorted(context.cluster.numbers)
    with context.cluster.degraded(*numbers), _disturbed(context, among(numbers, CUT)):
        yield "all nodes"


@kind("swizzle", NETWORK, (0.2, 1.0), SWITCH)
async def swizzle(context: Context, random: Random) -> AsyncIterator[str]:
    """Isolate nodes one after the other and reconnect them in another order."""
    cluster = context.cluster
    numbers = random.sample(sorted(cluster.numbers), len(cluster.nodes) // 2 + 1)
    cuts = {number: both_ways([number], _others(context, number), CUT) for number in numbers}
    every = {ends for cut in cuts.values() for ends in cut}
    with cluster.degraded(*numbers), _require_effect(context, every), ExitStack() as held:
        links = []
        for number in numbers:
            links.append(held.enter_context(ExitStack()))
            links[-1].enter_context(context.wire.disturbing(cuts[number]))
            await asyncio.sleep(random.uniform(0.05, 0.5))
        yield f"nodes {numbers}"
        random.shuffle(links)
        for link in links:
            link.close()
            await asyncio.sleep(random.uniform(0.05, 0.5))


@kind("flapping", NETWORK, (0.1, 0.3), SWITCH)
async def flapping(context: Context, random: Random) -> AsyncIterator[str]:
    """Interrupt the link between two nodes ten times, for about a tenth of a second each."""
    one, other = random.sample(sorted(context.cluster.numbers), 2)
    cut = both_ways([one], [other], CUT)
    with _require_effect(context, cut):
        for _ in range(9):
            with context.wire.disturbing(cut):
                await asyncio.sleep(random.uniform(0.02, 0.25))
            await asyncio.sleep(random.uniform(0.02, 0.25))
        with context.wire.disturbing(cut):
            yield f"nodes {one} and {other}"


@kind("clients-cut-off", NETWORK, (0.3, 2.5), SWITCH)
async def clients_cut_off(context: Context, random: Random) -> AsyncIterator[str]:
    """Isolate the clients from the leader, which does not notice."""
    del random
    leader = await _leader_number(context)
    cut = both_ways([CLIENTS_HOST], [leader], CUT)
    with context.cluster.degraded(*context.cluster.numbers), _disturbed(context, cut):
        yield f"from node {leader}"


@kind("connections-killed", NETWORK, (0.0, 0.2), SWITCH, SOCKET_KILL)
async def connections_killed(context: Context, random: Random) -> AsyncIterator[str]:
    """Reset every connection of one node, three times."""
    number = _any_node(context, random)
    killed = 0
    for _ in range(3):
        killed += await context.kill_connections(number)
        await asyncio.sleep(random.uniform(0.05, 0.3))
    if not killed:
        raise NoEffectError(f"node {number} had none, or the kernel does not let go of them")
    yield f"node {number}: {killed} connections"


# A wire that is there, but bad.


@contextmanager
def _everywhere(context: Context, faults: LinkFaults, *, hopeless: bool = False) -> Iterator[str]:
    """Put `faults` on every link meanwhile; when `hopeless`, expect no progress."""
    degraded = context.cluster.numbers if hopeless else frozenset[int]()
    with (
        context.cluster.degraded(*degraded),
        _disturbed(context, among(_others(context), faults)),
    ):
        yield f"every link: {_describe(faults)}"


def _describe(faults: LinkFaults) -> str:
    parts = []
    for name in LinkFaults.__struct_fields__:
        value = getattr(faults, name)
        if value:
            parts.append(f"{name} {value:.3g}")
    return ", ".join(parts)


@kind("delay", NETWORK, (0.5, 4.0), SWITCH)
async def delay(context: Context, random: Random) -> AsyncIterator[str]:
    """Deliver every frame 2 to 25 ms late."""
    with _everywhere(context, LinkFaults(delay_ms=random.uniform(2, 25))) as what:
        yield what


@kind("jitter", NETWORK, (0.5, 4.0), SWITCH)
async def jitter(context: Context, random: Random) -> AsyncIterator[str]:
    """Deliver frames up to 40 ms late, each differently."""
    with _everywhere(context, LinkFaults(jitter_ms=random.uniform(5, 40))) as what:
        yield what


@kind("loss", NETWORK, (0.5, 4.0), SWITCH)
async def loss(context: Context, random: Random) -> AsyncIterator[str]:
    """Lose 1 to 15 of a hundred frames."""
    with _everywhere(context, LinkFaults(loss=random.uniform(0.01, 0.15)), hopeless=True) as what:
        yield what


@kind("duplication", NETWORK, (0.5, 4.0), SWITCH)
async def duplication(context: Context, random: Random) -> AsyncIterator[str]:
    """Deliver up to half of all frames twice."""
    with _everywhere(context, LinkFaults(duplication=random.uniform(0.05, 0.5))) as what:
        yield what


@kind("corruption", NETWORK, (0.5, 4.0), SWITCH)
async def corruption(context: Context, random: Random) -> AsyncIterator[str]:
    """Flip a bit in 1 to 10 of a hundred frames: the kernel drops them."""
    faults = LinkFaults(corruption=random.uniform(0.01, 0.1))
    with _everywhere(context, faults, hopeless=True) as what:
        yield what


@kind("forgery", NETWORK, (0.5, 4.0), SWITCH)
async def forgery(context: Context, random: Random) -> AsyncIterator[str]:
    """Flip two bits in some frames between nodes so that TCP's checksum stays right."""
    faults = LinkFaults(forgery=random.uniform(0.005, 0.05))
    numbers = sorted(context.cluster.numbers)
    with context.cluster.degraded(*numbers), _disturbed(context, among(numbers, faults)):
        yield f"links between nodes: {_describe(faults)}"


@kind("reordering", NETWORK, (0.5, 4.0), SWITCH)
async def reordering(context: Context, random: Random) -> AsyncIterator[str]:
    """Delay 5 to 40 percent of the frames, so that others overtake them."""
    faults = LinkFaults(delay_ms=0.2, reordering=random.uniform(0.05, 0.4))
    with _everywhere(context, faults) as what:
        yield what


@kind("slow-link", NETWORK, (1.0, 5.0), SWITCH)
async def slow_link(context: Context, random: Random) -> AsyncIterator[str]:
    """Let one node send and receive no more than 60 to 400 kB/s."""
    number = _any_node(context, random)
    faults = LinkFaults(bytes_per_second=random.uniform(60_000, 400_000))
    links = both_ways([number], _others(context, number), faults)
    with context.cluster.degraded(number), _disturbed(context, links):
        yield f"node {number}: {_describe(faults)}"


@kind("bad-network", NETWORK, (0.5, 3.0), SWITCH)
async def bad_network(context: Context, random: Random) -> AsyncIterator[str]:
    """Delay, drop, duplicate, corrupt and reorder frames, all at once."""
    faults = LinkFaults(
        delay_ms=random.uniform(0, 10),
        jitter_ms=random.uniform(0, 20),
        loss=random.uniform(0, 0.05),
        duplication=random.uniform(0, 0.1),
        corruption=random.uniform(0, 0.03),
        reordering=random.uniform(0, 0.2),
    )
    with _everywhere(context, faults, hopeless=True) as what:
        yield what

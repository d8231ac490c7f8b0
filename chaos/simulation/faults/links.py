"""Faults of the network."""

from collections.abc import Callable
from functools import partial
from itertools import permutations

from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.host import Host
from quorumbook.cluster.testing.virtual.link import Link, LinkFault
from quorumbook.cluster.testing.virtual.network import Network
from quorumbook.cluster.testing.virtual.stream import Forgery


def _add_link_fault(links: list[Link], fault: LinkFault) -> Callable[[], None]:
    """Disturb links until the returned action is called; other faults of them continue."""
    ends = [link.add_fault(fault) for link in links]

    def end() -> None:
        for end_one in ends:
            end_one()

    return end


def _cut(injection: Injection, ways: list[tuple[str, str]], seconds: float) -> float:
    """Interrupt links in one direction each, and restore them later."""
    links = [injection.cluster.network.link(*way) for way in ways]
    return injection.later(
        seconds, _add_link_fault(links, LinkFault(cut=True, note_effect=injection.note_effect))
    )


def _duration(injection: Injection) -> float:
    return injection.random.choice((0.05, 0.2, 0.5, 1.0))


def cut_off(injection: Injection, host: Host, others: list[Host]) -> None:
    """Interrupt the links between a node and `others` for a while."""
    seconds = _duration(injection)
    ways = []
    for other in others:
        ways += [(host.address, other.address), (other.address, host.address)]
    until = _cut(injection, ways, seconds)
    is_alone = len(others) == len(injection.hosts) - 1
    whom = "all other nodes" if is_alone else f"nodes {sorted(one.number for one in others)}"
    injection.note(host.lane, f"is cut off from {whom} for {seconds:.2f} s", until)


def _isolate(injection: Injection, host: Host) -> None:
    cut_off(injection, host, [other for other in injection.hosts if other is not host])


def isolate(injection: Injection) -> None:
    """Isolate one node from the others; clients still reach it."""
    _isolate(injection, injection.random.choice(injection.hosts))


def isolate_leader(injection: Injection) -> None:
    """Isolate the leader; it may still answer the clients that reach it."""
    if injection.leaders:
        _isolate(injection, injection.random.choice(injection.leaders))


def one_way(injection: Injection) -> None:
    """Stop one node from receiving another one's messages, in one direction only."""
    one, other = injection.pair()
    seconds = _duration(injection)
    until = _cut(injection, [(one.address, other.address)], seconds)
    injection.note(other.lane, f"hears nothing of node {one.number} for {seconds:.2f} s", until)


def deaf(injection: Injection) -> None:
    """Stop one node from receiving any messages of the others, while they receive its own."""
    host = injection.random.choice(injection.hosts)
    seconds = _duration(injection)
    ways = [(other.address, host.address) for other in injection.hosts if other is not host]
    until = _cut(injection, ways, seconds)
    injection.note(host.lane, f"hears no other node for {seconds:.2f} s", until)


def bridge(injection: Injection) -> None:
    """Split the cluster so that only one node reaches all others."""
    middle = injection.random.choice(injection.hosts)
    seconds = _duration(injection)
    others = [host for host in injection.hosts if host is not middle]
    ways = [(one.address, other.address) for one in others for other in others if one is not other]
    until = _cut(injection, ways, seconds)
    injection.note(middle.lane, f"alone reaches all others for {seconds:.2f} s", until)


def swizzle(injection: Injection) -> None:
    """Interrupt links one after the other and restore them in another order."""
    hosts = injection.hosts
    ways = [(one.address, other.address) for one in hosts for other in hosts if one is not other]
    injection.random.shuffle(ways)
    for way in ways[: len(ways) // 2]:
        seconds = injection.random.random() * 0.6
        delay = injection.random.random() * 0.3
        injection.later(delay, partial(_cut_quietly, injection, way, seconds))
    injection.note("network", f"{len(ways) // 2} links go down and come up in turn")


def _cut_quietly(injection: Injection, way: tuple[str, str], seconds: float) -> None:
    if not injection.cluster.closing:  # All faults have ended meanwhile.
        _cut(injection, [way], seconds)


def reset(injection: Injection) -> None:
    """Reset the connections of two nodes; data in flight is lost."""
    one, other = injection.pair()
    if injection.cluster.network.reset(one.address, other.address):
        injection.note_effect()
        injection.note("network", f"nodes {one.number} and {other.number} lose their connection")


def flap(injection: Injection) -> None:
    """Reset the connection of two nodes again and again, over a link that is slow meanwhile."""
    one, other = injection.pair()
    network = injection.cluster.network
    links = [
        network.link(one.address, other.address),
        network.link(other.address, one.address),
    ]
    slow_ns = injection.random.choice((2, 10, 30)) * 1_000_000
    end = _add_link_fault(links, LinkFault(slow_ns=slow_ns))

    def again(left: int) -> None:
        if network.reset(one.address, other.address):
            injection.note_effect()
        if left and not injection.cluster.closing:
            injection.later(0.12 + injection.random.random() * 0.1, partial(again, left - 1))
        else:
            end()

    again(injection.random.randint(1, 4))
    injection.note("network", f"nodes {one.number} and {other.number} lose each other repeatedly")


def forge(injection: Injection) -> None:
    """Flip a bit in what one node receives from another, mostly in the header of a frame.

    TCP's checksum misses some; the nodes' own must miss none, and the two nodes must soon be
    connected again.
    """
    one, other = injection.pair()
    bit = injection.random.randrange(1 << injection.random.choice((5, 6, 12)))

    def note_effect() -> None:
        injection.note_effect()
        for host in (one, other):  # An altered greeting is noticed by who sent it.
            host.deceived += 1

    injection.cluster.network.forge(one.address, other.address, Forgery(bit, note_effect))
    injection.note(
        "network", f"alters a bit of what node {other.number} hears of node {one.number}"
    )


def reset_clients(injection: Injection) -> None:
    """Reset all connections of one client, or of all, possibly in the middle of a message."""
    clients = injection.clients
    chosen = clients if injection.random.random() < 0.3 else [injection.random.choice(clients)]
    torn = injection.random.random() < 0.5
    network = injection.cluster.network
    for client in chosen:
        for host in injection.hosts:
            if torn:
                network.tear(host.address, client.address, injection.note_effect)
            elif network.reset(client.address, host.address):
                injection.note_effect()
        when = ", in the middle of what it hears next" if torn else ""
        injection.note("clients", f"client {client.number} loses its connection{when}")


def cut_client(injection: Injection) -> None:
    """Isolate a client from all nodes, in one direction or both, for a while."""
    client = injection.random.choice(injection.clients)
    seconds = _duration(injection)
    ways = [(client.address, host.address) for host in injection.hosts]
    if injection.random.random() < 0.5:
        ways = [(receiver, sender) for sender, receiver in ways]
    until = _cut(injection, ways, seconds)
    injection.note("clients", f"client {client.number} is cut off for {seconds:.2f} s", until)


def delay(injection: Injection) -> None:
    """Slow one direction down."""
    one, other = injection.pair()
    link = injection.cluster.network.link(one.address, other.address)
    slow_ms = injection.random.choice((10, 50, 200))
    end = _add_link_fault(
        [link], LinkFault(slow_ns=slow_ms * 1_000_000, note_effect=injection.note_effect)
    )
    until = injection.later(_duration(injection), end)
    text = f"from node {one.number} to {other.number} takes {slow_ms} ms more"
    injection.note("network", text, until)


def slow_link(injection: Injection) -> None:
    """Limit the links of one node, or of all nodes, to 10 to 100 kB a second."""
    hosts = injection.hosts
    slow = injection.random.choice((hosts, [injection.random.choice(hosts)]))
    rate = injection.random.choice((10_000, 30_000, 100_000))
    fault = LinkFault(bytes_per_second=rate, note_effect=injection.note_effect)
    end = _add_link_fault(links_of(injection.cluster.network, slow, hosts), fault)
    until = injection.later(2 * _duration(injection), end)
    numbers = [host.number for host in slow]
    injection.note("network", f"links of nodes {numbers} carry {rate // 1_000} kB a second", until)


def links_of(network: Network, chosen: list[Host], hosts: list[Host]) -> list[Link]:
    """Return the links between `hosts` that begin or end at one of `chosen`."""
    ways = [(one, other) for one, other in permutations(hosts, 2) if {one, other} & set(chosen)]
    return [network.link(one.address, other.address) for one, other in ways]


def loss(injection: Injection) -> None:
    """Lose packets everywhere: each lost one arrives 200 ms later, and all after it wait."""
    links = injection.cluster.network.links()
    rate = injection.random.choice((0.01, 0.05, 0.2))
    end = _add_link_fault(links, LinkFault(loss=rate, note_effect=injection.note_effect))
    until = injection.later(_duration(injection), end)
    injection.note("network", f"loses {rate:.0%} of all packets", until)

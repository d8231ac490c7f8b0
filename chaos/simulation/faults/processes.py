"""Faults of processes and power."""

from functools import partial
from typing import Final

from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.host import Host, ask_to_stop, restart_host
from quorumbook.node.assembly import Assembly

_SECOND_NS = 1_000_000_000
NEAR_NS: Final = (10_000_000, 400_000_000, 2 * _SECOND_NS, -2 * _SECOND_NS)
"""How far off any number of clocks may be."""
FAR_NS: Final = (3 * 3_600 * _SECOND_NS, 86_400 * _SECOND_NS, -86_400 * _SECOND_NS)
"""How far off a single one may be."""
SLEPT_SECONDS: Final = (5, 300, 3_600, 86_400)


def _end(injection: Injection, host: Host | None, *, power: bool) -> None:
    """End a node unless so few run that another one proves nothing."""
    if host is None or len(injection.alive) < injection.quorum:
        return
    injection.note_effect()
    injection.note(host.lane, "loses power" if power else "is killed")
    if power:
        host.lose_power()
    else:
        host.kill()


def kill(injection: Injection) -> None:
    """End a process; the kernel keeps what it wrote."""
    _end(injection, injection.any_alive(), power=False)


def kill_leader(injection: Injection) -> None:
    """End the process that leads."""
    if injection.leaders:
        _end(injection, injection.random.choice(injection.leaders), power=False)


def power_loss(injection: Injection) -> None:
    """Cut a machine's power; data that was not synced is lost completely or in part."""
    _end(injection, injection.any_alive(), power=True)


def power_loss_leader(injection: Injection) -> None:
    """Cut the leader's power."""
    if injection.leaders:
        _end(injection, injection.random.choice(injection.leaders), power=True)


def power_loss_everywhere(injection: Injection) -> None:
    """Cut the power of all machines at once; some return at once, the others later."""
    for host in injection.alive:
        injection.note_effect()
        injection.note(host.lane, "loses power with all others")
        host.lose_power()
    for host in injection.hosts:
        injection.later(injection.random.random() * 0.2, partial(restart_host, host))


def restart(injection: Injection) -> None:
    """Start all stopped nodes."""
    for host in injection.hosts:
        if not host.alive and injection.random.random() < 0.7:
            injection.note_effect()
            injection.note(host.lane, "is started again")
            restart_host(host)


def bounce(injection: Injection) -> None:
    """End a node and start it again at once."""
    host = injection.any_alive()
    if host is not None:
        power = injection.random.random() < 0.5
        injection.note_effect()
        injection.note(host.lane, f"ends and starts again ({'power' if power else 'kill'})")
        if power:
            host.lose_power()
        else:
            host.kill()
        restart_host(host)


def stop_gracefully(injection: Injection) -> None:
    """Stop a node, as a rolling upgrade does, and start it again."""
    host = injection.any_alive()
    if host is not None and ask_to_stop(
        host, lambda: injection.later(0.05, lambda: restart_host(host))
    ):
        injection.note_effect()
        injection.note(host.lane, "is asked to stop")


def pause(injection: Injection) -> None:
    """Suspend a process for a while, as SIGSTOP, swapping or a hypervisor does."""
    host = injection.any_alive()
    if host is None or host.loop.paused:
        return
    seconds = injection.random.choice((0.02, 0.09, 0.2, 0.5))
    loop = host.loop
    loop.pause()
    injection.note_effect()
    until = injection.later(seconds, loop.resume)
    injection.note(host.lane, f"is paused for {seconds:.2f} s", until)


def transfer(injection: Injection) -> None:
    """Ask the leader to transfer the leadership."""
    for host in injection.leaders:
        if host.node is not None and not host.loop.paused:
            host.loop.run_inside(partial(_hand_over, injection, host.node))
            injection.note(host.lane, "is asked to hand leadership over")


def _hand_over(injection: Injection, node: Assembly) -> None:
    if node.replica.transfer_leadership():
        injection.note_effect()


def skew(injection: Injection) -> None:
    """Set a machine's wall clock wrong, by up to two seconds or by hours.

    Only one machine's may be wrong by hours, and not before the log has a timestamp, because nodes
    depend on the clocks of a majority.
    """
    host = injection.any_alive()
    if host is None:
        return
    offsets: tuple[int, ...] = NEAR_NS
    others = [one for one in injection.cluster.all_hosts if one is not host]
    others_are_near = not any(one.was_far_off for one in others)
    if injection.cluster.log.by_index and others_are_near:
        offsets += FAR_NS
    offset_ns = injection.random.choice([one for one in offsets if one != host.skew_ns])
    host.was_far_off |= offset_ns in FAR_NS
    host.set_clock(offset_ns, injection.note_effect)
    injection.note(host.lane, f"shows a wall clock {offset_ns / 1e9:+.2f} s off")


def sleep(injection: Injection) -> None:
    """Suspend all machines at once, like a closed laptop.

    Their wall clocks continue meanwhile, their monotonic clocks do not.
    """
    seconds = injection.random.choice(SLEPT_SECONDS)
    injection.cluster.setting.epoch_ns += seconds * _SECOND_NS
    for host in injection.alive:
        host.set_clock(host.skew_ns, injection.note_effect)
    injection.note("cluster", f"sleeps for {seconds} s")

"""Member changes as faults. In most of them, the leader fails in the middle.

One of the addresses that clients were given always stays in use, as released clients need it.
"""

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial, wraps
from typing import Final

from quorumbook.chaos.simulation.faults import links
from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.host import Host, ask_to_stop, restart_host
from quorumbook.chaos.simulation.members.member_operator import MemberOperator
from quorumbook.node.membership.member_list import MEMBER_RULES, Membership
from quorumbook.node.membership.requests import Change, ChangeRefusedError, Refusal

COMPLETED: Final = (
    "join",
    "leave",
    "replace",
    "replace-dead",
    "move",
    "cancel",
    "three-to-five",
    "five-to-three",
    "hand-over",
)
"""The kinds of changes that a report counts when they have ended."""
LEADER_FAULTS: Final = {
    "change-kill-leader": "End the leader, or cut its power, in the middle of a member change.",
    "change-cut-leader": "Cut it off from some nodes, or from all, before it sends a member list.",
}
_LEADER_FAILS: Final = 0.6
_KILL_DELAYS: Final = (0.0, 0.0003, 0.001, 0.005, 0.03)
"""From a list that is not on a disk yet to one whose learner loads a snapshot."""
_FEWEST_VOTERS: Final = 3
_LONGEST_FAULT_SECONDS: Final = 1.0
_TRANSFER_SECONDS: Final = 0.3

_Steps = Callable[[Injection, MemberOperator], Awaitable[None]]


def _member_change(steps: _Steps) -> Callable[[Injection], None]:
    """Make a fault that lets the operator take `steps`, after the changes before it."""

    @wraps(steps)
    def inject(injection: Injection) -> None:
        operator = injection.cluster.changes
        assert operator is not None

        async def begin() -> None:
            injection.note_effect()
            injection.note("operator", f"begins with the members {_list(injection).numbers}")
            if injection.random.random() < _LEADER_FAILS:
                _fail_leader_at_list(injection, operator, injection.random.randint(1, 3))
            await steps(injection, operator)

        operator.carry_out(begin)

    return inject


@_member_change
async def join(injection: Injection, operator: MemberOperator) -> None:
    """Add a learner, which stays one; if there is one already, remove that first."""
    for number in _list(injection).learners:
        await _remove_learner(operator, number)
    await _add(injection, operator)
    await operator.wait_for_end("join")


@_member_change
async def leave(injection: Injection, operator: MemberOperator) -> None:
    """Remove a learner; if there is none, add one and remove it while it catches up."""
    learners = _list(injection).learners or (await _add(injection, operator),)
    await asyncio.sleep(0.15 * injection.random.random())
    await _remove_learner(operator, learners[0])


@_member_change
async def replace(injection: Injection, operator: MemberOperator) -> None:
    """Replace a voter that runs, often the leader, by a new machine."""
    await _allow_for_silent_voter(injection, operator)
    (old,) = _leavers(injection, 1)
    _start_new(injection, await operator.ask(Change.REPLACE, old, address=operator.new_address()))
    await operator.wait_for_end("replace")


@_member_change
async def replace_dead(injection: Injection, operator: MemberOperator) -> None:
    """Destroy a voter's machine, and replace it by a new one."""
    # The switch of the rules needs every node. Before it, only `--recover` replaces a machine.
    await operator.wait_until(lambda: injection.cluster.replay.venue.rules_version >= MEMBER_RULES)
    await _keep_disks_whole(injection, operator)
    (old,) = _leavers(injection, 1)
    injection.note(f"node {old}", "is destroyed")
    injection.cluster.destroy(injection.cluster.hosts[old])
    _start_new(injection, await operator.ask(Change.REPLACE, old, address=operator.new_address()))
    await operator.wait_for_end("replace-dead")


@_member_change
async def move(injection: Injection, operator: MemberOperator) -> None:
    """Give a voter a new address, stop it, and start it there."""
    (number,) = _leavers(injection, 1)
    host, address = injection.cluster.hosts[number], operator.new_address()
    await operator.ask(Change.MOVE, number, address=address)
    loop = host.loop
    if injection.random.random() < 0.5 and ask_to_stop(host, lambda: None):
        await operator.wait_until(lambda: not loop.alive)
    if host.alive:
        host.lose_power()
    injection.note(host.lane, f"moves to {address.host}")
    host.move(address.host)
    injection.cluster.move_settlers()
    await asyncio.sleep(0.1 * injection.random.random())
    restart_host(host)
    await operator.wait_for_end("move")


@_member_change
async def cancel(injection: Injection, operator: MemberOperator) -> None:
    """Begin to replace a voter and cancel it, before or after the new machine has started."""
    await _allow_for_silent_voter(injection, operator)
    (old,) = _leavers(injection, 1)
    listed = await operator.ask(Change.REPLACE, old, address=operator.new_address())
    starts_early = injection.random.random() < 0.7
    if starts_early:
        _start_new(injection, listed)
    await asyncio.sleep(0.15 * injection.random.random())
    kind = "cancel"
    try:
        await operator.ask(Change.CANCEL)
    except ChangeRefusedError as error:
        if error.refusal not in {Refusal.VOTER_COUNT, Refusal.NO_CHANGE}:
            raise
        kind = "replace"  # The leader was faster.
    if not starts_early:
        _start_new(injection, listed)
    await operator.wait_for_end(kind)
    injection.cluster.move_settlers()  # One may be beside the node that has not joined.


@_member_change
async def resize(injection: Injection, operator: MemberOperator) -> None:
    """Go from three voters to five or from five to three, and often back."""
    for _ in range(injection.random.randint(1, 2)):
        if len(_list(injection).voters) == _FEWEST_VOTERS:
            while len(_list(injection).learners) < 2:
                await _add(injection, operator)
            await operator.ask(Change.PROMOTE, *_list(injection).learners)
            await operator.wait_for_end("three-to-five")
        else:
            await operator.ask(Change.REMOVE, *_leavers(injection, 2))
            injection.cluster.move_settlers()
            await operator.wait_for_end("five-to-three")


@_member_change
async def hand_over(injection: Injection, operator: MemberOperator) -> None:
    """Ask the leader to transfer the leadership to a named member; a learner must not get it."""
    await operator.wait_until(lambda: any(not host.loop.paused for host in injection.leaders))
    leader = next(host for host in injection.leaders if not host.loop.paused)
    target = injection.random.choice([host for host in injection.hosts if host is not leader])
    node = leader.node
    assert node is not None
    injection.note(leader.lane, f"is asked to hand leadership over to node {target.number}")
    if injection.random.random() < _LEADER_FAILS:
        _fail_leader(injection, leader)
    leader.loop.run_inside(lambda: node.replica.transfer_leadership(target.number))
    until_ms = injection.cluster.now_ms + 1_000 * _TRANSFER_SECONDS
    await operator.wait_until(
        lambda: target in injection.leaders or injection.cluster.now_ms > until_ms
    )
    if target in injection.leaders:
        operator.completed["hand-over"] += 1


# Steps that several changes share.


def _list(injection: Injection) -> Membership:
    return injection.cluster.lists.current


async def _add(injection: Injection, operator: MemberOperator) -> int:
    return _start_new(injection, await operator.ask(Change.ADD, address=operator.new_address()))


async def _remove_learner(operator: MemberOperator, number: int) -> None:
    await operator.ask(Change.REMOVE, number)
    await operator.wait_for_end("leave")


def _start_new(injection: Injection, listed: Membership) -> int:
    """Start the machine that `listed` has added, and return its number."""
    host = injection.cluster.add_host(listed)
    injection.note(host.lane, f"joins at {host.address}")
    host.start()
    injection.cluster.move_settlers()
    return host.number


def _leavers(injection: Injection, count: int) -> list[int]:
    """Choose voters that give up their addresses; half of the time the leader is among them."""
    cluster, random = injection.cluster, injection.random
    voters = list(_list(injection).voters)
    random.shuffle(voters)
    if random.random() < 0.5:
        voters.sort(key=lambda number: cluster.hosts[number] not in injection.leaders)
    given = {host for host, _port in cluster.setting.client_addresses}
    voters.remove([number for number in voters if cluster.hosts[number].address in given][-1])
    return voters[:count]


async def _allow_for_silent_voter(injection: Injection, operator: MemberOperator) -> None:
    """Prepare for a voter that the leader takes for dead, if faults can last long enough."""
    if injection.cluster.setting.timing.silent_voter < _LONGEST_FAULT_SECONDS:
        await _keep_disks_whole(injection, operator)


async def _keep_disks_whole(injection: Injection, operator: MemberOperator) -> None:
    """Wait until no node lacks data, and keep it so: three voters survive only one loss."""
    if len(_list(injection).voters) == _FEWEST_VOTERS:
        operator.needs_all_disks = True
        await operator.wait_until(lambda: injection.disks_are_whole)


# Failures of the leader.


def _fail_leader_at_list(injection: Injection, operator: MemberOperator, ordinal: int) -> None:
    """Let the leader fail that appends the `ordinal`th list from now on."""

    def count(leader: Host) -> None:
        nonlocal ordinal
        ordinal -= 1
        if ordinal == 0:
            _fail_leader(injection, leader)

    operator.on_list = count


def _fail_leader(injection: Injection, leader: Host) -> None:
    """Cut a leader off at once, end it a moment later, or both."""
    if injection.cluster.closing:
        return
    random = injection.random
    is_cut, is_ended = random.choice(((True, False), (False, True), (True, True)))
    if is_cut:
        others = [host for host in injection.hosts if host is not leader]
        count = random.choice((len(others), random.randint(1, len(others))))
        links.cut_off(injection.causing("change-cut-leader"), leader, random.sample(others, count))
    if is_ended:
        end = partial(_end_leader, injection.causing("change-kill-leader"), leader)
        injection.later(random.choice(_KILL_DELAYS), end)


def _end_leader(injection: Injection, leader: Host) -> None:
    if injection.cluster.closing or not leader.alive:
        return
    power = injection.random.random() < 0.5
    injection.note_effect()
    injection.note(leader.lane, "loses power" if power else "is killed")
    if power:
        leader.lose_power()
    else:
        leader.kill()
    injection.later(injection.random.choice((0.01, 0.2, 0.5)), partial(restart_host, leader))

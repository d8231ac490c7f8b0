"""The operator who changes the members of a simulated cluster, one change after the other."""

import asyncio
from collections import Counter, deque
from collections.abc import Awaitable, Callable
from random import Random
from typing import Final

from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.setting import CLIENT_PORT, HTTP_PORT, PEER_PORT
from quorumbook.chaos.simulation.world import World
from quorumbook.cluster.testing.virtual.virtual_loop import ProcessEndedError
from quorumbook.node.consensus.errors import NotLeaderError
from quorumbook.node.gateway.interfaces import BarrierLostError
from quorumbook.node.members_view import MembersView
from quorumbook.node.membership.member_list import Address, Membership
from quorumbook.node.membership.requests import (
    Change,
    ChangeRefusedError,
    MemberRequest,
    Refusal,
    requested_list,
)
from quorumbook.node.membership.signed_requests import sign_request

_POLL_SECONDS: Final = 0.01
_FIRST_NEW_ADDRESS: Final = 21
_VALID_NS: Final = 600_000_000_000
_TEMPORARY: Final = frozenset({Refusal.OLD_RULES, Refusal.STALE, Refusal.BUSY, Refusal.NO_MAJORITY})


class MemberOperator:
    """Asks any node that believes it leads, and repeats each request until it is committed."""

    def __init__(self, world: World, number: int, random: Random) -> None:
        """Wait for changes to carry out. The operator is client `number`."""
        self.completed: Counter[str] = Counter()
        """The changes that have ended, by kind."""
        self.needs_all_disks = False
        """Whether only two voters may be left for a while: then neither may lose its data."""
        self.on_list: Callable[[Host], None] = lambda _leader: None
        """Called when a leader appends a list, before it sends it."""
        self.after_change: Callable[[], Awaitable[None]] | None = None
        """The steps that the manual asks for when a change has ended."""
        self._world = world
        self._random = random
        self._waiting: deque[Callable[[], Awaitable[None]]] = deque()
        self._is_working = False
        self._next_address = _FIRST_NEW_ADDRESS
        self._name = f"client {number}"
        self._loop = world.begin_process(f"10.0.1.{number}", self._name)

    @property
    def is_idle(self) -> bool:
        """Whether no change is under way, its own or that of a script."""
        return not self._is_working and self._has_ended()

    def carry_out(self, change: Callable[[], Awaitable[None]]) -> None:
        """Begin `change` after the earlier ones, unless all faults have ended by then."""
        self._waiting.append(change)
        if not self._is_working:
            self._is_working = True
            self._loop.run_inside(
                lambda: self._loop.create_task(self._work()).add_done_callback(self._report_error)
            )

    async def _work(self) -> None:
        while self._waiting and not self._world.closing:
            await self._waiting.popleft()()
            self.on_list = lambda _leader: None
        self._is_working = False

    def _report_error(self, work: asyncio.Task[None]) -> None:
        if work.exception() is not None:
            report = {"message": "a member change failed", "exception": work.exception()}
            self._world.uncaught(self._name, report)

    def new_address(self) -> Address:
        """Return an address that no machine has had."""
        self._next_address += 1
        return Address(f"10.0.0.{self._next_address - 1}", CLIENT_PORT, PEER_PORT, HTTP_PORT)

    async def wait_until(self, holds: Callable[[], bool]) -> None:
        """Wait for as long as it takes: the invariant "changes end" has the time limit."""
        while not holds():  # noqa: ASYNC110 - it polls, as the command line does
            await asyncio.sleep(_POLL_SECONDS)

    async def ask(
        self, change: Change, *numbers: int, address: Address | None = None
    ) -> Membership:
        """Return the list that a request has made, once it is committed.

        Raises ChangeRefusedError if it is refused permanently.
        """
        lists = self._world.lists
        appended: list[Membership] = []
        while True:
            for one in lists.committed:
                if one.membership in appended:
                    return one.membership
            leaders = [host for host in self._world.leading if not host.loop.paused]
            if leaders:
                request = MemberRequest(change, lists.current.version, numbers, address)
                try:
                    appended += await self._request(self._random.choice(leaders), request)
                except ChangeRefusedError as error:
                    if error.refusal not in _TEMPORARY:
                        raise
                except NotLeaderError:
                    pass
            await asyncio.sleep(_POLL_SECONDS)

    async def _request(self, leader: Host, request: MemberRequest) -> list[Membership]:
        if not self._world.setting.is_protected:
            return request_at(leader, request)
        return await self._request_signed(leader, request)

    async def _request_signed(self, leader: Host, request: MemberRequest) -> list[Membership]:
        """Ask as the gateway does: the leader first checks the signature against its whole log."""
        world, node, loop = self._world, leader.node, leader.loop
        assert node is not None
        setting = world.setting
        key = world.replay.venue.key_by_public(bytes(setting.operator.verify_key))
        assert key is not None
        expiry_ns = world.wall_ns() + _VALID_NS
        signed = sign_request(request, setting.operator, setting.genesis.cluster_id, expiry_ns)
        request = request._replace(key=key.number, signed=signed)
        before = world.lists.current
        members = MembersView(lambda: node.replica, tuple, lambda: node.machine.venue)
        tasks: list[asyncio.Task[None]] = []
        loop.run_inside(lambda: tasks.append(loop.create_task(members.change(request))))
        await self.wait_until(lambda: not loop.alive or tasks[0].done())
        error = tasks[0].exception() if tasks[0].done() else None
        if error is not None and not isinstance(error, BarrierLostError | ProcessEndedError):
            raise error
        return [requested_list(before, request)]

    async def wait_for_end(self, kind: str) -> None:
        """Wait until a change has ended, and count it."""
        await self.wait_until(self._has_ended)
        if self.after_change is not None:
            await self.after_change()
        self.needs_all_disks = False
        self.completed[kind] += 1
        self._world.note("operator", "members", f"has completed {kind}")

    def _has_ended(self) -> bool:
        """Nothing is wanted, removed nodes have stopped, and nodes at new addresses take part."""
        world = self._world
        index, _term, listed = world.lists.committed[-1]
        given = {host for host, _port in world.setting.client_addresses}
        new_hosts = [host for host in world.hosts.values() if host.address not in given]
        return (
            listed.is_settled
            and set(world.hosts) == set(listed.numbers)
            and all(_has_applied(host, index) for host in new_hosts)
        )


def _has_applied(host: Host, index: int) -> bool:
    return host.node is not None and host.node.replica.applied_index >= index


def request_at(leader: Host, request: MemberRequest) -> list[Membership]:
    """Return the list that a node appends for a request; none if its process ends meanwhile.

    Raises ChangeRefusedError, NotLeaderError.
    """
    node = leader.node
    assert node is not None
    appended: list[Membership] = []
    leader.loop.run_inside(lambda: appended.append(node.replica.request_members(request)))
    return appended

"""One direction between two hosts."""

from collections import deque
from collections.abc import Callable
from random import Random
from typing import NamedTuple

from quorumbook.cluster.testing.virtual.scheduler import Action, Scheduler

_LEAST_NS = 50_000
_SPREAD_NS = 450_000


def _ignore_effect() -> None:
    """Ignore that a fault took effect."""


class LinkFault(NamedTuple):
    """The effect of one fault on a link."""

    cut: bool = False
    slow_ns: int = 0
    """Added to the time of everything."""
    loss: float = 0.0
    """The chance that a packet must be sent again, 200 ms later."""
    note_effect: Callable[[], None] = _ignore_effect
    """Called whenever it has delayed or dropped something."""
    bytes_per_second: int = 0
    """The most that the link carries; 0 for no limit."""


CUT = LinkFault(cut=True)


class Link:
    """Delivers messages in order after some time; holds them while it is interrupted.

    Messages may only overtake each other on different connections, because streams keep their
    order. Several faults may affect a link: it is interrupted while one of them says so, as slow as
    all together, and loses as many and carries as little as the worst.
    """

    def __init__(self, scheduler: Scheduler, random: Random) -> None:
        """Deliver at the speed of a local network."""
        self._scheduler = scheduler
        self._random = random
        self._held: deque[Action] = deque()
        self._faults: dict[int, LinkFault] = {}
        self._suffered = 0
        self.cut = False
        """Whether a fault interrupts it now."""
        self.bytes_per_second = 0
        """The most that it carries now; 0 for no limit."""
        self._busy_until_ns = 0

    def occupy(self, size: int) -> int:
        """Take a limited link for `size` bytes, after earlier ones; return when they have left."""
        begin_ns = max(self._busy_until_ns, self._scheduler.now_ns)
        self._busy_until_ns = begin_ns + size * 1_000_000_000 // self.bytes_per_second
        for fault in self._faults.values():
            if fault.bytes_per_second:
                fault.note_effect()
        return self._busy_until_ns

    def arrival_ns(self) -> int:
        """Draw when something sent now arrives."""
        random = self._random.random
        delay = _LEAST_NS + int(random() * _SPREAD_NS)
        if self._faults:
            delay += self._trouble_ns(random())
        return self._scheduler.now_ns + delay

    def _trouble_ns(self, luck: float) -> int:
        """Return the delay that the faults add to a message sent now."""
        slow_ns = lost_ns = 0
        for fault in self._faults.values():
            slow_ns += fault.slow_ns
            lost = luck < fault.loss
            if lost:
                lost_ns = 200_000_000
            if lost or fault.slow_ns:
                fault.note_effect()
        return slow_ns + lost_ns

    def carry(self, action: Action, not_before_ns: int = 0) -> int:
        """Run `action` at the other end; return when, unless the link is interrupted meanwhile."""
        time_ns = self.arrival_ns()
        time_ns = max(not_before_ns, time_ns)
        self._scheduler.at(time_ns, self._arrive, (action,))
        return time_ns

    def _arrive(self, action: Action) -> None:
        if not self.cut:
            action()
            return
        self._held.append(action)
        for fault in self._faults.values():
            if fault.cut:
                fault.note_effect()

    def add_fault(self, fault: LinkFault) -> Action:
        """Apply `fault` until the returned action is called. Other faults are not affected."""
        self._suffered = number = self._suffered + 1
        self._faults[number] = fault
        self._combine_faults()

        def end() -> None:
            if self._faults.pop(number, None) is not None:
                self._let_go()

        return end

    def heal(self) -> None:
        """End all faults: deliver again, at full speed, what was held first."""
        self._faults.clear()
        self._let_go()

    def _combine_faults(self) -> None:
        faults = self._faults.values()
        self.cut = any(fault.cut for fault in faults)
        limits = [fault.bytes_per_second for fault in faults if fault.bytes_per_second]
        self.bytes_per_second = min(limits, default=0)

    def _let_go(self) -> None:
        """Unless a fault still interrupts the link, deliver what was held, in order."""
        self._combine_faults()
        if self.cut:
            return
        held, self._held = self._held, deque()
        for action in held:
            self._scheduler.at(self._scheduler.now_ns, action)

"""The interface of a sequential model and its calls, for the search in `wgl`."""

from collections.abc import Hashable
from typing import NamedTuple, Protocol

from quorumbook.chaos.checkers.execution_table import NEVER


class Call(NamedTuple):
    """One call of one client. `returned_ns` is NEVER if its result is unknown.

    Then it took effect once, at any time after it was invoked, or not at all, and `answer` has no
    meaning.
    """

    client: int
    command: Hashable
    answer: Hashable
    invoked_ns: int
    returned_ns: int = NEVER

    @property
    def is_unknown(self) -> bool:
        """Return whether it is unknown if the call took effect."""
        return self.returned_ns == NEVER


class Model(Protocol):
    """A state machine that is simple enough to be trusted."""

    def initial(self) -> Hashable:
        """Return the state before any command."""
        ...

    def step(self, state: Hashable, command: Hashable) -> tuple[Hashable, Hashable]:
        """Return the state after `command`, and its answer."""
        ...

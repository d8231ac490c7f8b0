"""A venue for benchmarks, with funded accounts and open markets."""

from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_session_open
from tests.support.commands.frames import records_of

OPERATOR_KEY = bytes(range(32))
SESSION = 1
DEPOSIT_MICRO_USDC = 10_000_000_000_000
STAMP_NS = 1_700_000_000_000_000_000
GROUP_COMMANDS = 500
PUBLISHED_RULES = 1
"""The rules under which docs/performance.md has its figures for memory and the history.

Those flows rest more tiny orders than rules 6 allow, so other rules need other flows and new runs.
"""


class Stage:
    """A venue whose operator's session sends everything."""

    def __init__(self, accounts: int, markets: int, rules: int = NEWEST_RULES) -> None:
        """Fund the accounts and open the markets, at most 200 per event."""
        self.venue = Venue(Genesis(b"benchmark-engine", 0, OPERATOR_KEY, default_limits(), rules))
        self.frames = CommandFrames(1)
        opening = encode_session_open(OPERATOR_KEY, 8_192, bytes(32), bytes(64))
        self.venue.apply(1, build_entry([opening], 1, STAMP_NS))
        for number in range(1, accounts + 1):
            identity = number.to_bytes(32, "big")
            self.frames.account_open(terms.NET, identity[12:], identity)
            self.frames.deposit(number, DEPOSIT_MICRO_USDC, number)
        for number in range(1, markets + 1):
            if number % 200 == 1:
                self.frames.event_create(False, f"event {number}")
            self.frames.market_create((number + 199) // 200, 1, 0, 0, f"market {number}")
            self.frames.lifecycle(commands.MARKET_OPEN, number, 0)
        self.run()
        assert sum(self.venue.rejections) == 0  # The setup must have succeeded.

    def groups(self) -> list[bytes]:
        """Return the commands written since the last call, split into log entries."""
        records = records_of(SESSION, self.frames.take())
        parts = [records[at : at + GROUP_COMMANDS] for at in range(0, len(records), GROUP_COMMANDS)]
        return [build_entry(part, len(part), self.venue.stamp_ns + 1) for part in parts]

    def apply(self, group: bytes) -> None:
        """Apply the next log entry."""
        self.venue.apply(self.venue.log_index + 1, group)

    def run(self) -> None:
        """Apply all that was written."""
        for group in self.groups():
            self.apply(group)

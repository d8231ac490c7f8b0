"""Two venues to be compared, one of whose money is a vault's; and a stand-in for its settlers."""

from typing import Final

from quorumbook.node.consensus.log_group import build_group
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_session_open
from tests.support.commands.frames import records_of

OPERATOR_KEY: Final = bytes(range(32))
REPLICAS: Final = 3
STAMP_NS: Final = 1_700_000_000_000_000_000
DEPOSIT_MICRO_USDC: Final = 10_000_000_000_000
MANAGER: Final = 1
TRADER: Final = 2
"""Sessions of the operator's: one stages, the other trades, and begins alike in both venues."""


def stage_pair(accounts: int, markets: int) -> tuple[Venue, Venue, int]:
    """Return a venue with a vault and one without, with money, and the trader's next sequence."""
    bound, free = _stage(accounts, markets), _stage(accounts, markets)
    out = CommandFrames(bound.state.sessions[MANAGER].next_sequence)
    for number in range(1, accounts + 1):
        out.deposit(number, DEPOSIT_MICRO_USDC, number)
    apply(free, MANAGER, out)
    _fund_by_vault(bound, accounts)
    for venue in (bound, free):
        assert sum(venue.rejections) == 0  # The stage stands before anything is measured.
    return bound, free, 1


def apply(venue: Venue, session: int, out: CommandFrames) -> None:
    """Apply what was written as one group."""
    venue.apply(venue.log_index + 1, group_of(venue, session, out))


def group_of(venue: Venue, session: int, out: CommandFrames) -> bytes:
    """Return what was written as one group, at the time that the venue has reached."""
    records = records_of(session, out.take())
    return build_group(records, len(records), max(venue.stamp_ns, STAMP_NS))


def _open_session(venue: Venue, key: bytes) -> None:
    opening = encode_session_open(key, 8_192, bytes(32), bytes(64))
    venue.apply(venue.log_index + 1, build_group([opening], 1, STAMP_NS))


def _stage(accounts: int, markets: int) -> Venue:
    venue = Venue(Genesis(b"benchmark-vaults", 0, OPERATOR_KEY, default_limits()))
    _open_session(venue, OPERATOR_KEY)
    _open_session(venue, OPERATOR_KEY)
    out = CommandFrames(1)
    for number in range(1, markets + 1):
        out.event_create(False, f"event {number}")
        out.market_create(number, 1, 0, 0, f"market {number}")
        out.lifecycle(commands.MARKET_OPEN, number, 0)
    for number in range(1, accounts + 1):
        identity = number.to_bytes(32, "big")
        out.account_open(terms.NET, identity[12:], identity)
    apply(venue, MANAGER, out)
    return venue


def _fund_by_vault(venue: Venue, accounts: int) -> None:
    """Bind a vault whose account numbers are the venue's, and let replicas see deposits."""
    out = CommandFrames(venue.state.sessions[MANAGER].next_sequence)
    for number in range(REPLICAS):
        out.key_grant(terms.REPLICA, 0, _replica_key(number))
    out.vault_bind(1, b"vault".ljust(20, b"."), (1).to_bytes(20, "big"))
    apply(venue, MANAGER, out)
    for number in range(REPLICAS):
        _open_session(venue, _replica_key(number))
    value = DEPOSIT_MICRO_USDC.to_bytes(32, "big")
    for first in range(1, accounts + 1, 64):  # The venue hears of so many entries at once.
        for replica in range(REPLICAS // 2 + 1):  # The rest would speak of what is taken.
            session = TRADER + 1 + replica
            seen = CommandFrames(venue.state.sessions[session].next_sequence)
            for number in range(first, min(first + 64, accounts + 1)):
                owner = number.to_bytes(20, "big")
                seen.inbox_seen(number, terms.DEPOSITED, number, owner, value, bytes(32))
            apply(venue, session, seen)


def _replica_key(number: int) -> bytes:
    return bytes([number + 1]) * 32


class Settlers:
    """Three replicas' settlers, who look once a second of log time, as shipped ones do.

    In each look they sign what was cut, and see on the chain what had enough signatures before.
    """

    def __init__(self, venue: Venue, settled_a_second: int) -> None:
        """Have them bring at most so many batches to the chain in a second."""
        self.venue = venue
        self.settled_a_second = settled_a_second
        self.signed = 0
        self.posted = 0

    @property
    def waiting(self) -> int:
        """Return how many batches were cut that are not on the chain."""
        vault = self.venue.state.vault
        assert vault is not None
        return vault.sequence - vault.posted

    def speak(self) -> list[bytes]:
        """Return a group of each replica's commands, for nobody if there is no news."""
        vault = self.venue.state.vault
        assert vault is not None
        posted = min(self.signed, self.posted + self.settled_a_second)
        if vault.sequence == self.signed and posted == self.posted:
            return []
        groups = []
        for replica in range(REPLICAS):
            session = TRADER + 1 + replica
            out = CommandFrames(self.venue.state.sessions[session].next_sequence)
            for sequence in range(self.signed + 1, vault.sequence + 1):
                out.batch_sign(sequence, int(sequence).to_bytes(32, "big"), bytes(65))
            if posted > self.posted:
                out.vault_seen(posted, posted, posted)
            groups.append(group_of(self.venue, session, out))
        self.signed = vault.sequence
        self.posted = posted
        return groups

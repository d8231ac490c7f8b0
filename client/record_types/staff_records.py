# Generated from node/schema/records/staff.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Records of market staff, of notes on rules, and of the exchange's own maker."""

from typing import Any, NamedTuple

from quorumbook.client.formats import records as formats
from quorumbook.client.names import text_of


class StaffMarketRecord(NamedTuple):
    """Who has halted a market of staff, and who has given its result.

    The record number is the market's.
    """

    market: int
    """Number of the market."""
    halted_by: int
    """Key that has halted it since it was last open, or 0."""
    key: int
    """Key of staff that has given the pending result; 0 if operators have."""
    second_key: int
    """Key of the other person."""
    counted: int
    """In the first market of a pool: the collateral that counts against the limit of staff."""
    counted_at_ns: int
    """Time at which it was counted."""


class StaffActRecord(NamedTuple):
    """Something that staff have done. The exchange keeps the newest 4,096."""

    number: int
    """From 1, without gaps."""
    at_ns: int
    """Time of the log."""
    log_index: int
    """Entry with the command."""
    command: int
    """Type of the command."""
    event: int
    """Number of the event."""
    market: int
    """Number of the market; 0 for a whole event, or for several markets."""
    times: int
    """How many such commands one person has sent in a row, within a minute."""
    key: int
    """Key of staff."""
    second_key: int
    """Key of the other person, or 0 if one was enough."""


class FundingRecord(NamedTuple):
    """How the exchange's maker quotes in a market. The record number is the market's."""

    market: int
    """Number of the market."""
    event: int
    """Number of its event."""
    price: int
    """As in MAKER_FUND; 0 if the log has no terms for the maker."""
    paused_by: int
    """Key that has taken the maker out, or 0."""
    liquidity: int
    """As in MAKER_FUND."""


class NoteRecord(NamedTuple):
    """A clarification of the rules. It stays when its event is archived."""

    number: int
    """From 1, without gaps."""
    event: int
    """Number of the event."""
    market: int
    """As in EVENT_CLARIFY."""
    at_ns: int
    """Time of the log."""
    text_hash: bytes
    """As in EVENT_CLARIFY."""


class StaffLimitsRecord(NamedTuple):
    """What staff may do in any 24 hours, and what they have used of that, in micro-USDC."""

    collateral: int
    """As in STAFF_LIMITS_SET."""
    decided: int
    """Collateral that counts against it now."""
    maker_budget: int
    """As in STAFF_LIMITS_SET."""
    funded: int
    """Liquidity that counts against it now."""
    maker_cash: int
    """Free cash of the maker's account."""


class StaffMemberRecord(NamedTuple):
    """A person who has, or had, the role STAFF."""

    key: int
    """Number of the key."""
    stopped: bool
    """True unless `stopped` is 0: 1 while its kill switch is active."""
    revoked: bool
    """True unless `revoked` is 0: 1 if the key has ended."""
    public_key: bytes
    """Ed25519 key."""
    name: str
    """As in STAFF_APPOINT."""


class StaffEventRecord(NamedTuple):
    """An event that staff have listed, and that is not archived."""

    event: int
    """Number of the event."""


class MakerRecord(NamedTuple):
    """The exchange's own market maker."""

    address: bytes
    """As in MAKER_SET; zeros if none is named."""
    fundings_changed: int
    """Rises whenever a FUNDING record changes."""


def parse_staff_markets(records: bytes) -> list[StaffMarketRecord]:
    """Read STAFF_MARKET records."""
    return list(map(StaffMarketRecord._make, formats.STAFF_MARKET.iter_unpack(records)))


def parse_staff_acts(records: bytes) -> list[StaffActRecord]:
    """Read STAFF_ACT records."""
    return list(map(StaffActRecord._make, formats.STAFF_ACT.iter_unpack(records)))


def parse_fundings(records: bytes) -> list[FundingRecord]:
    """Read FUNDING records."""
    return list(map(FundingRecord._make, formats.FUNDING.iter_unpack(records)))


def parse_notes(records: bytes) -> list[NoteRecord]:
    """Read NOTE records."""
    return list(map(NoteRecord._make, formats.NOTE.iter_unpack(records)))


def parse_staff_limits(record: bytes) -> StaffLimitsRecord:
    """Read one STAFF_LIMITS record."""
    return StaffLimitsRecord._make(formats.STAFF_LIMITS.unpack(record))


def _staff_member(fields: tuple[Any, ...]) -> StaffMemberRecord:
    return StaffMemberRecord(
        key=fields[0],
        stopped=fields[1] != 0,
        revoked=fields[2] != 0,
        public_key=fields[3],
        name=text_of(fields[4]),
    )


def parse_staff_members(records: bytes) -> list[StaffMemberRecord]:
    """Read STAFF_MEMBER records."""
    return list(map(_staff_member, formats.STAFF_MEMBER.iter_unpack(records)))


def parse_staff_events(records: bytes) -> list[StaffEventRecord]:
    """Read STAFF_EVENT records."""
    return list(map(StaffEventRecord._make, formats.STAFF_EVENT.iter_unpack(records)))


def parse_maker(record: bytes) -> MakerRecord:
    """Read one MAKER record."""
    return MakerRecord._make(formats.MAKER.unpack(record))

# Generated from node/schema/events. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Decodes events, one at a time, when they are needed."""

from collections.abc import Iterator
from struct import Struct
from typing import NamedTuple

from quorumbook.client.event_types import private_events, public_events, vault_events, venue_events
from quorumbook.client.event_types.event_header import Header, parse_header
from quorumbook.client.formats import events as formats
from quorumbook.node.domain import events as layout
from quorumbook.node.domain import vault_events as vault_layout


class OtherEvent(NamedTuple):
    """An event of a kind that this version does not know, with the bytes after its header."""

    header: Header
    body: bytes


Event = (
    private_events.OrderRested
    | private_events.OrderFilled
    | private_events.OrderReduced
    | private_events.OrderClosed
    | private_events.Deposited
    | private_events.SetsChanged
    | private_events.Redeemed
    | private_events.OrderAmended
    | private_events.OrderGroupChanged
    | private_events.FeeReceived
    | private_events.Converted
    | private_events.OutcomesMerged
    | private_events.Transferred
    | private_events.WithdrawalChanged
    | vault_events.SharesMoved
    | private_events.OrderDelayed
    | private_events.DelayEnded
    | private_events.ParlayChanged
    | private_events.ParlayDeclined
    | private_events.HouseChanged
    | private_events.RateChanged
    | private_events.OutcomesLeftOut
    | public_events.Fill
    | public_events.DepthChanged
    | public_events.MarketStateChanged
    | public_events.MarketCreated
    | public_events.ScheduleChanged
    | public_events.GridChanged
    | public_events.MarketPaused
    | public_events.GuardsChanged
    | public_events.AuctionPriced
    | public_events.AuctionScheduled
    | public_events.MarketPauseSet
    | public_events.MarketTimesSet
    | public_events.OutcomeNamed
    | public_events.ResolutionProposed
    | public_events.ResolutionDisputed
    | public_events.Attested
    | public_events.MarketStopSet
    | public_events.MarketTermsSet
    | public_events.MarketArchived
    | public_events.TakerDelaySet
    | public_events.Clarified
    | public_events.ResolutionWithdrawn
    | venue_events.AccountOpened
    | venue_events.EventCreated
    | venue_events.KeyGranted
    | venue_events.KeyRevoked
    | venue_events.Configured
    | venue_events.SessionOpened
    | venue_events.SessionRefused
    | venue_events.SessionEvicted
    | venue_events.CheckpointTaken
    | venue_events.SubaccountOpened
    | venue_events.Stopped
    | venue_events.StopLifted
    | venue_events.AgentChanged
    | venue_events.BoundsChanged
    | venue_events.KeyRegistered
    | venue_events.RegistrationRefused
    | venue_events.PauseSet
    | venue_events.RulesChanged
    | venue_events.ApprovalChanged
    | venue_events.ApprovalAnswered
    | vault_events.VaultBound
    | vault_events.InboxConsumed
    | vault_events.InboxDisputed
    | vault_events.BatchCut
    | vault_events.BatchDisputed
    | vault_events.BatchesSettled
    | venue_events.WithdrawalTermsChanged
    | venue_events.SignaturesRequired
    | venue_events.LateLimitChanged
    | venue_events.ProtectionSet
    | OtherEvent
)

_BODIES: dict[int, tuple[type[Event], Struct]] = {
    layout.ORDER_RESTED: (private_events.OrderRested, formats.ORDER_RESTED),
    layout.ORDER_FILLED: (private_events.OrderFilled, formats.ORDER_FILLED),
    layout.ORDER_REDUCED: (private_events.OrderReduced, formats.ORDER_REDUCED),
    layout.ORDER_CLOSED: (private_events.OrderClosed, formats.ORDER_CLOSED),
    layout.DEPOSITED: (private_events.Deposited, formats.DEPOSITED),
    layout.SETS_CHANGED: (private_events.SetsChanged, formats.SETS_CHANGED),
    layout.REDEEMED: (private_events.Redeemed, formats.REDEEMED),
    layout.ORDER_AMENDED: (private_events.OrderAmended, formats.ORDER_AMENDED),
    layout.ORDER_GROUP_CHANGED: (private_events.OrderGroupChanged, formats.ORDER_GROUP_CHANGED),
    layout.FEE_RECEIVED: (private_events.FeeReceived, formats.FEE_RECEIVED),
    layout.CONVERTED: (private_events.Converted, formats.CONVERTED),
    layout.OUTCOMES_MERGED: (private_events.OutcomesMerged, formats.OUTCOMES_MERGED),
    layout.TRANSFERRED: (private_events.Transferred, formats.TRANSFERRED),
    layout.WITHDRAWAL: (private_events.WithdrawalChanged, formats.WITHDRAWAL),
    vault_layout.SHARES_MOVED: (vault_events.SharesMoved, formats.SHARES_MOVED),
    layout.ORDER_DELAYED: (private_events.OrderDelayed, formats.ORDER_DELAYED),
    layout.DELAY_ENDED: (private_events.DelayEnded, formats.DELAY_ENDED),
    layout.PARLAY_CHANGED: (private_events.ParlayChanged, formats.PARLAY_CHANGED),
    layout.PARLAY_DECLINED: (private_events.ParlayDeclined, formats.PARLAY_DECLINED),
    layout.HOUSE_CHANGED: (private_events.HouseChanged, formats.HOUSE_CHANGED),
    layout.RATE_CHANGED: (private_events.RateChanged, formats.RATE_CHANGED),
    layout.OUTCOMES_LEFT_OUT: (private_events.OutcomesLeftOut, formats.OUTCOMES_LEFT_OUT),
    layout.FILL: (public_events.Fill, formats.FILL),
    layout.DEPTH: (public_events.DepthChanged, formats.DEPTH),
    layout.MARKET_STATE: (public_events.MarketStateChanged, formats.MARKET_STATE),
    layout.MARKET_CREATED: (public_events.MarketCreated, formats.MARKET_CREATED),
    layout.SCHEDULE_CHANGED: (public_events.ScheduleChanged, formats.SCHEDULE_CHANGED),
    layout.GRID_CHANGED: (public_events.GridChanged, formats.GRID_CHANGED),
    layout.MARKET_PAUSED: (public_events.MarketPaused, formats.MARKET_PAUSED),
    layout.GUARDS_CHANGED: (public_events.GuardsChanged, formats.GUARDS_CHANGED),
    layout.AUCTION_PRICED: (public_events.AuctionPriced, formats.AUCTION_PRICED),
    layout.AUCTION_SCHEDULED: (public_events.AuctionScheduled, formats.AUCTION_SCHEDULED),
    layout.MARKET_PAUSE_SET: (public_events.MarketPauseSet, formats.MARKET_PAUSE_SET),
    layout.MARKET_TIMES_SET: (public_events.MarketTimesSet, formats.MARKET_TIMES_SET),
    layout.OUTCOME_NAMED: (public_events.OutcomeNamed, formats.OUTCOME_NAMED),
    layout.RESOLUTION_PROPOSED: (public_events.ResolutionProposed, formats.RESOLUTION_PROPOSED),
    layout.RESOLUTION_DISPUTED: (public_events.ResolutionDisputed, formats.RESOLUTION_DISPUTED),
    layout.ATTESTED: (public_events.Attested, formats.ATTESTED),
    layout.MARKET_STOP_SET: (public_events.MarketStopSet, formats.MARKET_STOP_SET),
    layout.MARKET_TERMS_SET: (public_events.MarketTermsSet, formats.MARKET_TERMS_SET),
    layout.MARKET_ARCHIVED: (public_events.MarketArchived, formats.MARKET_ARCHIVED),
    layout.TAKER_DELAY_CHANGED: (public_events.TakerDelaySet, formats.TAKER_DELAY_CHANGED),
    layout.CLARIFIED: (public_events.Clarified, formats.CLARIFIED),
    layout.RESOLUTION_WITHDRAWN: (public_events.ResolutionWithdrawn, formats.RESOLUTION_WITHDRAWN),
    layout.ACCOUNT_OPENED: (venue_events.AccountOpened, formats.ACCOUNT_OPENED),
    layout.EVENT_CREATED: (venue_events.EventCreated, formats.EVENT_CREATED),
    layout.KEY_GRANTED: (venue_events.KeyGranted, formats.KEY_GRANTED),
    layout.KEY_REVOKED: (venue_events.KeyRevoked, formats.KEY_REVOKED),
    layout.CONFIGURED: (venue_events.Configured, formats.CONFIGURED),
    layout.SESSION_OPENED: (venue_events.SessionOpened, formats.SESSION_OPENED),
    layout.SESSION_REFUSED: (venue_events.SessionRefused, formats.SESSION_REFUSED),
    layout.SESSION_EVICTED: (venue_events.SessionEvicted, formats.SESSION_EVICTED),
    layout.CHECKPOINT_TAKEN: (venue_events.CheckpointTaken, formats.CHECKPOINT_TAKEN),
    layout.SUBACCOUNT_OPENED: (venue_events.SubaccountOpened, formats.SUBACCOUNT_OPENED),
    layout.STOPPED: (venue_events.Stopped, formats.STOPPED),
    layout.STOP_LIFTED: (venue_events.StopLifted, formats.STOP_LIFTED),
    layout.AGENT_CHANGED: (venue_events.AgentChanged, formats.AGENT_CHANGED),
    layout.BOUNDS_CHANGED: (venue_events.BoundsChanged, formats.BOUNDS_CHANGED),
    layout.KEY_REGISTERED: (venue_events.KeyRegistered, formats.KEY_REGISTERED),
    layout.REGISTRATION_REFUSED: (venue_events.RegistrationRefused, formats.REGISTRATION_REFUSED),
    layout.PAUSE_SET: (venue_events.PauseSet, formats.PAUSE_SET),
    layout.RULES_CHANGED: (venue_events.RulesChanged, formats.RULES_CHANGED),
    layout.APPROVAL_CHANGED: (venue_events.ApprovalChanged, formats.APPROVAL_CHANGED),
    layout.APPROVAL_ANSWERED: (venue_events.ApprovalAnswered, formats.APPROVAL_ANSWERED),
    vault_layout.VAULT_BOUND: (vault_events.VaultBound, formats.VAULT_BOUND),
    vault_layout.INBOX_CONSUMED: (vault_events.InboxConsumed, formats.INBOX_CONSUMED),
    vault_layout.INBOX_DISPUTED: (vault_events.InboxDisputed, formats.INBOX_DISPUTED),
    vault_layout.BATCH_CUT: (vault_events.BatchCut, formats.BATCH_CUT),
    vault_layout.BATCH_DISPUTED: (vault_events.BatchDisputed, formats.BATCH_DISPUTED),
    vault_layout.BATCHES_SETTLED: (vault_events.BatchesSettled, formats.BATCHES_SETTLED),
    layout.WITHDRAWAL_TERMS_CHANGED: (
        venue_events.WithdrawalTermsChanged,
        formats.WITHDRAWAL_TERMS_CHANGED,
    ),
    layout.SIGNATURES_REQUIRED: (venue_events.SignaturesRequired, formats.SIGNATURES_REQUIRED),
    layout.LATE_LIMIT_CHANGED: (venue_events.LateLimitChanged, formats.LATE_LIMIT_CHANGED),
    layout.PROTECTION_SET: (venue_events.ProtectionSet, formats.PROTECTION_SET),
}

_LENGTH = Struct("<I")


def parse_event(frames: bytes, offset: int = 0) -> Event:
    """Read the event at `offset`. An unknown kind gives an OtherEvent."""
    header = parse_header(frames, offset)
    known = _BODIES.get(header.kind)
    if known is None:
        length = int.from_bytes(frames[offset : offset + 4], "little")
        return OtherEvent(header, frames[offset + layout.EVENT_HEADER_SIZE : offset + length])
    kind, body = known
    return tuple.__new__(kind, (header, *body.unpack_from(frames, offset)))  # Faster than kind().


def iterate_events(frames: bytes) -> Iterator[Event]:
    """Yield the events in `frames`. Each one is decoded when it is needed."""
    offset, size = 0, len(frames)
    while offset < size:
        yield parse_event(frames, offset)
        offset += _LENGTH.unpack_from(frames, offset)[0]

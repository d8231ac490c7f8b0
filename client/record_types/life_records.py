# Generated from node/schema/records/lifecycle.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Records of trading hours, resolutions, pauses and kill switches."""

from typing import Any, NamedTuple

from quorumbook.client.display import prints
from quorumbook.client.formats import records as formats
from quorumbook.node.domain.terms import PauseLevel, PauseScope, ResolutionStage, Scope, StopReason


class TimesRecord(NamedTuple):
    """When a market opens, closes and has its game start, as log timestamps; 0 means never."""

    market: int
    """Number of the market."""
    opens_at_ns: int
    """Time at which the market opens, 0 if it does not open by itself."""
    closes_at_ns: int
    """Time at which the market closes, 0 if it does not close by itself."""
    starts_at_ns: int
    """Start of the game; 0 for none, or if it has started."""


class TermsRecord(NamedTuple):
    """How a market is resolved.

    An answer has the window and the quorum that apply now, also if the market has none of its own.
    """

    market: int
    """Number of the market."""
    challenge_seconds: int
    """Challenge window."""
    quorum: int
    """Resolvers that must attest the same."""
    archived: bool
    """True unless `archived` is 0: 1 once the market is archived."""
    key: int
    """As in MARKET_CREATE_ONCE, 0 for none."""
    closed_at_ns: int
    """Time at which the market closed; 0 before that, or if it closed under rules 1 or 2."""
    rules_hash: bytes
    """As in MARKET_TERMS."""


class TimersRecord(NamedTuple):
    """When a market opens again after its circuit breaker, and when its auction begins; or 0."""

    reopens_at_ns: int = 0
    """Time at which the market opens again after its circuit breaker has halted it, else 0."""
    calls_at_ns: int = 0
    """Time at which the auction starts by itself, 0 for never."""


class AttestationRecord(NamedTuple):
    """What the resolver with this key attested in the current round."""

    key: int
    """Key of the resolver."""
    price: int
    """Price of YES."""
    evidence: bytes
    """Hash of the evidence."""


@prints(stage=ResolutionStage)
class ResolutionRecord(NamedTuple):
    """The pending resolution of a market that is closed or halted.

    The record number is the market's.
    """

    market: int
    """Number of the market."""
    stage: int
    """A value of `ResolutionStage`."""
    round: int
    """How often the result has been disputed."""
    price: int
    """Proposed price of YES."""
    final_at_ns: int
    """Time at which the result is final unless somebody disputes it."""
    evidence: bytes
    """Hash of the evidence."""
    attestations: tuple[AttestationRecord, ...]
    """16 slots: key i32, price i32, evidence 32 bytes.

    If `count` is 0, the first key is `held_by` (see DISPUTE), and the first price is `eliminated`.
    """
    held_by: int = 0
    """Key of the operator or stopper after whose command only operators decide, else 0."""
    eliminated: int = 0
    """1 if people have eliminated the outcome while its rivals went on, since rules 10; else 0."""


@prints(scope=PauseScope, level=PauseLevel)
class PauseRecord(NamedTuple):
    """A pause. Its record stays in the state, with level 0, after the pause has ended."""

    scope: int
    """A value of `PauseScope`."""
    subject: int
    """The number of what the scope names; 0 for the venue."""
    level: int
    """As in PAUSE."""


@prints(scope=Scope, reason=StopReason)
class KillSwitchRecord(NamedTuple):
    """An active kill switch."""

    scope: int
    """A value of `Scope`."""
    subject: int
    """The number of what the scope names; 0 for the venue."""
    reason: int
    """A value of `StopReason`."""
    by: int
    """Number of the key that sent the command."""
    reference: int
    """As in STOP."""
    closing: bool
    """True unless `sweep` is 0: background job that still closes the orders, 0 for none."""


def _times(fields: tuple[Any, ...]) -> TimesRecord:
    return TimesRecord(
        market=fields[0],
        opens_at_ns=fields[1],
        closes_at_ns=fields[2],
        starts_at_ns=fields[3],
    )


def parse_times(record: bytes) -> TimesRecord:
    """Read one TIMES record."""
    return _times(formats.TIMES.unpack(record))


def _terms(fields: tuple[Any, ...]) -> TermsRecord:
    return TermsRecord(
        market=fields[0],
        challenge_seconds=fields[1],
        quorum=fields[2],
        archived=fields[3] != 0,
        key=fields[4],
        closed_at_ns=fields[5],
        rules_hash=fields[7],
    )


def parse_terms(record: bytes) -> TermsRecord:
    """Read one TERMS record."""
    return _terms(formats.TERMS.unpack(record))


def parse_timers(record: bytes) -> TimersRecord:
    """Read one TIMERS record."""
    return TimersRecord._make(formats.TIMERS.unpack(record))


def _pause(fields: tuple[Any, ...]) -> PauseRecord:
    return PauseRecord(scope=fields[1], subject=fields[0], level=fields[2])


def parse_pauses(records: bytes) -> list[PauseRecord]:
    """Read PAUSE records."""
    return list(map(_pause, formats.PAUSE.iter_unpack(records)))


def _stop(fields: tuple[Any, ...]) -> KillSwitchRecord:
    return KillSwitchRecord(
        scope=fields[1],
        subject=fields[0],
        reason=fields[2],
        by=fields[3],
        reference=fields[4],
        closing=fields[5] != 0,
    )


def parse_kill_switches(records: bytes) -> list[KillSwitchRecord]:
    """Read STOP records."""
    return list(map(_stop, formats.STOP.iter_unpack(records)))


def parse_resolution(record: bytes) -> ResolutionRecord:
    """Read the pending resolution of a market."""
    *fields, count, slots = formats.RESOLUTION.unpack_from(record)
    used = formats.ATTESTATION.iter_unpack(slots[: count * formats.ATTESTATION.size])
    marks = (0, 0) if count else formats.ATTESTATION.unpack_from(slots)[:2]
    return ResolutionRecord._make((*fields, tuple(map(AttestationRecord._make, used)), *marks))

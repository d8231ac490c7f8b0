"""All invariants of a simulated cluster. A new feature adds its own here."""

from typing import Final

from quorumbook.chaos.simulation.invariants.auctions import AuctionsClear
from quorumbook.chaos.simulation.invariants.circuit_breakers import CircuitBreakersHold
from quorumbook.chaos.simulation.invariants.clients import (
    EveryCommandIsAnswered,
    ExactlyOnce,
    StreamsAreGapless,
)
from quorumbook.chaos.simulation.invariants.consensus import (
    CommitNeverGoesBack,
    DurableOnAQuorum,
    ElectionSafety,
    LeaderCompleteness,
    LeadersAreElected,
    LogTimeAdvances,
    PromisesAreDurable,
    ReplicasAgree,
)
from quorumbook.chaos.simulation.invariants.fees import FeesAreAsAgreed
from quorumbook.chaos.simulation.invariants.fills import FillsAreFair
from quorumbook.chaos.simulation.invariants.groups import GroupsKeepTheirLimits
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.chaos.simulation.invariants.markets import MarketsAreAsShown
from quorumbook.chaos.simulation.invariants.members import (
    ChangesEnd,
    NodesCountByTheirLogs,
    OneVoterAtATime,
    RemovedMeansGone,
)
from quorumbook.chaos.simulation.invariants.parlays import ParlaysFollowTheirLegs
from quorumbook.chaos.simulation.invariants.promises import PromisesAreKept
from quorumbook.chaos.simulation.invariants.reads import FeedsAreExact, ReadsAreLinearizable
from quorumbook.chaos.simulation.invariants.results import ResultsCanBeChallenged
from quorumbook.chaos.simulation.invariants.rules import RulesAreSupported
from quorumbook.chaos.simulation.invariants.settlement import BatchesSettle
from quorumbook.chaos.simulation.invariants.slow_links import EntriesAreSentOnce
from quorumbook.chaos.simulation.invariants.taker_delays import TakersKeepTheirMakers, TakersWait
from quorumbook.chaos.simulation.invariants.venue import (
    BooksAreSound,
    KillSwitchesHold,
    MoneyIsConserved,
    SnapshotsAreWhole,
    SnapshotsRestore,
)
from quorumbook.chaos.simulation.invariants.wallets import KeysFollowWallets

INVARIANTS: Final[tuple[type[Invariant], ...]] = (
    ElectionSafety,
    LeadersAreElected,
    PromisesAreDurable,
    LeaderCompleteness,
    ReplicasAgree,
    LogTimeAdvances,
    CommitNeverGoesBack,
    DurableOnAQuorum,
    EntriesAreSentOnce,
    OneVoterAtATime,
    NodesCountByTheirLogs,
    RemovedMeansGone,
    ChangesEnd,
    RulesAreSupported,
    MoneyIsConserved,
    BooksAreSound,
    KillSwitchesHold,
    FillsAreFair,
    TakersWait,
    TakersKeepTheirMakers,
    FeesAreAsAgreed,
    CircuitBreakersHold,
    GroupsKeepTheirLimits,
    PromisesAreKept,
    AuctionsClear,
    ResultsCanBeChallenged,
    ParlaysFollowTheirLegs,
    StreamsAreGapless,
    ReadsAreLinearizable,
    FeedsAreExact,
    MarketsAreAsShown,
    ExactlyOnce,
    BatchesSettle,
    EveryCommandIsAnswered,
    KeysFollowWallets,
    SnapshotsRestore,
    SnapshotsAreWhole,
)

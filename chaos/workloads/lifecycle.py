"""Workloads for the lifecycle of markets: schedules, pauses and resolutions.

Behind the markets that trade there is a side stage: an event whose outcomes never open, and markets
that are closed from the start, so that what needs those has some in every run.
"""

from functools import partial
from random import Random
from typing import Final

from nacl.signing import SigningKey

from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.client.commands.resolving import Attestation
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.event_results import winner_bits
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE, OUTCOMES_SIZE
from quorumbook.node.protocol.attestation import attestation_statement
from quorumbook.node.protocol.command_frames import CommandFrames

_OUTCOME_NAMES: Final = ("Other", "named", "")
"""Of the event of the side stage; the last one has no name yet."""
OUTCOMES: Final = len(_OUTCOME_NAMES)
CLOSED: Final = 2
"""How many markets are closed, after those."""
OUTCOMES_EVENT: Final = 2
RESOLVERS = tuple(SigningKey(b"resolver".ljust(31, b".") + bytes([n])) for n in range(2))


def write_side_stage(frames: CommandFrames, markets: int) -> None:
    """Create the additional markets, after one event and `markets` markets."""
    frames.event_create(terms.AUGMENTED, "outcomes")
    for name in _OUTCOME_NAMES:
        frames.market_create(OUTCOMES_EVENT, 1, 0, 0, name)
    frames.event_create(terms.INDEPENDENT, "closed")
    for number in range(markets + OUTCOMES + 1, markets + OUTCOMES + CLOSED + 1):
        frames.market_create(OUTCOMES_EVENT + 1, 1, 0, 0, "closed")
        frames.lifecycle(commands.MARKET_OPEN, number, 0)
        frames.lifecycle(commands.MARKET_CLOSE, number, 0)


def _closed(random: Random, known: Knowledge) -> int:
    """Name a market that was closed from the start, or one that may be closed by now."""
    if random.random() < 0.7:
        return known.markets + OUTCOMES + random.randint(1, CLOSED)
    return random.randint(2, known.markets)


def market_times(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Have a market but the first open, close or begin its game soon, late or never."""
    now_ns = known.now_ns()
    opens_at = random.choice((0, 0, now_ns + random.randrange(300_000_000)))
    closes_at = random.choice((0, 0, now_ns + random.randrange(1_000_000_000), now_ns + (1 << 50)))
    starts_at = random.choice((0, 0, now_ns + random.randrange(300_000_000)))
    frames.market_times(random.randint(2, known.markets), opens_at, closes_at, starts_at)


def auction_call(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Start or schedule an auction in a market, which must not be open; or remove the schedule."""
    begins_at = random.choice((0, 0, 0, -1, known.now_ns() + random.randrange(300_000_000)))
    frames.auction_call(random.randint(1, known.markets), begins_at)


def pause(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Pause something for a while."""
    scope = random.choice((terms.PAUSE_MARKET, terms.PAUSE_MARKET, terms.PAUSE_ACCOUNT,
                           terms.PAUSE_EVENT, terms.PAUSE_VENUE))  # fmt: skip
    most = {terms.PAUSE_VENUE: 0, terms.PAUSE_EVENT: 1, terms.PAUSE_ACCOUNT: known.accounts}
    most_here = most.get(scope, known.markets)
    subject = random.randint(min(1, most_here), most_here)
    level = random.choice((terms.PAUSE_POST_ONLY, terms.PAUSE_CANCEL_ONLY, terms.PAUSE_HALTED))
    frames.pause(scope, subject, level)
    known.sequels.append(lambda out: out.pause(scope, subject, 0))


def convert(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Convert shares that the account may have: NO of some of the first outcomes of an event."""
    bits = random.randint(1, 7)
    outcomes = bits.to_bytes(OUTCOMES_SIZE, "little")
    frames.convert(known.account, random.choice((1, 1, 1, 2)), random.randint(1, 6), outcomes)


def merge_outcomes(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Merge YES of every outcome, where there may be some."""
    frames.merge_outcomes(known.account, random.choice((1, 1, 1, 2)), random.randint(1, 4))


def event_resolve(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Name a winner; it is rejected where markets of the event are open."""
    event = random.choice((1, OUTCOMES_EVENT, OUTCOMES_EVENT, OUTCOMES_EVENT + 1))
    frames.event_resolve(event, known.markets + random.randint(0, OUTCOMES))


def outcome_name(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Name a market, which mostly has a name."""
    frames.outcome_name(known.markets + random.randint(0, OUTCOMES), "outcome")


def event_create_once(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Create an event with one of a few keys, so that most exist already."""
    del known
    frames.event_create_once(terms.INDEPENDENT, "once", random.randint(1, 3))


def market_create_once(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Create a market with one of a few keys, in an event that may not exist."""
    del known
    frames.market_create_once(OUTCOMES_EVENT + 1, 100, 0, 0, "once", random.randint(1, 3))


def market_terms(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Set the terms of a market that may not have opened."""
    market = known.markets + random.randint(1, OUTCOMES + CLOSED + 2)
    frames.market_terms(market, random.choice((-1, 0, 1)), random.randint(0, 2), EVIDENCE)


EVIDENCE = bytes(EVIDENCE_SIZE)


def propose(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Propose a market's resolution, and mostly dispute that and decide it."""
    market, price = _closed(random, known), random.choice((0, 0, 3_333, 10_000, 10_000))
    frames.propose(market, price, EVIDENCE)
    if random.random() < 0.7:
        known.sequels.append(lambda out: out.dispute(market, EVIDENCE))
        known.sequels.append(lambda out: out.decide(market, 0, EVIDENCE))


def decide(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Decide a dispute, if there is one."""
    frames.decide(_closed(random, known), random.choice((0, 10_000)), EVIDENCE)


def dispute(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Dispute a proposal, if there is one."""
    frames.dispute(_closed(random, known), EVIDENCE)


def attest(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Send a resolver's attestation; the resolver may not be registered yet."""
    market, price = _closed(random, known), random.choice((0, 10_000))
    resolver, turn = random.choice(RESOLVERS), random.choice((0, 0, 1))
    write_attestation(frames, known.cluster_id, resolver, market, turn, price)


def attest_other_terms(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Send an attestation that was made for another market with the same number."""
    signer = (random.choice(RESOLVERS), known.cluster_id)
    Attestation(*signer, _closed(random, known), 0, EVIDENCE, terms=bytes(32)).write(frames)


def write_attestation(
    frames: CommandFrames,
    cluster_id: bytes,
    resolver: SigningKey,
    market: int,
    turn: int,
    price: int,
) -> None:
    """Write an attestation that a resolver has signed."""
    public_key = bytes(resolver.verify_key)
    unsigned = CommandFrames(1)
    unsigned.attest(market, turn, price, EVIDENCE, public_key, bytes(64))
    statement = attestation_statement(cluster_id, unsigned.take())
    signature = resolver.sign(statement).signature
    frames.attest(market, turn, price, EVIDENCE, public_key, signature)


def grant_resolver(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Register one of the resolvers."""
    del known
    frames.key_grant(terms.RESOLVER, 0, bytes(random.choice(RESOLVERS).verify_key))


def event_close(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Close an event that does not exist. Then list a small one, and close and resolve it whole."""
    winners = [winner_bits(random.sample((0, 1), random.randint(0, 2))) for _ in range(2)]

    def end(event: int, last: int) -> None:
        known.sequels.append(lambda out: out.event_close(event, last))
        known.sequels.append(lambda out: out.event_propose(event, last, 2, 0, EVIDENCE, winners[0]))
        known.sequels.append(lambda out: out.event_propose(event, last, 2, 0, EVIDENCE, winners[1]))

    def fill(event: int, out: CommandFrames) -> None:
        out.market_create(event, 1, 0, 0, "first")
        known.learn(out.next_sequence, partial(end, event))
        out.market_create(event, 1, 0, 0, "second")

    frames.event_close(0, 0)
    known.learn(frames.next_sequence, lambda event: known.sequels.append(partial(fill, event)))
    frames.event_create(terms.INDEPENDENT, "whole")


def event_propose(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Void the event with outcomes, which fits only if none is settled."""
    del random
    last = known.markets + OUTCOMES
    frames.event_propose(OUTCOMES_EVENT, last, OUTCOMES, 1, EVIDENCE, winner_bits([]))

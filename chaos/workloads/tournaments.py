"""Workloads for the commands that run a tournament or a match, and for the settings of staff."""

from functools import partial
from random import Random
from struct import pack
from typing import Final

from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.chaos.workloads.lifecycle import EVIDENCE
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.event_results import (
    LISTED_SIZE,
    WITHDRAWN_SIZE,
    market_list,
    winner_bits,
)
from quorumbook.node.domain.event_steps import packed
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, PUBLIC_KEY_SIZE
from quorumbook.node.protocol.command_frames import CommandFrames

ACCOMPANYING: Final = (
    *(commands.STAFF_LIMITS_SET, commands.MAKER_SET, commands.MAKER_FUND, commands.MAKER_PAUSE),
    *(commands.EVENT_CLARIFY, commands.EVENT_REOPEN, commands.EVENT_TIMES, commands.OUTCOME_ADD),
    *(commands.EVENT_HALT, commands.RESULTS_WITHDRAW, commands.VOTE_END),
)
"""The commands that these workloads write besides their first one."""
_WITHDRAWS: Final = 0.5
"""How often a wrong elimination is withdrawn by itself, and not by the next one."""
_OPERATORS_VOTES, _SLOTS = 256, 3
"""The number of the first key's first vote, and how many it may have cast."""
_NOTE: Final = bytes(range(32))
"""The hash of a note cannot be zeros."""
_TEAMS: Final = ("owls", "foxes", "bears", "")
"""The last one is a place for a late team."""


def _eliminate(event: int, out_now: list[int], back: list[int], frames: CommandFrames) -> None:
    listed = (market_list(out_now, LISTED_SIZE), market_list(back, WITHDRAWN_SIZE))
    frames.markets_propose(event, 0, EVIDENCE, *listed)


def run_tournament(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """List a tournament, and take it through a note, a late team and eliminations to its end.

    Its event does not exist yet, so the first command is rejected.
    """
    accounts = range(1, known.accounts + 1)  # Only some of them may split.
    withdraws = random.random() < _WITHDRAWS
    markets: list[int] = []

    def play(event: int, market: int) -> None:
        markets.append(market)
        if len(markets) < len(_TEAMS):
            return
        owls, foxes, bears, late = markets

        def begin(out: CommandFrames) -> None:
            for team in markets:  # Without a window, no result could be taken back.
                out.market_terms(team, 1, 0, bytes(32))
            for named in (owls, foxes, bears):
                out.lifecycle(commands.MARKET_OPEN, named, 0)
            out.maker_fund(owls, 2_500, 1_000_000)
            out.outcome_add(late, "hares")
            for account in accounts:
                out.split(account, foxes, 9)

        def interrupt(out: CommandFrames) -> None:
            out.event_clarify(event, 0, _NOTE)
            out.event_times(event, late, 0, 0)
            out.event_reopen(event)
            out.maker_pause(event, 0, 0)

        def err(out: CommandFrames) -> None:
            out.event_halt(event, bears)
            _eliminate(event, [owls], [], out)

        def correct(out: CommandFrames) -> None:
            if withdraws:
                out.results_withdraw(event, EVIDENCE, market_list([owls], LISTED_SIZE))
                out.event_reopen(event)
            _eliminate(event, [bears], [] if withdraws else [owls], out)

        def end(out: CommandFrames) -> None:
            for account in accounts:
                out.convert(account, event, 4, winner_bits([1]))
                out.merge_outcomes(account, event, 2)
            _eliminate(event, [late], [], out)
            out.convert(random.choice(accounts), event, 1, winner_bits([1]))

        # Each writes several commands, because a run lasts for only a few dozen turns.
        known.sequels.extend((begin, interrupt, err, correct, end))

    def fill(event: int, out: CommandFrames) -> None:
        for team in _TEAMS:
            known.learn(out.next_sequence, partial(play, event))
            out.market_create(event, 1, 0, 0, team)

    _eliminate(0, [], [], frames)
    known.learn(frames.next_sequence, lambda event: known.sequels.append(partial(fill, event)))
    frames.event_create(terms.AUGMENTED, "cup")


def halt_for_a_while(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Halt a market of the first event, which may be in an auction, and open it again."""
    frames.event_halt(1, random.randint(1, known.markets))
    known.sequels.append(lambda out: out.event_reopen(1))


def step_twice(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """List two events, and close them in one step. The first step has no parts."""
    del random
    listed: list[tuple[int, int]] = []

    def step(event: int, market: int) -> None:
        listed.append((event, market))
        if len(listed) > 1:
            parts = [(commands.EVENT_CLOSE, pack("<ii", *last)) for last in listed]
            known.sequels.append(lambda out: out.event_step(packed(parts)))

    def fill(event: int, out: CommandFrames) -> None:
        known.learn(out.next_sequence, partial(step, event))
        out.market_create(event, 1, 0, 0, "part")

    frames.event_step(packed([]))
    for name in ("match", "lines"):
        known.learn(frames.next_sequence, lambda event: known.sequels.append(partial(fill, event)))
        frames.event_create(terms.INDEPENDENT, name)


def change_mind(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Cast a vote that two absent operators never complete, and end it, in whichever slot.

    The vote is on protection, so it counts only in an exchange with a vault.
    """
    del random

    def end(command_id: int, out: CommandFrames) -> None:
        for slot in range(_SLOTS):
            out.vote_end(_OPERATORS_VOTES + slot, command_id)

    for name in (b"second", b"third"):
        frames.key_grant(terms.OPERATOR, 0, name.ljust(PUBLIC_KEY_SIZE, b"."))
    known.learn(frames.next_sequence, lambda found: known.sequels.append(partial(end, found)))
    frames.protect(2)


def appoint(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Appoint somebody, set the limits of staff, and name a maker without an account."""
    del known
    frames.staff_appoint(random.randbytes(PUBLIC_KEY_SIZE), "somebody")
    frames.staff_limits_set(random.randrange(10**9), random.randrange(10**6))
    frames.maker_set(random.randbytes(ADDRESS_SIZE))

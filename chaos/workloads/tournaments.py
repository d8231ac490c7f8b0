"""Workloads for the commands of rules 9 that run a tournament, and for the settings of staff."""

from functools import partial
from random import Random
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
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, PUBLIC_KEY_SIZE
from quorumbook.node.protocol.command_frames import CommandFrames

ACCOMPANYING: Final = (
    *(commands.STAFF_LIMITS_SET, commands.MAKER_SET, commands.MAKER_FUND, commands.MAKER_PAUSE),
    *(commands.EVENT_CLARIFY, commands.EVENT_REOPEN, commands.EVENT_TIMES, commands.OUTCOME_ADD),
)
"""The commands that these workloads write besides their first one."""
_TEAMS: Final = ("owls", "foxes", "bears", "")
"""The last one is a place for a late team."""


def _eliminate(event: int, out_now: list[int], back: list[int], frames: CommandFrames) -> None:
    listed = (market_list(out_now, LISTED_SIZE), market_list(back, WITHDRAWN_SIZE))
    frames.markets_propose(event, 0, EVIDENCE, *listed)


def run_tournament(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """List a tournament, and take it through a note, a late team and eliminations to its end.

    Its event does not exist yet, so the first command is rejected.
    """
    account = random.randint(1, known.accounts)
    markets: list[int] = []

    def play(event: int, market: int) -> None:
        markets.append(market)
        if len(markets) < len(_TEAMS):
            return
        owls, foxes, bears, late = markets
        known.sequels.extend(partial(_open, market=named) for named in (owls, foxes, bears))
        known.sequels.extend(
            (
                lambda out: out.maker_fund(owls, 2_500, 1_000_000),
                lambda out: out.outcome_add(late, "hares"),
                lambda out: out.split(account, foxes, 9),
                lambda out: out.event_clarify(event, 0, EVIDENCE[::-1]),
                lambda out: out.event_times(event, late, 0, 0),
                lambda out: out.event_reopen(event),
                lambda out: out.maker_pause(event, 0, 0),
                partial(_eliminate, event, [owls], []),
                partial(_eliminate, event, [bears], [owls]),
                lambda out: out.convert(account, event, 4, winner_bits([1])),
                lambda out: out.merge_outcomes(account, event, 2),
                partial(_eliminate, event, [late], []),
                lambda out: out.convert(account, event, 1, winner_bits([1])),
            )
        )

    def fill(event: int, out: CommandFrames) -> None:
        for team in _TEAMS:
            known.learn(out.next_sequence, partial(play, event))
            out.market_create(event, 1, 0, 0, team)

    _eliminate(0, [], [], frames)
    known.learn(frames.next_sequence, lambda event: known.sequels.append(partial(fill, event)))
    frames.event_create(terms.AUGMENTED, "cup")


def _open(frames: CommandFrames, market: int) -> None:
    frames.lifecycle(commands.MARKET_OPEN, market, 0)


def appoint(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Appoint somebody, set the limits of staff, and name a maker without an account."""
    del known
    frames.staff_appoint(random.randbytes(PUBLIC_KEY_SIZE), "somebody")
    frames.staff_limits_set(random.randrange(10**9), random.randrange(10**6))
    frames.maker_set(random.randbytes(ADDRESS_SIZE))

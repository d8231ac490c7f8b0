"""Refuses a step that contradicts the markets' written rules, or the results beside it.

Each plan asks here, and so does each signature: while a step waits for its second person, others
may have been taken. The engine cannot, because it knows neither matches nor their rules.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import Final

from quorumbook.cluster.runtime.catalogue.lines import Line, LineKind
from quorumbook.cluster.services.markets.life.actions import Action, Command
from quorumbook.cluster.services.markets.life.office import Office, RefusedError, ask_each
from quorumbook.cluster.services.markets.life.questions import Question
from quorumbook.cluster.services.markets.life.situations import Situation
from quorumbook.node.domain import commands
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import PRICE_SCALE

_OPENINGS: Final = frozenset({commands.EVENT_REOPEN, commands.MARKET_OPEN, commands.AUCTION_CALL})
CHECKED: Final = _OPENINGS | {
    commands.EVENT_PROPOSE,
    commands.MARKETS_PROPOSE,
    commands.EVENT_TIMES,
}
"""The commands that can contradict something."""
_ALONE: Final = (
    "If the paid result was wrong, operators can close the match, and pay each market by itself "
    "with `quorumbook resolution propose`"
)


class ContradictionError(RefusedError):
    """A result does not fit others that are proposed. It can be given once those are disputed."""

    def __init__(self, message: str, markets: Iterable[int]) -> None:
        """Name the markets whose results are in the way."""
        super().__init__(message)
        self.markets: Final = sorted(markets)


async def require_consistent(office: Office, situation: Situation, action: Action) -> None:
    """Raise RefusedError, with the step that would be right, if an action contradicts anything."""
    prices: dict[int, int] = {}
    for part in action.parts:
        question = next((member for member in situation.match if part.is_about(member)), None)
        if question is None or part.kind not in CHECKED:
            continue
        prices |= part.prices(question)
        if part.kind in _OPENINGS:
            _require_unknown(situation, [part.market] if part.market else question.markets)
        elif part.kind == commands.EVENT_TIMES:
            await _require_same_times(office, question)
        elif part.number("voids"):
            _require_losers_out(situation, question, part)
    if prices and situation.main and situation.lines:
        await _require_one_score(office, situation, action, prices)
        _require_lines_answered_anew(situation, situation.main, situation.lines, prices)


def _require_unknown(situation: Situation, opened: Iterable[int]) -> None:
    """Refuse to open markets if that would let a known result be traded."""
    if ending := match_results(situation):
        raise RefusedError(
            f"the match is over, because {situation.names(ending)} has a result. Give the other "
            "markets theirs, or withdraw it first"
        )
    signed = {number for command in situation.signed for number in situation.prices_in(command)}
    if waiting := signed & {*opened}:
        raise RefusedError(
            f"a result for {situation.names(waiting)} waits for a second person: confirm or "
            "withdraw it first. `quorumbook market open` opens another market meanwhile"
        )


def match_results(situation: Situation) -> list[int]:
    """Return the markets whose signed or given results show that a match with lines is over."""
    main, lines, known = situation.main, situation.lines, situation.known
    if not main or not lines:
        return []
    if main.markets and main.markets.keys() <= known.keys():
        return [max(main.markets, key=known.__getitem__)]
    return final_lines(lines, known)


def final_lines(lines: Question, prices: Mapping[int, int]) -> list[int]:
    """Return the lines whose price is known only at the end. Over may be known long before."""
    return [
        number
        for number, line in score_lines(lines).items()
        if prices.get(number) == 0 or (line.is_spread and prices.get(number) == PRICE_SCALE)
    ]


def score_lines(lines: Question) -> dict[int, Line]:
    """Return the spread and the total of a match, which follow from its score."""
    found = {number: lines.line_in(number) for number in lines.markets}
    return {key: line for key, line in found.items() if line and line.kind is not LineKind.MAP}


def line_price(line: Line, score: tuple[int, int]) -> int:
    """Return what YES of a spread or a total pays after the home and away team's score."""
    home, away = score
    wins = home + line.number > away if line.is_spread else home + away > line.number
    return PRICE_SCALE * wins


def fits_score(situation: Situation, prices: Mapping[int, int], score: tuple[int, int]) -> bool:
    """Return whether those of some prices that are about a match's winner fit a score."""
    main, (home, away) = situation.match[0], score
    given = {number: prices[number] for number in main.markets.keys() & prices.keys()}
    void_price = PRICE_SCALE // max(2, len(main.markets))
    if any(0 < price < PRICE_SCALE and abs(price - void_price) > 1 for price in given.values()):
        return True  # A moderator has cancelled it at its last prices, which tell of no score.
    by_outcome = {
        "both": home > away,
        "home": home > away,
        "draw": home == away,
        "away": home < away,
    }
    for number, price in given.items():
        outcome = main.outcome_in(number)
        if outcome == "both" and home == away:
            # Where a draw is no result, penalties have decided.
            if price not in ({void_price} if situation.pays_half_in_draw else {0, PRICE_SCALE}):
                return False
        elif outcome in by_outcome and price != PRICE_SCALE * by_outcome[outcome]:
            return False
    return True


async def standing_results(
    office: Office, situation: Situation, action: Action, prices: Mapping[int, int]
) -> tuple[dict[int, int], dict[int, int]]:
    """Return the other results that will be paid, and those that this person has signed."""
    own, signed = await office.queries.own_key() if situation.signed else 0, dict[int, int]()
    for command, keys in situation.signed.items():
        its_prices = situation.prices_in(command)
        # A signature that shares a market with the action is replaced by it.
        if own in keys and command not in action.commands and not its_prices.keys() & prices.keys():
            signed |= its_prices
    others = situation.undisputed | situation.final
    return {key: price for key, price in others.items() if key not in prices}, signed


async def _require_one_score(
    office: Office, situation: Situation, action: Action, prices: Mapping[int, int]
) -> None:
    main, lines = situation.main, situation.lines
    assert main is not None
    assert lines is not None
    by_score = score_lines(lines)
    about = {*main.markets, *by_score}
    new = {number: price for number, price in prices.items() if number in about}
    is_void = not any(price in {0, PRICE_SCALE} for price in new.values())
    # A void of all that is left cannot reach what is paid, so it may contradict that.
    if not new or (is_void and not about - new.keys() - situation.final.keys()):
        return
    given, signed = await standing_results(office, situation, action, prices)
    if not _has_score(situation, by_score, new):
        raise RefusedError(f"no score gives these results to {situation.names(new)}")
    if not _has_score(situation, by_score, situation.final | new):
        paid = situation.names(about & situation.final.keys())
        raise RefusedError(f"that contradicts the final result of {paid}. {_ALONE}")
    if not _has_score(situation, by_score, given | new):
        others = about & given.keys() - situation.final.keys()
        raise ContradictionError(
            f"that contradicts the proposed result of {situation.names(others)}. Give the winner "
            "together with the score (--score), which corrects the lines too",
            others,
        )
    if not _has_score(situation, by_score, given | signed | new):
        raise RefusedError(
            f"that contradicts what you have signed for {situation.names(about & signed.keys())}. "
            "Give the winner together with the score (--score), or withdraw that signature"
        )


def _has_score(
    situation: Situation, by_score: Mapping[int, Line], prices: Mapping[int, int]
) -> bool:
    """Return whether one score gives all these prices. A line at 0.50 fits any, as in a forfeit."""
    decided = {key: line for key, line in by_score.items() if prices.get(key) in {0, PRICE_SCALE}}
    return not decided or any(
        fits_score(situation, prices, score)
        and all(line_price(line, score) == prices[key] for key, line in decided.items())
        for score in _telling_scores(decided.values())
    )


def _telling_scores(lines: Iterable[Line]) -> Iterator[tuple[int, int]]:
    """Yield the scores on both sides of each line, and of a draw. Any other acts as one of them."""
    leads, totals = {-1, 0, 1}, {0}
    for line in lines:
        near = int(-line.number if line.is_spread else line.number)
        (leads if line.is_spread else totals).update(range(near - 2, near + 3))
    for lead in leads:
        for total in totals:
            lower = max(0, -(-(total - abs(lead)) // 2))
            yield (lower + lead, lower) if lead > 0 else (lower, lower - lead)


def _require_lines_answered_anew(
    situation: Situation, main: Question, lines: Question, prices: Mapping[int, int]
) -> None:
    """Refuse to correct a winner beside lines that were answered with it, and follow no score."""
    is_corrected = any(
        prices.get(number, found.price) != found.price and not found.eliminated
        for number, found in situation.pending.items()
        if number in main.markets
    )
    unknown = {number for number in lines.markets if lines.line_in(number) is None}
    if is_corrected and (old := unknown & situation.undisputed.keys() - prices.keys()):
        raise ContradictionError(
            f"the lines {situation.names(old)} have results that may rest on the wrong winner. "
            "Answer them again in the same step, or dispute the match first",
            old,
        )


def _require_losers_out(situation: Situation, question: Question, void: Command) -> None:
    """Refuse a void that pays an eliminated team, whose rules say that it resolves to No."""
    prices = void.prices(question)
    if paid := [number for number in situation.eliminated(question) if prices.get(number)]:
        step = "give the void again" if situation.has_steps else "void the event once that is final"
        raise RefusedError(f"{situation.names(paid)} is out, and must not share a void: {step}")


async def _require_same_times(office: Office, question: Question) -> None:
    """Refuse to give one time to markets that have different ones, such as games on three days."""
    named = [market for market in question.alive if market.name]
    times = await ask_each(office.queries.market_times, [market.number for market in named])
    different = {(found.starts_at_ns, found.closes_at_ns) for found in times}
    if len(different | ({(0, 0)} if len(times) < len(named) else set())) > 1:
        raise RefusedError(
            f"the markets of event {question.number} have different times, and this would give "
            "all the same. Operators can move one with `quorumbook market times`"
        )


def reopened(situation: Situation, question: Question) -> list[int]:
    """Return the markets that an EVENT_REOPEN opens."""
    halted = [market for market in question.alive if market.state == MarketState.HALTED]
    return [market.number for market in halted if market.number not in situation.known]

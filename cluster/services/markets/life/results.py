"""Plans results: a winner, an elimination, a void, a dispute. A correction is another result.

Each plan only reads. It raises RefusedError for a request that does not fit the event.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.cluster.runtime.catalogue.lines import LineKind
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.venue.results import proposed_price, void_prices_of
from quorumbook.cluster.services.markets.life.actions import Action, Command, halts, plain_text
from quorumbook.cluster.services.markets.life.office import Office, RefusedError, ask_each
from quorumbook.cluster.services.markets.life.questions import Question, read_family
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.node.domain.event_results import (
    LISTED_SIZE,
    WITHDRAWN_SIZE,
    market_list,
    winner_bits,
)
from quorumbook.node.domain.terms import ResolutionStage
from quorumbook.node.domain.units import PRICE_SCALE

_LISTED_MAX: Final = LISTED_SIZE // 4
_WITHDRAWN_MAX: Final = WITHDRAWN_SIZE // 4


class _Draft:
    """Collects the commands of one action."""

    def __init__(self, office: Office, evidence: str) -> None:
        self._office = office
        self._evidence = plain_text(evidence, "the evidence")
        self._digest = evidence_hash(self._evidence)
        self._commands: list[Command] = []
        self._precautions: list[Command] = []

    def action(self) -> Action:
        return Action(tuple(self._commands), tuple(self._precautions), self._evidence)

    async def give_all(self, question: Question, winners: set[int] | None) -> None:
        """Give every unsettled market its result. Without `winners`, the event is void."""
        numbers = [market.number for market in question.unsettled]
        prices = void_prices_of(question.event, question.unsettled)
        if winners is not None:
            prices = {number: PRICE_SCALE * (number in winners) for number in numbers}
        pending = await pending_results(self._office, numbers)
        # The winner of an exclusive event settles the others, which need no proposal.
        is_implied = question.event.exclusive and winners is not None
        needed = {
            number: price
            for number, price in prices.items()
            if price or number in pending or not is_implied
        }
        if not _missing(needed, pending):
            return
        places = [place for place, number in enumerate(numbers) if number in (winners or ())]
        seen = (question.number, numbers[-1], len(numbers), int(winners is None))
        self._commands.append(
            Command.of(
                lambda frames: frames.event_propose(*seen, self._digest, winner_bits(places))
            )
        )
        await self._stop(question, prices, pending)

    async def give_some(
        self, question: Question, markets: Iterable[int], price: int, back: Sequence[int] = ()
    ) -> None:
        """Give some markets a price, and take back the elimination of those that are `back`."""
        prices = dict.fromkeys(markets, price)
        pending = await pending_results(self._office, [*prices, *back])
        for number in back:
            if proposed_price(pending.get(number)) != 0:
                raise RefusedError(f"{question.name(number)} is not eliminated")
        missing = _missing(prices, pending)
        if len(missing) > _LISTED_MAX or len(back) > _WITHDRAWN_MAX:
            raise RefusedError(
                f"one action gives up to {_LISTED_MAX} markets a result, and takes back up to "
                f"{_WITHDRAWN_MAX}"
            )
        if not missing and not back:
            return
        lists = market_list(missing, LISTED_SIZE), market_list(list(back), WITHDRAWN_SIZE)
        self._commands.append(
            Command.of(
                lambda frames: frames.markets_propose(question.number, price, self._digest, *lists)
            )
        )
        await self._stop(question, prices | dict.fromkeys(back, PRICE_SCALE), pending)

    async def _stop(
        self, question: Question, prices: Mapping[int, int], pending: Mapping[int, ResolutionRecord]
    ) -> None:
        """Keep wrong results from being paid, and a known result from being traded on."""
        wrong = [found for number, found in pending.items() if found.price != prices[number]]
        # Whoever corrects a result of staff leaves their dispute to them; resolvers lose theirs.
        takes_over = question.number not in await self._office.queries.staff_events()
        self._precautions += disputes(wrong, self._digest, takes_over=takes_over)
        self._precautions += halts(question.markets[number] for number in prices)


async def plan_winner(
    office: Office,
    event: int,
    winners: Sequence[str],
    evidence: str,
    score: tuple[int, int] | None = None,
    line_answers: Mapping[int, bool] | None = None,
) -> Action:
    """Close an event, and name its winners by title, team or number. All other markets lose.

    An independent event may have several winners, or `none`; a single market takes `yes` or `no`.
    The lines of a match get a result from the home and away team's `score`, if `winners` has one
    of their sides, or if `line_answers` says by market whether YES has won. Other lines stay.
    """
    draft, words = _Draft(office, evidence), list(winners)
    family = await read_family(office, event)
    main = next((member for member in family if not member.is_lines), None)
    lines = next((member for member in family if member.is_lines), None)
    if score and not lines:
        raise RefusedError(f"event {event} has no open lines, so it needs no score")
    if line_answers and not lines:
        raise RefusedError(f"event {event} has no open lines")
    if lines:
        of_lines = [word for word in words if not main or lines.sides_called(word)]
        words = [word for word in words if word not in of_lines]
        prices = _line_prices(lines, of_lines, score, line_answers or {})
        for price in (PRICE_SCALE, 0):
            await draft.give_some(lines, [key for key in prices if prices[key] == price], price)
    if main and words:
        chosen = winners_in(main, words)
        _require_fitting_score(main, chosen, score)
        await draft.give_all(main, chosen)
    elif not winners and not score and not line_answers:
        raise RefusedError("name the winner")
    return draft.action()


async def plan_elimination(
    office: Office, event: int, out: Sequence[str], evidence: str, back: Sequence[str] = ()
) -> Action:
    """Give some outcomes the result NO while the others trade on, as when a team drops out.

    Those that are `back` lose an elimination that is not final yet, and trade again.
    """
    draft, (question, *_) = _Draft(office, evidence), await read_family(office, event)
    leaving, returning = question.markets_called(out), question.markets_called(back)
    if any(question.sides_of(number) for number in leaving):
        raise RefusedError("a match has no eliminations: name its winner")
    if not leaving and not returning:
        raise RefusedError("name the outcome that is out")
    if question.event.exclusive:
        named = [market.number for market in question.unsettled if market.name]
        gone = {*leaving, *await pending_results(office, named)} - {*returning}
        if len({*named} - gone) < 2:
            raise RefusedError("that would leave fewer than two outcomes: name the winner instead")
    elif returning:
        raise RefusedError("only an outcome of an exclusive event can come back")
    await draft.give_some(question, leaving, 0, returning)
    return draft.action()


async def plan_markets(
    office: Office, event: int, markets: Sequence[str], price: int, evidence: str
) -> Action:
    """Close some markets of an independent event, and give them the price of YES."""
    draft, family = _Draft(office, evidence), await read_family(office, event)
    if not 0 <= price <= PRICE_SCALE:
        raise RefusedError("a result is between 0 and 1")
    question = next(
        (member for member in family if all(map(member.sides_called, markets))), family[0]
    )
    if question.event.exclusive:
        raise RefusedError(
            f"event {question.number} is exclusive: name its winner, or an outcome that is out"
        )
    if any(not question.side_called(text).is_yes for text in markets):
        raise RefusedError("that is the NO side of a market: give the market's number or title")
    await draft.give_some(question, question.markets_called(markets), price)
    return draft.action()


async def plan_void(office: Office, event: int, evidence: str) -> Action:
    """Close an event or a match with its lines, without a winner.

    Each market pays 0.50 to both sides. Exclusive outcomes that have a name share 1 equally.
    """
    draft = _Draft(office, evidence)
    for question in await read_family(office, event):
        await draft.give_all(question, None)
    return draft.action()


async def plan_dispute(
    office: Office, event: int, reason: str, markets: Sequence[str] = ()
) -> Action:
    """Stop the proposed results of an event or a match, or of some markets. One person may."""
    reason, found = plain_text(reason, "the reason"), list[Command]()
    family = await read_family(office, event)
    for _, numbers in chosen_markets(family, markets):
        pending = await pending_results(office, numbers)
        found += disputes(pending.values(), evidence_hash(reason), takes_over=not office.is_staff)
    if not found:
        raise RefusedError(f"event {event} has no such result that could be disputed now")
    return Action(tuple(found), evidence=reason)


def chosen_markets(
    family: Sequence[Question], texts: Sequence[str]
) -> list[tuple[Question, list[int]]]:
    """Return the unsettled markets that texts name in each event; without texts, all of them."""
    if not texts:
        return [(member, [market.number for market in member.unsettled]) for member in family]
    named: dict[int, list[str]] = {member.number: [] for member in family}
    for text in texts:
        owner = next((member for member in family if member.sides_called(text)), family[0])
        named[owner.number].append(text)
    chosen = [(member, member.markets_called(named[member.number])) for member in family]
    return [(member, numbers) for member, numbers in chosen if numbers]


def winners_in(question: Question, words: Sequence[str]) -> set[int]:
    """Return the markets in which words let YES win. A title counts before `yes` and `no`."""
    word, is_single = " ".join(words).casefold(), len(question.markets) == 1
    if not question.event.exclusive and not question.sides_called(words[0]):
        if word == "none" or (word == "no" and is_single):
            return set()
        if word == "yes" and is_single:
            return set(question.markets)
    sides = {question.side_called(text) for text in words}
    chosen = {side.market for side in sides if side.is_yes}
    if len({side.market for side in sides}) < len(sides):
        raise RefusedError("only one side of a market can win")
    for number in chosen:
        market = question.markets[number]
        if market.state in RESOLVED and market.price != PRICE_SCALE:
            raise RefusedError(f"market {number} has not won, and that is final")
    if question.event.exclusive and len(chosen) > 1:
        raise RefusedError(f"event {question.number} is exclusive, so it has one winner")
    return chosen


async def pending_results(office: Office, markets: Iterable[int]) -> dict[int, ResolutionRecord]:
    """Return the results that are proposed or disputed, by market."""
    results = await ask_each(office.queries.resolution, list(markets))
    return {found.market: found for found in results if proposed_price(found) is not None}


def disputes(
    results: Iterable[ResolutionRecord], digest: bytes, *, takes_over: bool
) -> list[Command]:
    """Return the commands that dispute results.

    An operator who `takes_over` also disputes what others have disputed, who could else decide it.
    """
    markets = [
        found.market
        for found in results
        if found.stage == ResolutionStage.PROPOSED or (takes_over and not found.held_by)
    ]
    return [dispute_of(market, digest) for market in markets]


def dispute_of(market: int, digest: bytes) -> Command:
    """Return the command that disputes the result of a market."""
    return Command.of(lambda frames: frames.dispute(market, digest))


def _missing(prices: Mapping[int, int], pending: Mapping[int, ResolutionRecord]) -> list[int]:
    """Return the markets for which that price is not proposed, or is disputed."""
    standing = {
        number: found.price
        for number, found in pending.items()
        if found.stage == ResolutionStage.PROPOSED
    }
    return [number for number, price in prices.items() if standing.get(number) != price]


def _line_prices(
    lines: Question,
    words: Iterable[str],
    score: tuple[int, int] | None,
    answers: Mapping[int, bool],
) -> dict[int, int]:
    prices = {}
    for market in lines.unsettled:
        line = lines.line_in(market.number)
        if score and line and line.kind is not LineKind.MAP:
            home, away = score
            wins = home + line.number > away if line.is_spread else home + away > line.number
            prices[market.number] = PRICE_SCALE * wins
    if score and not prices:
        raise RefusedError("no open line follows from a score: name the winner of each")
    named = [(word, lines.side_called(word).is_yes) for word in words]
    for word, is_yes in (*named, *((f"#{number}", answers[number]) for number in answers)):
        (number,), price = lines.markets_called([word]), PRICE_SCALE * is_yes
        if prices.setdefault(number, price) != price:
            raise RefusedError(f"{word!r} contradicts the score, or another winner")
    return prices


def _require_fitting_score(
    question: Question, winners: set[int], score: tuple[int, int] | None
) -> None:
    """Catch a score in the wrong order. After a level score, penalties may have decided."""
    if score is None or score[0] == score[1] or question.teams is None:
        return
    ahead = question.teams[score[0] < score[1]]
    if winners_in(question, [ahead]) != winners:
        home, away = question.teams
        raise RefusedError(f"the score is that of {home} v {away}, so by it {ahead} has won")

"""Plans every result: a winner, an elimination, a void, a dispute and a withdrawal.

A correction is another result. Each plan only reads, and sees the whole event or match. It raises
RefusedError for a request that does not fit that.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Final

from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.services.markets.life.actions import Action, Command, plain_text
from quorumbook.cluster.services.markets.life.contradictions import (
    final_lines,
    fits_score,
    line_price,
    require_consistent,
    score_lines,
    standing_results,
)
from quorumbook.cluster.services.markets.life.office import Office, RefusedError
from quorumbook.cluster.services.markets.life.questions import Question, chosen_markets, read_family
from quorumbook.cluster.services.markets.life.situations import (
    Situation,
    halts_by_market,
    pending_results,
    read_for_step,
)
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.node.domain.event_results import (
    LISTED_SIZE,
    WITHDRAWN_SIZE,
    market_list,
    winner_bits,
)
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.terms import ResolutionStage
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.protocol.command_frames import CommandFrames

_LISTED_MAX: Final = LISTED_SIZE // 4
_WITHDRAWN_MAX: Final = WITHDRAWN_SIZE // 4


class _Draft:
    """Collects the commands of one action. Only a moderator may give no evidence, with None."""

    def __init__(self, office: Office, situation: Situation, evidence: str | None) -> None:
        self._office, self._situation = office, situation
        self._evidence = "" if evidence is None else plain_text(evidence, "the evidence")
        self.digest = evidence_hash(self._evidence) if self._evidence else bytes(EVIDENCE_SIZE)
        self._parts: list[Command] = []
        self._changed: dict[int, int | None] = {}
        """The new price of each market that the commands name; None if its result is withdrawn."""
        self.prices: dict[int, int] = {}
        """All that was asked for, also what is proposed already."""

    def give_all(self, question: Question, winners: set[int] | None) -> None:
        """Give every unsettled market its result. Without `winners`, the event is void."""
        situation, numbers = self._situation, [market.number for market in question.unsettled]
        marked = winners
        if marked is None:  # Rules 9 cannot leave anybody out, so such a void is refused below.
            marked = {*situation.eliminated(question)} if situation.has_steps else set()
        bits = winner_bits([place for place, number in enumerate(numbers) if number in marked])
        seen = (question.number, numbers[-1], len(numbers), int(winners is None))
        command = Command.of(lambda frames: frames.event_propose(*seen, self.digest, bits))
        prices = command.prices(question)
        # The winner of an exclusive event settles the others, which need no proposal.
        is_implied = question.event.exclusive and winners is not None
        needed = {
            number: price
            for number, price in prices.items()
            if price or number in situation.pending or not is_implied
        }
        self.prices |= prices
        if self._missing(needed):
            self.add(command, prices)

    def give_some(
        self, question: Question, markets: Iterable[int], price: int, back: Sequence[int] = ()
    ) -> None:
        """Give some markets a price, and take back the elimination of those that are `back`."""
        prices = dict.fromkeys(markets, price)
        # Lines that are answered again beside a corrected winner show that they were thought of.
        missing = list(prices) if self._corrects_winner() else self._missing(prices)
        if len(missing) > _LISTED_MAX or len(back) > _WITHDRAWN_MAX:
            raise RefusedError(
                f"one action gives up to {_LISTED_MAX} markets a result, and takes back up to "
                f"{_WITHDRAWN_MAX}"
            )
        self.prices |= prices
        lists = market_list(missing, LISTED_SIZE), market_list(list(back), WITHDRAWN_SIZE)
        if missing or back:
            fields = (question.number, price, self.digest, *lists)
            command = Command.of(lambda frames: frames.markets_propose(*fields))
            self.add(command, {**dict.fromkeys(missing, price), **dict.fromkeys(back)})

    def add(self, command: Command, changed: Mapping[int, int | None]) -> None:
        """Add a command that changes the results of some markets."""
        self._parts.append(command)
        self._changed |= changed

    async def action(self, *, has_score: bool = False) -> Action:
        """Return the action. If it shows that a match is over, it also halts the rest of that."""
        situation, parts = self._situation, [*self._parts]
        main = situation.main
        has_winner = main and main.unsettled and self._covers(main)
        lines = situation.lines
        if parts and lines and (has_score or has_winner or final_lines(lines, self.prices)):
            for member in situation.match:
                if not self._covers(member):
                    parts += situation.halts(member)
        action = situation.action(parts, await self._precautions(), evidence=self._evidence)
        await require_consistent(self._office, situation, action)
        return action

    def _corrects_winner(self) -> bool:
        main, pending = self._situation.main, self._situation.pending
        given = main.markets.keys() & pending.keys() & self._changed.keys() if main else set()
        return any(self._changed[number] != pending[number].price for number in given)

    def _covers(self, question: Question) -> bool:
        return all(market.number in self.prices for market in question.unsettled)

    def _missing(self, prices: Mapping[int, int]) -> list[int]:
        """Return the markets for which that price is not proposed, or is disputed."""
        standing = self._situation.undisputed
        return [number for number, price in prices.items() if standing.get(number) != price]

    async def _precautions(self) -> list[Command]:
        """Keep wrong results from being paid, and a known result from being traded on."""
        situation, changed = self._situation, self._changed
        wrong = [
            found
            for number, found in situation.pending.items()
            if changed.get(number, found.price) != found.price
        ]
        # Whoever corrects a result of staff leaves their dispute to them; resolvers lose theirs.
        of_staff = await self._office.queries.staff_events() if wrong else set()
        takes_over = not any(member.number in of_staff for member in situation.match)
        unknown = [number for number in changed if number not in situation.pending]
        markets = [situation.question_of(number).markets[number] for number in unknown]
        return [*disputes(wrong, self.digest, takes_over=takes_over), *halts_by_market(markets)]


async def plan_winner(
    office: Office,
    event: int,
    winners: Sequence[str],
    evidence: str | None,
    score: tuple[int, int] | None = None,
    line_answers: Mapping[int, bool] | None = None,
) -> Action:
    """Name the winners of an event by title, team or number. All other markets lose.

    An independent event may have several winners, or `none`; a single market takes `yes` or `no`.
    The lines of a match get a result from the home and away team's `score`, if `winners` has one
    of their sides, or if `line_answers` says by market whether YES has won. Others are halted.
    """
    situation, family = await read_for_step(office, event)
    draft, words = _Draft(office, situation, evidence), list(winners)
    main = next((member for member in family if not member.is_lines), None)
    lines = next((member for member in family if member.is_lines), None)
    if not winners and not score and not line_answers:
        raise RefusedError("name the winner")
    if score and not lines:
        raise RefusedError(f"event {event} has no open lines, so it needs no score")
    if line_answers and not lines:
        raise RefusedError(f"event {event} has no open lines")
    of_lines = [word for word in words if lines and (not main or lines.sides_called(word))]
    if main and (words := [word for word in words if word not in of_lines]):
        is_draw = situation.pays_half_in_draw and " ".join(words).casefold() == "draw"
        draft.give_all(main, None if is_draw else winners_in(main, words))
    if lines:
        prices = _line_prices(lines, of_lines, score, line_answers or {})
        for price in (PRICE_SCALE, 0):
            draft.give_some(lines, [key for key in prices if prices[key] == price], price)
    if score:
        await _require_fitting_score(office, situation, draft.prices, score)
    return await draft.action(has_score=bool(score))


async def plan_elimination(
    office: Office, event: int, out: Sequence[str], evidence: str, back: Sequence[str] = ()
) -> Action:
    """Give some outcomes the result NO while the others trade on, as when a team drops out.

    Those that are `back` lose an elimination that is not final yet, and trade again.
    """
    situation, (question, *_) = await read_for_step(office, event)
    draft, pending = _Draft(office, situation, evidence), situation.pending
    leaving, returning = question.markets_called(out), question.markets_called(back)
    if any(question.outcome_in(number) for number in leaving):
        raise RefusedError("a match has no eliminations: name its winner")
    if not leaving and not returning:
        raise RefusedError("name the outcome that is out")
    if returning and not question.event.exclusive:
        raise RefusedError("only an outcome of an exclusive event can come back")
    for number in returning:
        if number not in pending or pending[number].price != 0:
            raise RefusedError(f"{question.name(number)} is not eliminated")
    if question.event.exclusive:
        if any(pending[number].price for number in question.markets if number in pending):
            raise RefusedError("the event has a winner or a void: correct or withdraw that instead")
        named = {market.number for market in question.unsettled if market.name}
        if len(named - ({*leaving, *pending} - {*returning})) < 2:
            raise RefusedError("that would leave fewer than two outcomes: name the winner instead")
    draft.give_some(question, leaving, 0, returning)
    return await draft.action()


async def plan_markets(
    office: Office, event: int, markets: Sequence[str], price: int, evidence: str | None
) -> Action:
    """Give some markets of an independent event the price of YES, while the others go on."""
    situation, family = await read_for_step(office, event)
    draft = _Draft(office, situation, evidence)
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
    draft.give_some(question, question.markets_called(markets), price)
    return await draft.action()


async def plan_void(office: Office, event: int, evidence: str) -> Action:
    """End an event, or a match with its lines, without a winner.

    Each market pays 0.50 to both sides. Exclusive outcomes that have a name share 1 equally,
    unless they are eliminated.
    """
    situation, family = await read_for_step(office, event)
    draft = _Draft(office, situation, evidence)
    for question in family:
        draft.give_all(question, None)
    return await draft.action()


async def plan_withdrawal(
    office: Office, event: int, reason: str, markets: Sequence[str] = ()
) -> Action:
    """Take back the results of an event or a match that are not final, or those of some markets.

    The markets stay halted. Teams that were out before a winner or a void stay out.
    """
    situation, family = await read_for_step(office, event)
    if not situation.has_steps:
        raise RefusedError("a result can be withdrawn under rules 10: run `quorumbook upgrade`")
    draft, is_found = _Draft(office, situation, reason), False
    for question, numbers in chosen_markets(family, markets):
        given = [number for number in question.markets if number in situation.pending]
        chosen = [number for number in numbers if number in situation.pending]
        # A winner or a void is one result, with the 0 of each outcome that it has replaced.
        whole = [key for key in given if not situation.pending[key].eliminated]
        if question.event.exclusive and whole:
            chosen = sorted({*whole, *(chosen if markets else ())})
        if len(chosen) > _LISTED_MAX and chosen != given:
            raise RefusedError(f"one step withdraws up to {_LISTED_MAX} results, or all of them")
        if chosen:
            listed = market_list(chosen if len(chosen) <= _LISTED_MAX else [], LISTED_SIZE)
            write = partial(CommandFrames.results_withdraw, evidence=draft.digest, markets=listed)
            draft.add(Command.of(partial(write, event=question.number)), dict.fromkeys(chosen))
            is_found = True
    if not is_found:
        raise RefusedError(f"event {event} has no such result that could be withdrawn")
    return await draft.action()


async def plan_last_prices(
    office: Office, event: int, markets: Sequence[int], evidence: str
) -> Action:
    """Pay closed markets of one event at their last prices, for an operator who decides alone.

    No command gives a whole event any prices, so each market has its own. It may be repeated.
    """
    situation, (question, *_) = await read_for_step(office, event)
    last = {market.number: market.last_price for market in question.unsettled}
    prices = {number: last[number] or PRICE_SCALE // 2 for number in markets if number in last}
    if question.event.exclusive:
        prices = _divide(PRICE_SCALE - question.event.price_sum, last)
    digest, found, pending = evidence_hash(evidence), list[Command](), situation.pending
    # A proposed winner comes first: it must not become final beside the new prices.
    for number in sorted(prices, key=lambda key: -pending[key].price if key in pending else 0):
        if situation.undisputed.get(number) == prices[number]:
            continue
        old, write = pending.get(number), CommandFrames.propose
        # Resolvers would dispute a new proposal and restore their own. They respect a decision.
        if old and (old.round or old.attestations):
            found += disputes([old], digest, takes_over=False)
            write = CommandFrames.decide
        found.append(
            Command.of(partial(write, market=number, price=prices[number], evidence=digest))
        )
    return Action(tuple(found), evidence=evidence)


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


def _line_prices(
    lines: Question,
    words: Iterable[str],
    score: tuple[int, int] | None,
    answers: Mapping[int, bool],
) -> dict[int, int]:
    unsettled = {market.number for market in lines.unsettled}
    prices = {
        number: line_price(line, score)
        for number, line in score_lines(lines).items()
        if score and number in unsettled
    }
    if score and not prices:
        raise RefusedError("no open line follows from a score: name the winner of each")
    named = [(word, lines.side_called(word).is_yes) for word in words]
    for word, is_yes in (*named, *((f"#{number}", answers[number]) for number in answers)):
        (number,), price = lines.markets_called([word]), PRICE_SCALE * is_yes
        if prices.setdefault(number, price) != price:
            raise RefusedError(f"{word!r} contradicts the score, or another winner")
    return prices


async def _require_fitting_score(
    office: Office, situation: Situation, prices: Mapping[int, int], score: tuple[int, int]
) -> None:
    """Refuse a score that gives another winner than is named or stands, as in the wrong order."""
    main = situation.main
    given, signed = await standing_results(office, situation, Action(()), prices)
    if main is None or fits_score(situation, given | signed | dict(prices), score):
        return
    home, away = main.teams or ("the home team", "the away team")
    if score[0] != score[1]:
        meaning = f"{home if score[0] > score[1] else away} has won"
    else:
        meaning = "the match is a draw, whatever happened afterwards"
    is_named = main.markets.keys() & prices.keys()
    step = "" if is_named else ". The winner has another result: name it too, to correct that"
    raise RefusedError(f"the score is that of {home} v {away}, so by it {meaning}{step}")


def _divide(total: int, last_prices: Mapping[int, int]) -> dict[int, int]:
    """Return prices near the last ones that add up to `total`. A last price of 0 is none."""
    untraded = sum(not price for price in last_prices.values())
    usual = max(1, (total - sum(last_prices.values())) // max(1, untraded))
    weights = {market: price or usual for market, price in last_prices.items()}
    prices = {market: total * part // sum(weights.values()) for market, part in weights.items()}
    if prices:
        prices[min(prices, key=prices.__getitem__)] += total - sum(prices.values())
    return prices

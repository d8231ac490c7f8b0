"""All that a plan must see: a whole event or match, its pending results and its waiting votes."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from quorumbook.client.market_rules import rules_hash
from quorumbook.client.pipelining import together
from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.venue.results import proposed_price
from quorumbook.cluster.services.markets.life.actions import Action, Command, about_market
from quorumbook.cluster.services.markets.life.office import Office, RefusedError, ask_each
from quorumbook.cluster.services.markets.life.questions import (
    Question,
    permitted_events,
    read_match,
    steps_cover,
)
from quorumbook.cluster.services.markets.sports.rules_text import HALF_IN_DRAW
from quorumbook.node.domain import commands
from quorumbook.node.domain.event_steps import MOST_PARTS, PARTS_SIZE, packed
from quorumbook.node.domain.terms import MarketState, ResolutionStage


@dataclass(frozen=True)
class Situation:
    """An event, or both events of a match, as of now."""

    match: Sequence[Question]
    """The event alone, or the winner's event and then that of the lines."""
    pending: Mapping[int, ResolutionRecord]
    """The results that are proposed or disputed, by market."""
    signed: Mapping[Command, frozenset[int]]
    """The commands that have a vote, each with the keys that have voted."""
    has_steps: bool
    """Whether rules 10 apply. The engine then takes a step as one vote, and guards it."""
    pays_half_in_draw: bool
    """Whether rules with the log's hash say that a draw pays 0.50 to both sides of a match."""

    @property
    def main(self) -> Question | None:
        """The event that has the winner."""
        return next((member for member in self.match if not member.is_lines), None)

    @property
    def lines(self) -> Question | None:
        """The event that has the lines."""
        return next((member for member in self.match if member.is_lines), None)

    def question_of(self, market: int) -> Question:
        """Return the event of a market."""
        return next(member for member in self.match if market in member.markets)

    def names(self, markets: Iterable[int]) -> str:
        """Return some markets for a sentence."""
        return ", ".join(self.question_of(number).name(number) for number in sorted(markets))

    def prices_in(self, command: Command) -> dict[int, int]:
        """Return the results that a command or its parts give here."""
        return {
            number: price
            for part in command.parts
            for member in self.match
            if part.is_about(member)
            for number, price in part.prices(member).items()
        }

    @cached_property
    def final(self) -> dict[int, int]:
        """The prices that are paid."""
        markets = [market for member in self.match for market in member.markets.values()]
        return {market.number: market.price for market in markets if market.state in RESOLVED}

    @cached_property
    def undisputed(self) -> dict[int, int]:
        """The prices that will be paid unless somebody steps in."""
        proposed = ResolutionStage.PROPOSED
        return {key: found.price for key, found in self.pending.items() if found.stage == proposed}

    @cached_property
    def known(self) -> dict[int, int]:
        """Each result that is final, proposed, disputed or signed, or that a winner implies."""
        prices = {number: found.price for number, found in self.pending.items()}
        for command in self.signed:
            prices |= self.prices_in(command)
        for member in self.match:
            if member.event.exclusive and any(prices.get(number) for number in member.markets):
                prices = dict.fromkeys(member.markets, 0) | prices
        return prices | self.final

    def eliminated(self, question: Question) -> list[int]:
        """Return the outcomes that are out, although that is not final yet."""
        pending = [self.pending[key] for key in question.markets if key in self.pending]
        if not question.event.exclusive:
            return []
        has_winner = any(found.price for found in pending)
        return [
            found.market
            for found in pending
            # Rules 9 mark none. A 0 without a winner is one, unless resolvers are halfway there.
            if found.eliminated or (not has_winner and (question.alive or not _is_attested(found)))
        ]

    def halts(self, question: Question) -> list[Command]:
        """Return the commands that halt an event until somebody opens it."""
        if self.has_steps:
            return [Command.of(lambda frames: frames.event_halt(question.number, 0))]
        return halts_by_market(question.alive)

    def action(
        self,
        parts: Sequence[Command],
        precautions: Iterable[Command] = (),
        *,
        evidence: str = "",
        note: str = "",
    ) -> Action:
        """Return the action for some commands. Where the engine can, it takes them as one."""
        sent = tuple(parts)
        if self.has_steps and len(parts) > 1:
            body = packed([(part.kind, part.body) for part in parts])
            if len(body) > PARTS_SIZE or len(parts) > MOST_PARTS:
                raise RefusedError(
                    "one step gives up to 28 lines a result beside the winner: give the others "
                    "in a second step"
                )
            sent = (Command(commands.EVENT_STEP, body),)
        return Action(sent, tuple(precautions), evidence, note, is_guarded=self.has_steps)


async def read_situation(office: Office, event: int) -> Situation:
    """Return an event, or the match that it belongs to. Raises RefusedError if there is none."""
    has_steps, match, votes = await together(
        office.has_steps(), read_match(office, event), office.votes()
    )
    stopped = [
        market.number
        for member in match
        for market in member.unsettled
        if market.state != MarketState.OPEN
    ]
    signed: dict[Command, frozenset[int]] = {}
    for vote in votes:
        command = Command.voted(vote)
        if any(part.is_about(member) for part in command.parts for member in match):
            signed[command] = signed.get(command, frozenset()) | {vote.key}
    pending, pays_half = await together(
        pending_results(office, stopped), _pays_half_in_draw(office, match[0])
    )
    return Situation(match, pending, signed, has_steps, pays_half)


async def _pays_half_in_draw(office: Office, question: Question) -> bool:
    for number in question.markets:
        text = question.rules_of(number)
        if question.outcome_in(number) == "both" and HALF_IN_DRAW in text:
            terms = await office.queries.market_terms(number)
            return terms is not None and terms.rules_hash == rules_hash(text)
    return False


async def read_for_step(office: Office, event: int) -> tuple[Situation, list[Question]]:
    """Return the situation, and the events that a step there covers. Raises RefusedError."""
    situation, permitted = await together(read_situation(office, event), permitted_events(office))
    return situation, steps_cover(event, situation.match, permitted)


async def pending_results(office: Office, markets: Iterable[int]) -> dict[int, ResolutionRecord]:
    """Return the results that are proposed or disputed, by market."""
    results = await ask_each(office.queries.resolution, list(markets))
    return {found.market: found for found in results if proposed_price(found) is not None}


def _is_attested(found: ResolutionRecord) -> bool:
    """Return whether resolvers may have proposed a result. A dispute deletes their attestations."""
    return bool(found.attestations or found.round)


def halts_by_market(markets: Iterable[MarketRecord]) -> list[Command]:
    """Return a MARKET_HALT for each market that trades, or that its circuit breaker may reopen."""
    states = {MarketState.OPEN, MarketState.HALTED}
    numbers = [market.number for market in markets if market.state in states]
    return [about_market(commands.MARKET_HALT, number) for number in numbers]

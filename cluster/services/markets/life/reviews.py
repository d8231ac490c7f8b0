"""Says what an action does, in words that were checked against the log.

It reads only the action's commands, so both people see the same. Every difference from the
catalogue is shown. All texts are quoted, so that none can pass for a line of ours.
"""

import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import msgspec

from quorumbook.client.market_rules import rules_hash
from quorumbook.client.pipelining import together
from quorumbook.cluster.runtime.catalogue.external_ids import external_id_in, numbers_with_id
from quorumbook.cluster.runtime.catalogue.notes import kept_text, kept_texts
from quorumbook.cluster.runtime.catalogue.tables import Kind
from quorumbook.cluster.runtime.catalogue.waiting_rules import waiting_rules
from quorumbook.cluster.runtime.output.console import price as price_text
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.market_table import outcome_text
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.written_durations import duration_text
from quorumbook.cluster.services.markets.life.actions import Action, Command
from quorumbook.cluster.services.markets.life.contradictions import reopened
from quorumbook.cluster.services.markets.life.office import Office, ask_each
from quorumbook.cluster.services.markets.life.payouts import Payout, payouts_of
from quorumbook.cluster.services.markets.life.people import people_of
from quorumbook.cluster.services.markets.life.questions import (
    NOT_CONFIRMED,
    Question,
    find_question,
)
from quorumbook.cluster.services.markets.life.situations import Situation, read_situation
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.node.domain import commands
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import MarketState, ResolutionStage
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

_WITHOUT_WINDOW: Final = frozenset({commands.MARKET_RESOLVE, commands.EVENT_RESOLVE})
_OF_ALL: Final = frozenset({commands.EVENT_PROPOSE, commands.EVENT_RESOLVE})
_READ_SITUATION: Final = frozenset(
    {
        *(commands.EVENT_REOPEN, commands.EVENT_HALT, commands.DISPUTE),
        *(commands.MARKETS_PROPOSE, commands.RESULTS_WITHDRAW),
    }
)
"""What these do depends on the results and votes that wait, as it does for any result."""
_CHANGED: Final = "this will be rejected: the event's markets have changed, or do not fit it"
_EARLY_OPENING: Final = (commands.MARKET_OPEN, MarketState.CREATED)
_MARGIN_NS: Final = 60 * NANOSECONDS_PER_SECOND
"""A window that ends this soon may be over when the command arrives."""
DEFAULT_WINDOW_SECONDS: Final = 3_600
"""What the engine lets results of staff wait, on an exchange without a window."""
PAYS_AT_ONCE: Final = "IT PAYS AT ONCE, or so soon that nobody can object"
_VERBS: Final = {
    commands.MARKET_HALT: "it halts",
    commands.DISPUTE: "it disputes the result of",
}


class _Evidence(msgspec.Struct):
    text: str


class RuleText(NamedTuple):
    """The rules or a note, whose hash is in the log."""

    label: str
    text: str


@dataclass(slots=True)
class Review:
    """What a person reads before signing. It is empty for a vote that is about no event."""

    event: int = 0
    title: str = ""
    """From the log."""
    effects: list[str] = field(default_factory=list)
    """The question, the answer, and what else happens."""
    payouts: list[Payout] = field(default_factory=list)
    evidence: str = ""
    """The text with the hash in the command; "" if there is none, or if it is not known."""
    note: str = ""
    """Likewise."""
    differences: list[str] = field(default_factory=list)
    """All that the catalogue has otherwise than the log, or lacks."""
    rule_texts: list[RuleText] = field(default_factory=list)
    """The rules and notes that decide a result, which may be long."""
    window_seconds: int = 0
    """From the last signature until its results are paid; 0 if it starts no window."""

    @property
    def rules(self) -> list[str]:
        """The same as lines."""
        return [f"{label}, with the hash in the log: {text!r}" for label, text in self.rule_texts]

    def extend(self, part: Review) -> None:
        """Add the lines of a part that was read by itself, and keep the longer window."""
        self.effects += part.effects
        self.differences += part.differences
        self.rule_texts += part.rule_texts
        self.window_seconds = max(self.window_seconds, part.window_seconds)

    def summary(self, currency: str = "USDC") -> list[str]:
        """Return all but the rules as lines."""
        lines = [*self.effects]
        if self.window_seconds:
            window = duration_text(self.window_seconds * NANOSECONDS_PER_SECOND)
            lines.append(f"it is paid {window} after the last signature, unless it is disputed")
        for payout in self.payouts:
            sides = zip(payout.sides or ("YES", "NO"), (payout.to_yes, payout.to_no), strict=True)
            lines += [
                f"holders of {side!r} in {payout.title!r} get {usdc(amount)} {currency}"
                for side, amount in sides
                if amount
            ]
        if self.evidence:
            lines.append(f"evidence, with the hash in the vote: {self.evidence!r}")
        if self.note:
            lines.append(f"note, with the hash in the vote: {self.note!r}")
        return [*lines, *self.differences]


class Reviewer:
    """Reads each event once, however many actions are about it. Make a new one for each screen."""

    def __init__(self, office: Office) -> None:
        """Read through `office`."""
        self._office = office
        self._questions: dict[int, Question | None] = {}
        self._of_market: dict[int, Question] = {}
        self._situations: dict[int, Situation] = {}

    async def situation(self, question: Question) -> Situation:
        """Return the whole event or match, with its pending results and waiting votes."""
        if question.number not in self._situations:
            situation = await read_situation(self._office, question.number)
            self._situations |= {member.number: situation for member in situation.match}
        return self._situations[question.number]

    async def question(self, command: Command) -> Question | None:
        """Return the event that a command is about."""
        if command.is_about_market and command.market in self._of_market:
            return self._of_market[command.market]
        number = await command.event(self._office)
        if number not in self._questions:
            question = self._questions[number] = await find_question(self._office, number)
            if question:
                self._of_market |= dict.fromkeys(question.markets, question)
        return self._questions[number]

    async def review(self, action: Action) -> Review:
        """Return what an action does."""
        found = Review()
        for command in action.parts:
            if question := await self.question(command):
                await self._add(found, action, command, question)
        return _without_repeats(found)

    async def standing(self, questions: Iterable[Question]) -> Review:
        """Return the rules and notes of some events, and their differences, without any action."""
        found = Review()
        for question in questions:
            named = [number for number, market in question.markets.items() if market.name]
            found.differences += question.differences(named)
            found.extend(await self._rules_and_notes(question, named))
        return _without_repeats(found)

    async def _add(
        self, found: Review, action: Action, command: Command, question: Question
    ) -> None:
        fields, prices = command.fields, command.prices(question)
        market = command.market if command.market in question.markets else 0
        if not found.event or not question.is_lines:
            found.event, found.title = question.number, question.title
        found.effects.append(f"question: {question.title!r} (event {question.number})")
        about = [market] if market else [market.number for market in question.unsettled]
        has_new_rules = "rules_hash" in fields and market
        # Only in an exclusive event does the winner's result imply the others.
        winners = [number for number in prices if prices[number] and question.event.exclusive]
        decisive = [] if has_new_rules else winners or [*prices] or about * ("text_hash" in fields)
        external_id, consequences, about_maker, rules = await together(
            self._external_id(question),
            self._consequences(question, action, command),
            self._about_maker(question, action, command),
            self._rules_and_notes(question, decisive) if decisive else _nothing(),
        )
        found.extend(external_id)
        if prices:
            found.effects += _answer(question, command, prices)
        elif command.kind != commands.EVENT_HALT or command in action.commands:
            found.effects += _change(question, command, market)
        found.extend(consequences)
        found.effects += about_maker
        found.payouts += payouts_of(question, prices)
        if "evidence" in fields:
            _add_evidence(found, question, fields["evidence"], action.evidence)
        if "text_hash" in fields:
            entry = question.entries.get(("event", question.number), {})
            found.note = action.note or kept_text(entry, fields["text_hash"], rules_hash)
            if not found.note:
                found.differences.append(f"note, {NOT_CONFIRMED}: the catalogue lacks its text")
        found.differences += question.differences(about)
        found.effects += question.longer_titles(about)
        if has_new_rules:
            entry = question.entries.get(("market", market), {})
            text = waiting_rules(entry, fields["rules_hash"]) or question.rules_of(market)
            _add_rules(found, "rules", market, text, fields["rules_hash"])
        found.extend(rules)

    async def _consequences(self, question: Question, action: Action, command: Command) -> Review:
        """Return what a command does to the results and votes that wait, and when it pays."""
        prices, of_staff = command.prices(question), action.has_staff_vote or self._office.is_staff
        if not prices and command.kind not in _READ_SITUATION:
            return Review()
        situation, seconds = await together(
            self.situation(question), self._window([*prices], of_staff=of_staff)
        )
        ended, pays_at_once = await together(
            self._ended_votes(situation, question, action, command),
            self._pays_at_once(situation, question, action, command),
        )
        found = Review(effects=[*_beside(situation, question, action, command), *ended])
        old = situation.pending
        has_window = any(key in old and old[key].price == prices[key] for key in prices)
        if pays_at_once:
            found.effects.append(PAYS_AT_ONCE)
        elif of_staff or not has_window:
            found.window_seconds = seconds
        return found

    async def _external_id(self, question: Question) -> Review:
        """Name the ID, which is all that tells this week's game from last week's."""
        claimed = external_id_in(question.entries.get(("event", question.number), {}))
        if not claimed:
            return Review()
        if question.number in await numbers_with_id(self._office.queries, Kind.EVENT, claimed):
            return Review(effects=[f"external ID, with the hash in the log: {claimed!r}"])
        return Review(differences=[f"external ID, {NOT_CONFIRMED}: {claimed!r}"])

    async def _rules_and_notes(self, question: Question, markets: list[int]) -> Review:
        found, queries = Review(), self._office.queries
        all_terms, notes = await together(
            ask_each(queries.market_terms, markets), queries.notes(question.number)
        )
        are_alike = len({terms.rules_hash for terms in all_terms}) == 1 and not question.is_lines
        confirmed = []
        for terms in all_terms:
            label = "rules" if are_alike else f"rules of {question.name(terms.market)}"
            text = question.rules_of(terms.market)
            _add_rules(found, label, terms.market, text, terms.rules_hash)
            confirmed += [text] * (rules_hash(text) == terms.rules_hash)
        # Traders read these beside a market's own rules, but only those have a hash in the log.
        shared = question.text("event", question.number, "rules")
        is_shown = len(question.markets) > 1 and not question.is_lines
        if is_shown and not all(text.startswith(shared) for text in confirmed):
            subject = f"rules of event {question.number}"
            found.differences.append(f"{subject}, {NOT_CONFIRMED}: {shared!r}")
        entry = question.entries.get(("event", question.number), {})
        for note in notes:
            dated = f"note of {at_text(note.at_ns)}" + f" on market {note.market}" * bool(
                note.market
            )
            if text := kept_text(entry, note.text_hash, rules_hash):
                found.rule_texts.append(RuleText(dated, text))
            else:
                found.differences.append(f"{dated}, {NOT_CONFIRMED}: the catalogue lacks its text")
        return found

    async def _ended_votes(
        self, situation: Situation, question: Question, action: Action, command: Command
    ) -> list[str]:
        """Return a line for each other signature that a result or a dispute ends."""
        changed = {*command.prices(question), *command.withdrawn(question)}
        if command.kind == commands.DISPUTE:
            changed = {command.market} if situation.has_steps else {*question.markets}
        lines = []
        for other, keys in situation.signed.items():
            withdrawn = [number for part in other.parts for number in part.withdrawn(question)]
            about = {*situation.prices_in(other), *withdrawn}
            is_ended = situation.has_steps or command.kind == commands.DISPUTE
            if is_ended and other not in action.commands and about & changed:
                people = await people_of(self._office)
                if ended := [
                    key for key in keys if key in people.staff or not self._office.is_staff
                ]:
                    who = " and ".join(map(people.name, sorted(ended)))
                    lines.append(f"it ends the signature {Action((other,)).id} of {who}")
        return lines

    async def _window(self, markets: list[int], *, of_staff: bool) -> int:
        """Return the seconds of a new window, from the last signature to the payout."""
        reading = ask_each(self._office.queries.market_terms, markets)
        if of_staff and markets:
            least, all_terms = await together(staff_window(self._office), reading)
        else:
            least, all_terms = 0, await reading
        return max([least, *(terms.challenge_seconds for terms in all_terms)])

    async def _about_maker(self, question: Question, action: Action, command: Command) -> list[str]:
        """Return what bettors will find after a command that opens markets."""
        if command.kind not in {commands.EVENT_REOPEN, commands.OUTCOME_ADD}:
            return []
        fundings = await self._office.queries.fundings(question.number)
        terms = [(one.price, one.liquidity) for one in fundings if one.market == command.market]
        if action.funding:
            terms.append((action.funding.number("price"), action.funding.number("liquidity")))
        lines = [_starts("", price, liquidity, is_late=True) for price, liquidity in terms if price]
        if any(one.paused_by for one in fundings):
            lines.append(
                "the maker stays out, so bettors may find empty books: let it quote once the "
                "prices have settled"
            )
        return lines

    async def _pays_at_once(
        self, situation: Situation, question: Question, action: Action, command: Command
    ) -> bool:
        prices = command.prices(question)
        if command.kind in _WITHOUT_WINDOW or not prices:
            return command.kind in _WITHOUT_WINDOW
        if action.has_staff_vote or self._office.is_staff:  # Their results get a full window.
            return False
        old = situation.pending
        has_winner = question.event.exclusive and PRICE_SCALE in prices.values()
        changed = [
            number
            for number, price in prices.items()
            if situation.undisputed.get(number) != price
            if price or not has_winner or (number in old and command.kind == commands.EVENT_PROPOSE)
        ]
        soon_ns = time.time_ns() + _MARGIN_NS
        are_over = [
            (
                not terms.challenge_seconds
                or (found is not None and found.price == prices[found.market])
            )
            and (found is None or found.final_at_ns < soon_ns)
            for terms in await ask_each(self._office.queries.market_terms, changed)
            for found in [old.get(terms.market)]
        ]
        # The outcomes of an exclusive event are final together.
        return any(are_over) and (not question.event.exclusive or all(are_over))


async def staff_window(office: Office) -> int:
    """Return the seconds that a result of staff waits at least."""
    limits = (await office.queries.status()).limits
    return limits[Limit.CHALLENGE_SECONDS] or DEFAULT_WINDOW_SECONDS


async def review(office: Office, action: Action) -> Review:
    """Return what an action does, as of now."""
    return await Reviewer(office).review(action)


def evidence_with(question: Question, digest: bytes) -> Review:
    """Return the evidence that has a hash of the log, or else the difference."""
    found = Review()
    _add_evidence(found, question, digest, "")
    return found


def dispute_reasons(question: Question) -> list[str]:
    """Return the reasons that the catalogue has for an event's disputes. None can be checked."""
    entry = question.entries.get(("event", question.number), {})
    return kept_texts(entry, evidence_hash)


async def _nothing() -> Review:
    return Review()


def _without_repeats(found: Review) -> Review:
    found.effects = list(dict.fromkeys(found.effects))
    found.differences = list(dict.fromkeys(found.differences))
    found.rule_texts = list(dict.fromkeys(found.rule_texts))
    return found


def _beside(
    situation: Situation, question: Question, action: Action, command: Command
) -> Iterator[str]:
    """Yield what a command does to the results that wait, and to the markets that get none."""
    if command.kind == commands.EVENT_REOPEN:
        yield from (f"it opens {question.name(key)}" for key in reopened(situation, question))
    if command.kind == commands.EVENT_HALT and command not in action.commands:
        given = {key for part in action.commands for key in situation.prices_in(part)}
        for market in question.alive:
            if market.number not in given and market.number not in situation.pending:
                yield f"it halts {question.name(market.number)}, which gets no result yet"
    for number in command.withdrawn(question):
        if command.kind == commands.MARKETS_PROPOSE:
            yield f"it takes back the elimination of {question.name(number)}, which trades again"
        elif found := situation.pending.get(number):
            yield f"it withdraws {outcome_text(found.price)} for {question.name(number)}"
    kind = command.kind
    hindrance = "gets this vote rejected" if kind == commands.DECIDE else "holds up this result"
    for number, price in command.prices(question).items():
        if (found := situation.pending.get(number)) is None:
            continue
        is_disputed = found.stage == ResolutionStage.DISPUTED
        if number != command.market and _is_spared(kind, found.round):
            if found.price > 0 or is_disputed:
                yield (
                    f"{question.name(number)} stays as it is, and {hindrance} until "
                    "it is decided as NO"
                )
            continue
        if found.price != price:
            yield f"it replaces {outcome_text(found.price)} for {question.name(number)}"
        if is_disputed:
            yield f"it decides the dispute about {question.name(number)}"


def _is_spared(kind: int, rounds: int) -> bool:
    """Return whether a winner leaves a rival's result: a proposal replaces only undisputed ones."""
    return kind == commands.DECIDE or (kind == commands.PROPOSE and rounds > 0)


def _starts(where: str, price: int, liquidity: int, *, is_late: bool) -> str:
    start, most = price_text(price), usdc(liquidity)
    if is_late:
        return (
            f"the maker starts the late team at {start}, lowers the other teams in proportion, "
            f"and may lose {most} more"
        )
    return f"the maker starts at {start} in {where}, and may lose {most} there"


def _answer(question: Question, command: Command, prices: Mapping[int, int]) -> list[str]:
    if command.kind == commands.MARKETS_PROPOSE and question.event.exclusive:
        lines = [f"{question.name(number)} is out: its YES pays nothing" for number in prices]
        return [*lines, "the other teams trade on"]
    is_partial = len(prices) < len(question.unsettled)
    named = {
        number: price for number, price in prices.items() if price or is_partial or len(prices) == 1
    }
    if question.event.exclusive and [*named.values()] == [PRICE_SCALE]:
        return [f"the winner is {question.name(min(named))}", "all others lose"]
    lines = [f"the result is {outcome_text(named[key])} for {question.name(key)}" for key in named]
    if losers := len(prices) - len(named):
        others = f"{losers} other" if named else f"all {losers}"
        lines.append(f"the result is NO for {others} market{'s' * (losers > 1)}")
    return lines


def _change(question: Question, command: Command, market: int) -> Iterator[str]:
    """Yield what a command does that gives no result."""
    kind, where = command.kind, question.name(market) if market else "all markets of the event"
    if kind == commands.RESULTS_WITHDRAW:
        yield "nothing opens: a halted market trades again only when people open it"
    elif kind in _OF_ALL or any(command.fields.get("markets", b"")):
        yield _CHANGED
    elif kind == commands.EVENT_HALT:
        yield f"it halts {where} until people open them, also if they were to open later"
    elif kind == commands.EVENT_CLOSE:
        yield f"it closes {where} permanently; {len(question.alive)} are not closed yet"
    elif kind == commands.EVENT_CLARIFY:
        yield f"it adds a note to the rules of {where}"
        yield "that halts trading, cancels all orders, and takes the maker out"
    elif kind == commands.EVENT_TIMES:
        starts_ns, closes_ns = command.number("starts_at"), command.number("closes_at")
        yield f"the game starts at {at_text(starts_ns)}" if starts_ns > 0 else "it has no start"
        yield f"it closes at {at_text(closes_ns)}" if closes_ns > 0 else "it never closes by itself"
    elif kind == commands.OUTCOME_ADD:
        name = command.fields["name"].rstrip(b"\0").decode(errors="replace")
        yield f"it adds the outcome {name!r} as market {market}, and opens it"
    elif kind == commands.MAKER_FUND:
        terms = command.number("price"), command.number("liquidity")
        yield _starts(where, *terms, is_late=bool(market) and not question.markets[market].name)
    elif kind == commands.MAKER_PAUSE:
        yield f"the maker {'leaves' if command.number('paused') else 'quotes again in'} {where}"
    elif market and (kind, question.markets[market].state) == _EARLY_OPENING:
        yield f"it opens {where} NOW, also if it was to open later"
    elif market:
        yield f"{_VERBS.get(kind, 'market:')} {where}"


def _add_evidence(found: Review, question: Question, digest: bytes, own: str) -> None:
    if not any(digest):
        found.effects.append("evidence: none")
        return
    texts = [
        own,
        kept_text(question.entries.get(("event", question.number), {}), digest, evidence_hash),
    ]
    for number in question.markets:
        # It has none, or a thief has written it.
        with suppress(msgspec.MsgspecError, KeyError, RecursionError):
            written = question.text("market", number, "evidence")
            texts.append(msgspec.json.decode(written, type=dict[str, _Evidence])[digest.hex()].text)
    if true := [text for text in texts if evidence_hash(text) == digest]:
        found.evidence = true[0]
    elif false := next(filter(None, texts), ""):
        found.differences.append(
            f"evidence, {NOT_CONFIRMED}: the catalogue has a text with another hash, {false!r}"
        )
    else:
        found.differences.append(
            "evidence: only its hash is known here. Ask for the text, and run the same command as "
            "the other person"
        )


def _add_rules(found: Review, label: str, market: int, text: str, digest: bytes) -> None:
    if rules_hash(text) == digest:
        found.rule_texts += [RuleText(label, text)] * bool(text)
    elif text:
        found.differences.append(f"rules of market {market}, {NOT_CONFIRMED}: {text!r}")
    else:
        found.differences.append("rules: only their hash is known here")

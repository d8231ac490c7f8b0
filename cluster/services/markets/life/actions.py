"""An action is all that one person signs at once: commands, and the texts behind their hashes."""

import re
import unicodedata
from collections.abc import Callable
from dataclasses import dataclass
from typing import Final, NamedTuple

from blake3 import blake3

from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.cluster.runtime.parsing.joiners import without_joiners
from quorumbook.cluster.runtime.venue.votes import ID_MASK, fields_of, id_text, number_in
from quorumbook.cluster.services.markets.life.office import Office, RefusedError
from quorumbook.cluster.services.markets.life.questions import Question
from quorumbook.node.domain import commands
from quorumbook.node.domain.event_results import event_prices, listed_markets, winner_places
from quorumbook.node.domain.event_steps import parts_of
from quorumbook.node.domain.terms import PauseScope, Scope
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.protocol.command_frames import CommandFrames

TEXT_MAX: Final = 20_000
_WITH_PRICE: Final = frozenset({commands.PROPOSE, commands.DECIDE, commands.MARKET_RESOLVE})


class Command(NamedTuple):
    """A command as a vote stores it. Two people agree by sending the same bytes."""

    kind: int
    body: bytes

    @classmethod
    def of(cls, write: Callable[[CommandFrames], None]) -> Command:
        """Return the command that `write` puts into a frame."""
        frames = CommandFrames(1)
        write(frames)
        frame = frames.take()
        return cls(number_in(frame[commands.FRAME_TYPE :][:2]), frame[commands.COMMAND_BODY :])

    @classmethod
    def voted(cls, vote: VoteRecord) -> Command:
        """Return the command of a vote."""
        return cls(vote.command, vote.body[: vote.length])

    @property
    def parts(self) -> list[Command]:
        """The commands of an EVENT_STEP, or else only itself."""
        return [Command(kind, body) for kind, body in parts_of(self.kind, self.body)]

    @property
    def fields(self) -> dict[str, bytes]:
        """The bytes of each field, by name."""
        return fields_of(self.kind, self.body)

    def number(self, field: str) -> int:
        """Return the value of a field; 0 if the command has no such field."""
        return number_in(self.fields.get(field, b""))

    @property
    def market(self) -> int:
        """The one market that it names, or 0."""
        if "scope" not in self.fields:
            return self.number("market")
        scope = PauseScope.MARKET if self.kind == commands.PAUSE else Scope.MARKET
        return self.number("subject") * (self.number("scope") == scope)

    @property
    def is_about_market(self) -> bool:
        """Whether it names a market, and no event."""
        return not self._pauses_event and "event" not in self.fields and self.market > 0

    @property
    def _pauses_event(self) -> bool:
        return self.kind == commands.PAUSE and self.number("scope") == PauseScope.EVENT

    def is_about(self, question: Question) -> bool:
        """Return whether it names an event, or one of its markets."""
        if self.is_about_market:
            return self.market in question.markets
        return self.number("subject" if self._pauses_event else "event") == question.number

    async def event(self, office: Office) -> int:
        """Return the event that it is about, or 0."""
        if not self.is_about_market:
            return self.number("subject" if self._pauses_event else "event")
        market = await office.queries.market(self.market)
        return market.event if market else 0

    def prices(self, question: Question) -> dict[int, int]:
        """Return the result that it gives each market; none if it does not fit the event."""
        numbers = [market.number for market in question.unsettled]
        if self.kind in _WITH_PRICE and self.market in question.markets:
            price = self.number("price")
            wins_event = question.event.exclusive and price == PRICE_SCALE
            return dict.fromkeys(numbers if wins_event else (), 0) | {self.market: price}
        if self.kind == commands.EVENT_RESOLVE and self.number("winner") in numbers:
            return dict.fromkeys(numbers, 0) | {self.number("winner"): PRICE_SCALE}
        if self.kind == commands.MARKETS_PROPOSE:
            listed = listed_markets(self.fields["markets"])
            return dict.fromkeys(listed, self.number("price")) if {*listed} <= {*numbers} else {}
        if self.kind != commands.EVENT_PROPOSE:
            return {}
        seen = (self.number("unsettled"), self.number("last_market"))
        places = set(winner_places(self.fields["winners"]))
        if seen != (len(numbers), max(numbers, default=0)) or max(places, default=0) >= seen[0]:
            return {}
        event, are_named = question.event, [bool(market.name) for market in question.unsettled]
        voids, bits = self.number("voids") == 1, self.fields["winners"]
        prices = event_prices(bool(event.exclusive), event.price_sum, are_named, voids, bits)
        return dict(zip(numbers, prices, strict=True))

    def withdrawn(self, question: Question) -> list[int]:
        """Return the markets whose result it takes back, if they have one."""
        if self.kind != commands.RESULTS_WITHDRAW:
            listed = listed_markets(self.fields.get("withdrawn", b""))
        elif not (listed := listed_markets(self.fields["markets"])):
            return [market.number for market in question.unsettled]
        return [number for number in listed if number in question.markets]


@dataclass(frozen=True, slots=True)
class Action:
    """What a plan returns. It has no commands if everything is as wanted already."""

    commands: tuple[Command, ...]
    precautions: tuple[Command, ...] = ()
    """The halts and disputes that take effect at once, if the commands will have to wait."""
    evidence: str = ""
    """Of a result or a dispute. The first person has the text, and the second reads it back."""
    note: str = ""
    has_staff_vote: bool = False
    is_guarded: bool = False
    """Whether the engine takes the precautions with the vote. Under rules 9, the signer must."""
    is_waiting: bool = False
    """Whether somebody else has signed it, and this person would confirm it."""
    funding: Command | None = None
    """The maker's terms for a late team, which only the last person sends."""

    @property
    def parts(self) -> list[Command]:
        """Its commands, with those of an EVENT_STEP in its place."""
        return [part for command in self.commands for part in command.parts]

    @property
    def id(self) -> str:
        """What people type to confirm it. It covers every byte of every command."""
        content = b"".join(bytes([kind]) + body for kind, body in sorted(self.commands))
        return id_text(int.from_bytes(blake3(content).digest(8)) & ID_MASK)


def about_market(kind: int, market: int) -> Command:
    """Return the command that opens, halts or closes a market."""
    return Command.of(lambda frames: frames.lifecycle(kind, market, 0))


def plain_text(text: str, what: str) -> str:
    """Return a text that people will read, without the space around it. Raises RefusedError.

    Pasted text has tabs and the many kinds of spaces, which become ordinary ones.
    """
    text = re.sub(r"[^\S\n]", " ", "\n".join(text.splitlines())).strip()
    if not text:
        raise RefusedError(f"{what} is missing")
    if len(text) > TEXT_MAX:
        raise RefusedError(f"{what} has {len(text):,} characters, and may have {TEXT_MAX:,}")
    for character in without_joiners(text).replace("\n", " "):
        if not character.isprintable():
            name = f"U+{ord(character):04X} {unicodedata.name(character, '')}".strip()
            raise RefusedError(f"{what} has the invisible character {name}: remove it")
    return text

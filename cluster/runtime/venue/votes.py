"""The commands that wait for more operators, in words that an operator can check."""

from collections import defaultdict
from collections.abc import Awaitable, Callable, Mapping
from enum import IntEnum
from typing import Final, NamedTuple

from quorumbook.client import Client, RejectedError
from quorumbook.client.formats.voted_commands import FIELDS
from quorumbook.client.record_types.key_records import KeyRecord, VoteRecord
from quorumbook.cluster.runtime.output.console import price, shares, usdc
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_types import CommandType
from quorumbook.node.domain.event_results import listed_markets, winner_places
from quorumbook.node.domain.event_steps import parts_of
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.vote_ids import id_of

ID_MASK: Final = (1 << 63) - 1
_PRICES: Final = frozenset({"price", "tick", "edge", "edge_tick", "reference", "band", "move"})
_MONEY: Final = frozenset({"minimum", "fee", "collateral", "maker_budget", "liquidity"})
_WITHOUT_PRICE: Final = frozenset({"MARKET_OPEN", "MARKET_CLOSE", "MARKET_VOID"})


class WaitingCommand(NamedTuple):
    """A command that has votes, but not enough."""

    id: str
    text: str
    votes: list[VoteRecord]
    missing: int


def id_text(number: int) -> str:
    """Return a command's id, which is the result of VOTES_MISSING, as operators type it."""
    return f"{number:016x}"


async def with_texts[T](command: Awaitable[T], keep_texts: Callable[[], Awaitable[None]]) -> T:
    """Await a command, and keep its texts also if it is only a vote so far.

    The operator who joins it has only the hashes, and its sender may have left by then.
    """
    try:
        reply = await command
    except RejectedError as error:
        if error.code is Code.VOTES_MISSING:
            await keep_texts()
        raise
    await keep_texts()
    return reply


def fields_of(kind: int, body: bytes) -> dict[str, bytes]:
    """Return the bytes of each field of a command, by name."""
    return {
        name: body[offset - commands.COMMAND_BODY :][:size]
        for its_kind, name, offset, size, _ in FIELDS
        if its_kind == kind
    }


def number_in(field: bytes) -> int:
    """Return the value of a field that holds a number."""
    return int.from_bytes(field, "little", signed=True)


async def waiting_commands(client: Client) -> list[WaitingCommand]:
    """Return the commands that wait, the oldest first."""
    quorum = (await client.queries.protection()).operators
    keys = {key.public_key: key for key in await client.queries.keys()}
    staff = {key.number for key in keys.values() if key.role == terms.STAFF}
    grouped: dict[tuple[int, bytes], list[VoteRecord]] = defaultdict(list)
    for vote in sorted(await client.queries.votes(), key=lambda vote: vote.expiry_ns):
        grouped[vote.command, vote.body[: vote.length]].append(vote)
    found = []
    for (kind, body), votes in grouped.items():
        needed = max(quorum, int.from_bytes(body[:4], "little") if kind == commands.PROTECT else 0)
        number = id_of(kind, body)
        # A member of staff needs one other person, and counts for no quorum.
        missing = 1 if any(vote.key in staff for vote in votes) else max(1, needed - len(votes))
        found.append(WaitingCommand(id_text(number), describe(kind, body, keys), votes, missing))
    return found


def describe(kind: int, body: bytes, keys: Mapping[bytes, KeyRecord]) -> str:
    """Return a command with all fields that have an effect. `keys` are those with a role."""
    fields = [field[1:] for field in FIELDS if field[0] == kind]
    if kind == commands.SIGNATURES_REQUIRE:
        return "SIGNATURES_REQUIRE: every command must be signed from now on, permanently"
    if kind == commands.EVENT_STEP:
        return "; and ".join(describe(*part, keys) for part in parts_of(kind, body))
    if not fields:
        return f"command {kind}, which this version does not know: {body.hex()}"
    name = CommandType(kind).name
    words = []
    for field, offset, size, form in fields:
        if not _is_ignored(name, field):
            raw = body[offset - commands.COMMAND_BODY :][:size]
            words.append(f"{field} {_value(name, field, form, raw, keys)}")
    return f"{name} {', '.join(words)}"


def _is_ignored(command: str, field: str) -> bool:
    """Return whether the engine ignores a field of a command that has a quorum."""
    if field == "account":
        return command in {"KEY_GRANT", "KEY_REVOKE", "STOP", "STOP_LIFT"}
    if field == "role":
        return command == "KEY_REVOKE"
    return field == "price" and command in _WITHOUT_PRICE


def _value(command: str, field: str, form: str, raw: bytes, keys: Mapping[bytes, KeyRecord]) -> str:
    if form == "text":
        return repr(raw.rstrip(b"\0").decode(errors="replace"))
    if field == "winners":
        return f"at places {[place + 1 for place in winner_places(raw)]}" if any(raw) else "none"
    if field in {"markets", "withdrawn"}:
        return str(listed_markets(raw) or "none")
    if form == "bytes":
        key = keys.get(raw)
        role = "" if key is None else f" (key {key.number}, {_name(terms.Role, key.role)})"
        return (raw.hex() if any(raw) else "none") + role
    number = number_in(raw)
    if form == "time":
        return at_text(number) if number > 0 else str(number)
    if form != "number" or field == "limit":
        return _name(Limit if field == "limit" else getattr(terms, form, IntEnum), number)
    if field in _PRICES and not command.startswith("STOP"):
        return price(number)
    if field.endswith("_lots"):
        return f"{shares(number)} shares"
    is_money = field.endswith("_value") or field in _MONEY
    return f"{usdc(number)} USDC" if is_money else str(number)


def _name(names: type[IntEnum], number: int) -> str:
    return next((one.name.lower() for one in names if one == number), str(number))

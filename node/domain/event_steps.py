"""How an EVENT_STEP holds several commands, for the engine and for those who vote on them."""

from typing import Final

from quorumbook.node.domain import commands

PARTS_SIZE: Final = 256
MOST_PARTS: Final = 4
"""A match's winner, the lines that have won, those that have lost, and a halt of the others."""
_BODY_SIZES: Final[dict[int, int]] = {
    commands.EVENT_PROPOSE: commands.EVENT_PROPOSE_SIZE - commands.COMMAND_BODY,
    commands.MARKETS_PROPOSE: commands.MARKETS_PROPOSE_SIZE - commands.COMMAND_BODY,
    commands.RESULTS_WITHDRAW: commands.RESULTS_WITHDRAW_SIZE - commands.COMMAND_BODY,
    commands.EVENT_CLOSE: commands.EVENT_CLOSE_SIZE - commands.COMMAND_BODY,
    commands.EVENT_CLARIFY: commands.EVENT_CLARIFY_SIZE - commands.COMMAND_BODY,
    commands.EVENT_REOPEN: commands.EVENT_REOPEN_SIZE - commands.COMMAND_BODY,
    commands.EVENT_TIMES: commands.EVENT_TIMES_SIZE - commands.COMMAND_BODY,
    commands.EVENT_HALT: commands.EVENT_HALT_SIZE - commands.COMMAND_BODY,
}
"""The commands that can be parts. Each begins with the number of its event."""


def can_be_part(kind: int) -> bool:
    """Return whether an EVENT_STEP may hold a command of this type."""
    return kind in _BODY_SIZES


def packed(parts: list[tuple[int, bytes]]) -> bytes:
    """Return the body of an EVENT_STEP with these types and bodies, even if it is too long."""
    field = b""
    for kind, body in parts:
        short = body.rstrip(b"\0")
        field += bytes([kind, len(short)]) + short
    return field + bytes(max(0, PARTS_SIZE - len(field)))


def parts_of(kind: int, body: bytes) -> list[tuple[int, bytes]]:
    """Return the types and bodies of an EVENT_STEP's parts, or any other command as its only part.

    A malformed step has none. So has one that `packed` would write otherwise, because people agree
    on a step by sending the same bytes.
    """
    if kind != commands.EVENT_STEP:
        return [(kind, body)]
    parts: list[tuple[int, bytes]] = []
    at = 0
    while at + 2 <= len(body) and body[at] != 0 and len(parts) < MOST_PARTS:
        size, length = _BODY_SIZES.get(body[at], -1), body[at + 1]
        if length > size:
            return []
        short = body[at + 2 : at + 2 + length]
        parts.append((body[at], short + bytes(size - len(short))))
        at += 2 + length
    return parts if len(parts) > 1 and packed(parts) == body else []

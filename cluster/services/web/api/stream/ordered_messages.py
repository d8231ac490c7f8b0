"""The messages of an ordered connection, `/v1/stream?ordered=true`."""

from typing import Annotated, Any, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.stream.order_messages import (
    AnyCommand,
    Command,
    RequestId,
    Unreadable,
    read_command,
)
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.views.order_views import BATCH_MAX

_Number = Annotated[int, Meta(ge=0, le=(1 << 63) - 1)]


class Begin(msgspec.Struct, tag_field="op", tag="begin", forbid_unknown_fields=True):
    """Asks whether this connection may trade. The answer has the server's `time`."""

    id: RequestId


class Envelope(msgspec.Struct, tag_field="op", tag="commands", forbid_unknown_fields=True):
    """Commands, and with an API key the signature of their bytes."""

    content: msgspec.Raw
    signature: str = ""


class Commands[Item](msgspec.Struct, forbid_unknown_fields=True):
    """Commands that run in this order."""

    round: _Number
    """Once one is refused, so are all later ones with this number, except for cancels."""
    not_after: _Number
    """After this time of the server, in milliseconds since 1970, they are sent to no node."""
    commands: Annotated[list[Item], Meta(min_length=1, max_length=BATCH_MAX)]
    look_up: bool = False
    """Whether they only ask for the answers to earlier attempts."""


read_message: Final = JsonDecoder[Begin | Envelope](Begin | Envelope).decode  # type: ignore[arg-type] # a union
_decode: Final = JsonDecoder[Commands[Any]](Commands[AnyCommand]).decode
_decode_raw: Final = JsonDecoder(Commands[msgspec.Raw]).decode


def read_commands(content: bytes) -> Commands[Command | Unreadable]:
    """Return commands, of which some may have a wrong field. Raises msgspec.DecodeError."""
    try:
        return _decode(content)
    except msgspec.ValidationError:
        found = _decode_raw(content)
    commands = [one for raw in found.commands if (one := read_command(bytes(raw))) is not None]
    if len(commands) < len(found.commands):
        raise msgspec.DecodeError("each command needs an `op` and an `id`")
    return Commands(found.round, found.not_after, commands, found.look_up)

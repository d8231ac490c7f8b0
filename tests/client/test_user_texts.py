"""The client's error messages, and users' text in its errors and events."""

import pickle
import struct

import pytest

from quorumbook.client import errors
from quorumbook.client.errors import ClientError
from quorumbook.client.event_types.events import parse_event
from quorumbook.client.event_types.public_events import MarketCreated, OutcomeNamed
from quorumbook.client.event_types.venue_events import EventCreated
from quorumbook.client.gap import StreamGap
from quorumbook.client.keys import load_key
from quorumbook.client.record_types.records import parse_events
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.codes import Code
from quorumbook.node.protocol.refusals import Refusal

HEADER = struct.Struct("<ihhqiiqq")
ERRORS = [
    errors.ArgumentError("price", -1, "a price"),
    errors.KeyFileError("no file"),
    errors.LoginRefusedError(Refusal.SESSION_NOT_OPENED, Code.RATE_EXCEEDED),
    errors.NotRegisteredError(Code.NONCE_USED),
    errors.RejectedError(Code.RATE_EXCEEDED, 3, 4, 5_000_000),
    errors.CommandRefusedError(3, Refusal.STEP_INVALID),
    errors.SessionLostError(3, "evicted"),
    errors.SessionOverError("closed"),
    errors.QueryRefusedError(Refusal.NOT_FOUND, 1),
    errors.StreamGapError(StreamGap(1, 2, 3, 4)),
    errors.SubscriptionRefusedError(Refusal.TOO_OLD, 7),
    errors.WrongContextError("elsewhere"),
]


def event(kind: int, body: bytes) -> bytes:
    """Return an event's frame."""
    return HEADER.pack(HEADER.size + len(body), kind, 0, 9, 1, 0, 2, 77) + body


@pytest.mark.parametrize("error", ERRORS, ids=lambda error: type(error).__name__)
def test_every_client_error_survives_pickling(error: ClientError) -> None:
    """A process pool hangs if an error from a worker cannot be unpickled."""
    again = pickle.loads(pickle.dumps(error))  # noqa: S301 - our own
    assert type(again) is type(error)
    assert (str(again), again.args, vars(again)) == (str(error), error.args, vars(error))


def test_error_messages_escape_control_characters() -> None:
    with pytest.raises(errors.KeyFileError) as caught:
        load_key("Schlüssel\x1b[2J\u202e\n.key")
    assert str(caught.value) == r"there is no key file Schlüssel\x1b[2J\u202e\n.key"


def test_names_in_events_are_decoded_as_text_and_escaped_in_repr() -> None:
    name = "Café [/] \x1b[2J".encode()
    for kind, fields, made in (
        (layout.EVENT_CREATED, "<ii64s", EventCreated),
        (layout.MARKET_CREATED, "<iiii64s", MarketCreated),
        (layout.OUTCOME_NAMED, "<64s", OutcomeNamed),
    ):
        numbers = [1] * (fields.count("i"))
        parsed = parse_event(event(kind, struct.pack(fields, *numbers, name)))
        assert isinstance(parsed, made)
        assert (parsed.text, parsed.name) == ("Café [/] \x1b[2J", name.ljust(64, b"\0"))
        assert repr(parsed).endswith(r"name='Café [/] \x1b[2J')")
    record = struct.pack("<iiiiiiq64s", 1, 0, 0, 0, 0, 0, 0, ("x" * 63 + "é").encode()[:64])
    (found,) = parse_events(record)
    assert found.name == "x" * 63 + "\ufffd"


def test_refusal_messages_explain_the_reason() -> None:
    unknown = errors.LoginRefusedError(Refusal.KEY_UNKNOWN, 0)
    assert str(unknown) == (
        "login refused: KEY_UNKNOWN: the exchange does not know this key; "
        "an operator or the owner's wallet can add it"
    )
    full = errors.LoginRefusedError(Refusal.SESSION_NOT_OPENED, Code.TOO_MANY_SESSIONS)
    assert "SESSION_NOT_OPENED (TOO_MANY_SESSIONS): the venue has reached its limit" in str(full)
    assert "FRAME_TYPE_UNKNOWN (detail 7)" in str(
        errors.QueryRefusedError(Refusal.FRAME_TYPE_UNKNOWN, 7)
    )

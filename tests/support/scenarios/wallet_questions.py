"""Scenario statements for key registrations. Only the gateway checks their signatures."""

import struct
from typing import TYPE_CHECKING

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import EventType
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.scenarios.amounts import TIME_DIGITS, parse
from tests.support.scenarios.vault_questions import owner_of

if TYPE_CHECKING:
    from tests.support.scenarios.transcript import Transcript

RIGHTS = {"do nothing": 0, "read": 1, "trade": 2, "withdraw": 3, "do anything": 4}
ANSWERS = (EventType.KEY_REGISTERED, EventType.REGISTRATION_REFUSED)


def let_key(
    transcript: Transcript,
    owner: str,
    key: str,
    right: str,
    account: str | None,
    until: str | None,
    number: str,
    elsewhere: str | None,
) -> str:
    """Grant or revoke an owner's key. The preview must agree with the reply."""
    vault = transcript.driver.venue.state.vault
    chain_id, address = (0, bytes(20)) if vault is None else (vault.chain_id, vault.address)
    command = a.KeyRegister(
        owner_of(transcript, owner),
        transcript.names.key(key),
        int(number),
        RIGHTS[right],
        parse(until, TIME_DIGITS) if until else 1 << 62,
        transcript.names.account(account) if account else 0,
        chain_id + (elsewhere == "chain"),
        b"elsewhere".ljust(20) if elsewhere == "vault" else address,
        b"another cluster." if elsewhere == "cluster" else bytes(16),
    )
    foreseen = transcript.driver.venue.preview_registration(command.frame(0))
    applied = transcript.driver.apply_records([c.record(0, command.frame(0))])
    (answer,) = [event for event in applied.events if event.kind in ANSWERS]
    found, code = struct.unpack_from("<ii", answer.body)
    assert answer.body[8:] == command.body()[:80]
    assert applied.replies[0].code == code
    assert code in (foreseen, Code.RATE_EXCEEDED)  # The preview has no rate limit.
    assert (answer.kind == EventType.KEY_REGISTERED) == (code == Code.OK) == (found != 0)
    assert transcript.driver.venue.is_registered(command.frame(0)) or code != Code.OK
    return "ok" if code == Code.OK else f"refused {Code(code).name}"

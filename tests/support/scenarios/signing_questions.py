"""Scenario statements for signed writes. Only speakers named `signing_...` have real keys."""

from typing import TYPE_CHECKING

from quorumbook.node.domain.codes import Code
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.scenarios.statements import meaning
from tests.support.signed_writes import secret_of, signed_write

if TYPE_CHECKING:
    from tests.support.scenarios.transcript import Transcript

SIGNED = r"signed(?: by (\w+))?(?: (-?\d+) seconds ago)?(?: in shard (\d+))?: (\w+) (.*)"


def send_signed(
    transcript: Transcript,
    signer: str | None,
    age: str | None,
    shard: str | None,
    speaker: str,
    sentence: str,
) -> str:
    """Send one command as a signed write, with the sequence that the venue expects."""
    driver = transcript.driver
    parsed = meaning(transcript.names, speaker, sentence)
    session = driver.venue.session(transcript.session_of(speaker))
    assert session is not None
    sequence, stamp_ns = session.next_sequence, driver.venue.stamp_ns + 1
    write = signed_write(
        secret_of(signer or speaker),
        driver.genesis.cluster_id,
        session.number,
        [parsed.command.frame(sequence)],
        stamp_ns - int(age or 0) * SECOND_NS,
    )
    applied = driver.apply_group(c.group(write.records, stamp_ns, shard=int(shard or 0)))
    header, reply = applied.replies
    assert session.next_sequence == sequence + (header.code == Code.OK)
    return transcript.describe(speaker, parsed, reply, applied)

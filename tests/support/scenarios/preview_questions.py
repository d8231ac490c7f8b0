"""Scenario questions that preview an order."""

from dataclasses import fields
from typing import TYPE_CHECKING

from quorumbook.node.domain.codes import Code
from tests.support.commands import basic as c
from tests.support.commands.approvals import InSlot
from tests.support.scenarios.amounts import shares, usdc
from tests.support.scenarios.statements import meaning

if TYPE_CHECKING:
    from tests.support.scenarios.transcript import Transcript


def preview_of(transcript: Transcript, speaker: str, words: str) -> str:
    """Describe what an order would fill, cost and leave resting."""
    command = meaning(transcript.names, speaker, words).command
    slot, command = (command.slot, command.command) if isinstance(command, InSlot) else (0, command)
    assert isinstance(command, c.Place)
    terms = {field.name: getattr(command, field.name) for field in fields(command)}
    frame = InSlot(slot, c.PlaceWithTerms(**terms)).frame(0)
    key = transcript.key_number(transcript.names.key(speaker))
    seen = transcript.driver.venue.preview(frame, 0, key)
    if seen.code != Code.OK:
        return f"would be rejected {Code(seen.code).name}"
    parts = [f"would fill {shares(seen.filled)} for {usdc(seen.value)}"]
    parts += [f"pay {usdc(seen.fee)}"] if seen.fee else []
    parts += [f"rest with {shares(seen.rested)}"] if seen.rested else []
    return f"{', '.join(parts)}; {usdc(seen.cash_free)} USDC free"

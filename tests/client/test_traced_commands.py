"""Trace contexts are inserted before the commands that they belong to."""

import sys
from types import ModuleType

import pytest

from quorumbook.client.tracing import current_frame
from quorumbook.client.transport.traced_commands import TracedCommands
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_trace_context

CONTEXT = encode_trace_context(bytes(range(16)), bytes(range(8)))


def test_trace_context_is_inserted_directly_before_its_command() -> None:
    commands = []
    for sequence in range(1, 9):
        frames = CommandFrames(sequence)
        frames.cancel(1, 1, 1, 0) if sequence % 2 else frames.cancel_all(1, 0, 0, 0)
        commands.append(frames.take())
    traced = TracedCommands()
    for sequence in (2, 5, 6, 8):
        traced.add(sequence, CONTEXT)

    sent = traced.insert_into(b"".join(commands[3:7]), 4, 8)

    assert sent == commands[3] + CONTEXT + commands[4] + CONTEXT + commands[5] + commands[6]


def test_partially_imported_opentelemetry_gives_no_trace_context(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Another thread may be importing OpenTelemetry while this one sends a command."""
    monkeypatch.setitem(sys.modules, "opentelemetry.trace", ModuleType("opentelemetry.trace"))
    assert current_frame() == b""

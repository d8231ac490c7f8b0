# Generated from node/schema/messages/reply.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The layout of a reply. A command that is sent again gets the same reply."""

from typing import Final

REPLY: Final = 128
"""The result of a command."""
REPLY_SESSION: Final = 8  # i32
REPLY_CODE: Final = 12  # i32
REPLY_SEQUENCE: Final = 16  # i64
REPLY_LOG_INDEX: Final = 24  # i64
REPLY_RESULT: Final = 32  # i64
REPLY_FILLED: Final = 40  # i64
REPLY_SIZE: Final = 48

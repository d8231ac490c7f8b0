"""The layout of a log entry: commands under one timestamp.

`length i32` (header and records), `rules_version i16`, `shard i16`, `stamp_ns i64`, `count i32`,
`trailer_length i32`; then the records; then a trailer that no digest covers. Nodes write none.
"""

from typing import Final

ENTRY_LENGTH: Final = 0
ENTRY_RULES_VERSION: Final = 4
ENTRY_SHARD: Final = 6
ENTRY_STAMP: Final = 8
ENTRY_COUNT: Final = 16
ENTRY_TRAILER_LENGTH: Final = 20
ENTRY_HEADER_SIZE: Final = 24

RULES_VERSION: Final = 1
"""The first rules, those of version 0.1.0. A genesis without a version begins with them."""
NEWEST_RULES: Final = 10
"""The newest rules that this program knows. It knows all before them, too."""
ONLY_DELAYS: Final = 1
"""Since rules 7, a RESUME with these flags restarts taker delays, and does not pause the venue."""
MAX_ENTRY_SIZE: Final = 8 << 20

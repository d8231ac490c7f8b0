"""Takes the changelog's steps in the stored programs of 0.9.0, as their users must."""

import re
from pathlib import Path
from typing import Final

_NEW_NAMES: Final = {
    "accounts.stop": "accounts.activate_kill_switch",
    "accounts.lift_stop": "accounts.lift_kill_switch",
    "accounts.on_disconnect": "accounts.cancel_on_disconnect",
    "admin.call_auction": "admin.schedule_auction",
    "admin.set_guards": "admin.set_circuit_breaker",
    "queries.clearing": "queries.auction_price",
    "queries.stops": "queries.kill_switches",
}
"""Those that the programs of 0.9.0 call. Its client package knows both names."""


def take_changelog_steps(programs: Path) -> None:
    """Replace the deleted methods and commands in a folder of programs."""
    call = re.compile(rf"\b({'|'.join(map(re.escape, _NEW_NAMES))})(?=\()")
    for file in programs.glob("*.py"):
        file.write_text(call.sub(lambda found: _NEW_NAMES[found[1]], file.read_text()))
    for file in programs.glob("*.sh"):
        file.write_text(file.read_text().replace(" market resolve ", " resolution propose "))

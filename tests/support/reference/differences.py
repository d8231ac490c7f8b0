"""The one list of all that may differ between the launch guide's exchange and the reference one.

tests/cluster/operations/launch/test_reference.py fails on any other difference.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

ON_ONE_MACHINE: Final = {
    "release": "The programs run from a checkout.",
    "backups": "The bucket is a folder.",
    "base_port": "Several exchanges may run at once.",
    "operators": "Each exchange has new keys.",
    "hosts": "Each server is a folder with a loopback address.",
    "vault.chain_id": "The chain is anvil, whose blocks are final after two seconds.",
    "vault.usdc": "Anybody may mint this token.",
    "vault.guardian": "It is a development account.",
    "vault.fee_owner": "It is a development account.",
}
"""The keys of the public file that always differ, each with the reason."""
LOCAL_SETTINGS: Final = {
    "urls": "There is no proxy, so pages are opened at http://localhost.",
    "prometheus": "Prometheus does not run.",
    "signer": "Its socket is not in /run.",
}
"""The settings of programs that always differ from what `join` has written."""
NOT_RUN: Final = ("caddy", "prometheus", "backup-trial")
"""Neither do Alertmanager and systemd's timers. tests/docs/test_launch.py runs them all."""
WAITS: Final = ("batch_seconds", "challenge_seconds", "resume_seconds", "withdrawal_delay")


@dataclass(frozen=True, kw_only=True)
class Differences:
    """All that a test or a benchmark may choose."""

    markets: Path | None = None
    """A markets file. It is imported, with the scheduler, resolvers and funded maker it needs."""
    waits: Mapping[str, int] = field(default_factory=dict)
    """Shorter times, in seconds, for some of `WAITS`."""
    limits: Mapping[str, int] = field(default_factory=dict)
    """Higher limits of the engine, as under [limits]."""
    rates: Mapping[str, float] = field(default_factory=dict)
    """Higher limits of the web processes, as under [rates]."""
    parlays: Mapping[str, object] = field(default_factory=dict)
    """The table [parlays]. The maker then runs beside a resolver, and its house is funded."""
    webhooks: Mapping[str, object] = field(default_factory=dict)
    """The table [webhooks]."""
    web: Mapping[str, object] = field(default_factory=dict)
    """More keys of the table [web], such as backends."""
    maker: bool = False
    """Whether [hosts] names a maker, as the guide says for staff. It has no cash yet."""
    passkeys: bool = False
    named_outcomes: bool = True
    """False for a benchmark that also runs the programs of release 0.7, which lack the setting."""
    database: tuple[str, str] = ("", "")
    """The address of an existing database, and its owner's password."""
    web_processes: int = 1
    """One or two."""
    slow_elections: bool = True
    """Nodes wait three to six seconds for their leader, because all programs share a few cores."""

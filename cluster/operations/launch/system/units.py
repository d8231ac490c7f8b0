"""Whether each unit of a joined server runs, answers, and would start after a reboot."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Final, NamedTuple

from quorumbook.cluster.operations.launch.machine import ALERTMANAGER, Machine
from quorumbook.cluster.operations.launch.system import proxy
from quorumbook.cluster.operations.launch.system.settings import (
    CADDY,
    CADDYFILE,
    GENERATED_CADDYFILE,
    PROMETHEUS,
    has_postgresql,
)
from quorumbook.cluster.operations.machines.server_settings import ALERTMANAGER_PORT
from quorumbook.cluster.operations.machines.units import REPORTER, unit_name
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.public_file.placement import DATABASE_PORT, PROMETHEUS_PORT
from quorumbook.cluster.operations.releases.services import (
    NOT_READY,
    Services,
    systemctl,
    why_unready,
)
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, open_deployment
from quorumbook.config import Endpoint

POSTGRESQL: Final = "postgresql"
HAS_SERVED: Final = "site-has-answered"
"""A file that says that the proxy has once made a TLS connection at this machine's address."""
_OPTIONAL: Final = ("quorumbook-address", "chrony")
"""The first is that of `join --public-address`. The nodes' alerts watch the clocks."""
_PROPERTIES: Final = "ActiveState,SubState,UnitFileState,MainPID,Result"
_ANSWER_SECONDS: Final = 10
_Check = Callable[[], str]


class UnitState(NamedTuple):
    """One unit."""

    name: str
    process: int | None
    trouble: str
    """Such as "is stopped"; "" if it works."""
    is_down: bool
    """A program that answers, but is not ready, is not down: it may wait for another machine."""
    is_enabled: bool


def server_states(machine: Machine, file: ExchangeFile) -> list[UnitState]:
    """Return those of Debian's servers that the exchange has here. Raises DeploymentError."""
    hosts, checks = file.hosts, dict[str, _Check]()
    if machine.host == hosts.proxy:
        checks[CADDY] = partial(_why_no_site, machine, file)
    if machine.host == hosts.prometheus:
        ends = {PROMETHEUS: Endpoint(machine.host, PROMETHEUS_PORT)}
        if file.receivers or _is_enabled(ALERTMANAGER):
            ends[ALERTMANAGER] = Endpoint(LOCAL_HOST, ALERTMANAGER_PORT)
        checks |= {name: partial(why_unready, end, "/-/ready") for name, end in ends.items()}
    states = [_state(name, check) for name, check in checks.items()]
    if has_postgresql(machine, file):
        states.append(_postgresql(machine))
    return [one._replace(is_down=bool(one.trouble)) for one in states]


def program_states(machine: Machine) -> list[UnitState]:
    """Return those of the exchange's own programs. Raises the same."""
    services = Services(machine.root, open_deployment(machine.data))
    return [_state(unit, partial(services.health, unit)) for unit in machine.units]


def unit_states(machine: Machine, file: ExchangeFile, upkeep: Sequence[str]) -> list[UnitState]:
    """Return the programs, the units in `upkeep`, and Debian's servers. Raises the same."""
    services = Services(machine.root, open_deployment(machine.data))
    checks: dict[str, _Check] = {
        one: partial(_why_last_run_failed if one.endswith(".timer") else services.health, one)
        for one in upkeep
    }
    reporter = Endpoint(machine.host, REPORTER.port_of(file.base_port))
    checks[unit_name(REPORTER)] = partial(why_unready, reporter)
    checks |= {name: str for name in _OPTIONAL if _is_enabled(name)}
    others = [_state(name, check) for name, check in checks.items()]
    return [*program_states(machine), *others, *server_states(machine, file)]


def _state(unit: str, check: _Check) -> UnitState:
    facts = _facts(unit)
    if facts["ActiveState"] in {"active", "reloading"}:
        trouble = check()
    elif facts["SubState"].startswith("auto-restart"):
        trouble = "ends again and again"
    else:
        words = {"inactive": "is stopped", "failed": "has failed", "activating": "is starting"}
        trouble = words.get(facts["ActiveState"], "is stopping")
    is_down = bool(trouble) and not trouble.startswith(NOT_READY)
    process = int(facts.get("MainPID") or 0) or None
    return UnitState(unit, process, trouble, is_down, facts["UnitFileState"] == "enabled")


def _facts(unit: str) -> dict[str, str]:
    lines = systemctl("show", f"--property={_PROPERTIES}", unit).splitlines()
    known = dict.fromkeys(_PROPERTIES.split(","), "")
    return known | {name: value for name, _, value in (one.partition("=") for one in lines)}


def _is_enabled(unit: str) -> bool:
    return _facts(unit)["UnitFileState"] == "enabled"


def _why_last_run_failed(timer: str) -> str:
    result = _facts(timer.removesuffix(".timer"))["Result"]
    return "" if result == "success" else f"{NOT_READY} (its last run has failed)"


def has_edited_proxy(machine: Machine) -> bool:
    """Return whether the Caddyfile differs from the release's."""
    own, generated = (machine.root / name for name in (CADDYFILE, GENERATED_CADDYFILE))
    return own.exists() and generated.exists() and own.read_bytes() != generated.read_bytes()


def _why_no_site(machine: Machine, file: ExchangeFile) -> str:
    # An edited proxy may listen anywhere, such as behind a tunnel.
    is_elsewhere = has_edited_proxy(machine) and not (machine.progress / HAS_SERVED).exists()
    if is_elsewhere or proxy.served_certificate(machine, file):
        return ""
    return f"makes no TLS connection for {file.url}"


def _postgresql(machine: Machine) -> UnitState:
    if (server := machine.postgresql()) is None:
        trouble = f"has no cluster at port {DATABASE_PORT}"
        return UnitState(POSTGRESQL, None, trouble, is_down=True, is_enabled=True)
    end = Endpoint(machine.host, server.port)
    state = _state(f"{POSTGRESQL}@{server.version}-main", partial(_why_no_database, end))
    # Debian starts each cluster through the unit `postgresql`.
    return state._replace(is_enabled=_is_enabled(POSTGRESQL))


def _why_no_database(end: Endpoint) -> str:
    from psycopg import pq
    from psycopg.conninfo import make_conninfo

    place = {"host": end.host, "port": end.port, "connect_timeout": _ANSWER_SECONDS}
    address = make_conninfo(user="quorumbook", dbname="quorumbook", **place)
    is_well = pq.PGconn.ping(address.encode()) == pq.Ping.OK
    return "" if is_well else f"accepts no connections at {end}"

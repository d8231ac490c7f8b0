"""Starts the programs of the table on this machine, and says how they are."""

import time
from collections.abc import Iterable
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.operations.deploy.programs import (
    PROGRAMS,
    RECORDER,
    SETTLER,
    ProgramKind,
    kind_of,
)
from quorumbook.cluster.operations.deploy.saved_file import OPTIONAL, read_saved, want, wants
from quorumbook.cluster.operations.public_file.exchange_file import FILE, ExchangeFile
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, Deployment, open_deployment
from quorumbook.cluster.runtime.local.process_table import (
    listening_addresses,
    lock_owner,
    tcp_ports,
)
from quorumbook.cluster.runtime.local.side_processes import (
    SideProcess,
    found,
    lock_file,
    require,
    running,
    start,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.service.probe import NO_ANSWER, OK, STOPPED, UNKNOWN, ask_health
from quorumbook.config import Endpoint

START_SECONDS_MAX: Final = 180.0
"""Until a program answers at all."""
_READY_SECONDS: Final = 5.0
_LOOK_SECONDS: Final = 0.1


class ProgramState(NamedTuple):
    """One process, by the name of its folder."""

    name: str
    process: int | None
    health: str

    @property
    def is_well(self) -> bool:
        """Return whether nothing is known against it."""
        return self.health in {OK, UNKNOWN}


class NotStartedError(DeploymentError):
    """Programs have ended at their start, or never answered."""


def side_process(
    deployment: Deployment, kind: ProgramKind, *options: str, n: int = 1, **values: object
) -> SideProcess:
    """Return process `n` of a program. `values` are those that only its command has."""
    root, port = deployment.root, kind.port_of(deployment.base_port, n)
    words = kind.words(data=root, n=n, port=port, metrics=Endpoint(LOCAL_HOST, port), **values)
    return SideProcess(root / kind.folder.format(n=n), (*words, *options))


def start_program(
    deployment: Deployment, kind: ProgramKind, *options: str, n: int = 1, **values: object
) -> None:
    """Start process `n` of a program, unless it runs. From now on the cluster wants the program."""
    want(deployment.root, kind)
    start(side_process(deployment, kind, *options, n=n, **values))


def state_of(root: Path, name: str) -> ProgramState:
    """Ask a process at its own port, so that no other process can answer in its place."""
    process, kind = running(root / name), kind_of(name)
    if process is None:
        return ProgramState(name, None, STOPPED)
    if kind is None:  # Of a later version.
        return ProgramState(name, process, UNKNOWN)
    # A recorder's options and a settler's settings need not name a port.
    is_working = kind in {RECORDER, SETTLER} and tcp_ports(process)[1]
    address = next(iter(listening_addresses(process)), None)
    if (
        address is None
        and running(root / name)
        and lock_owner(lock_file(root, name), process) is None
    ):
        # Root in a container may not look into the processes of the folder's owner.
        number = name.rpartition("-")[2]
        port = kind.port_of(
            open_deployment(root).base_port, int(number) if number.isdecimal() else 1
        )
        address = Endpoint(LOCAL_HOST, port)
    if address is None:
        return ProgramState(name, process, UNKNOWN if is_working else NO_ANSWER)
    return ProgramState(name, process, ask_health(address, kind.health) if kind.health else OK)


def program_states(root: Path) -> list[ProgramState]:
    """Return the processes that run, and the stopped ones of programs that the cluster wants."""
    states, file = [], read_saved(root) if (root / FILE).exists() else ExchangeFile()
    for kind in (kind for kind in PROGRAMS if kind.folder):
        names = list(found(root, [kind.pattern]))
        if kind in OPTIONAL and not names and wants(file, kind):  # Its folder is gone.
            names = [kind.folder.format(n=1)]
        states += [state_of(root, name) for name in names]
    return states


def await_programs(
    root: Path, names: Iterable[str], seconds: float = _READY_SECONDS, lasting: tuple[str, ...] = ()
) -> list[str]:
    """Wait until processes answer, and then for up to `seconds` until they are ready.

    Return a warning for each that is not. Nobody waits for a reason that begins with one of
    `lasting`. Raises NotStartedError for all that have ended or do not answer.
    """
    names, answer_by = list(names), time.monotonic() + START_SECONDS_MAX
    ready_by = time.monotonic() + seconds
    with Progress() as progress:
        while True:
            unready = [one for name in names if not (one := state_of(root, name)).is_well]
            waiting = [one for one in unready if one.process and not one.health.startswith(lasting)]
            now = time.monotonic()
            if now < answer_by and any(one.health == NO_ANSWER for one in waiting):
                ready_by = now + seconds
            if not waiting or now > ready_by:
                break
            progress(f"waiting for {waiting[0].name}: {waiting[0].health}")
            time.sleep(_LOOK_SECONDS)
    if failures := [text for one in unready if (text := _failure(root, one))]:
        raise NotStartedError("; ".join(failures))
    return [f"warning: {one.name} is not ready: {one.health}" for one in unready]


def _failure(root: Path, state: ProgramState) -> str:
    process = SideProcess(root / state.name, ())
    try:
        require(process)
    except DeploymentError as error:
        return str(error)
    return f"{state.name} does not answer: see {process.log}" if state.health == NO_ANSWER else ""

"""Takes the steps that bring a launched exchange to a file, and checks the result."""

import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final, NamedTuple

from msgspec import structs

from quorumbook.cluster.operations.launch import applying, finishing, operator_folder
from quorumbook.cluster.operations.launch.agreed_markets import preview_markets
from quorumbook.cluster.operations.launch.changes import unfinished
from quorumbook.cluster.operations.launch.changes.planning import NoChangeError
from quorumbook.cluster.operations.launch.comparing import (
    AwaitServers,
    ChangeServers,
    Finish,
    SignSettings,
    read_wanted,
    steps_to,
)
from quorumbook.cluster.operations.launch.leading import Request, plan_of
from quorumbook.cluster.operations.launch.observing import observe
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.safes import PUBLIC_FILE
from quorumbook.cluster.operations.reconcile.limit_votes import Vote, cast_votes, votes_for
from quorumbook.cluster.operations.reconcile.steps import (
    ImportMarkets,
    Person,
    SetLimit,
    Step,
    lines_of,
)
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue import clients

_WAIT_SECONDS: Final = 360
"""Enough for two runs of a machine's timer, and a web process's turn."""


class Order(NamedTuple):
    """What an operator asks `apply` for."""

    file: Path | None
    request: Request = Request()
    done: Sequence[str] = ()
    """The tasks that people have done."""
    cancels: bool = False
    waits: bool = True

    @property
    def resets_drift(self) -> bool:
        """Whether it may ask about limits. A replacement or a cancellation may be urgent."""
        return not (self.request.is_for_running_exchange or self.cancels or self.done)


class Outcome(NamedTuple):
    """What an `apply` has done."""

    version: int | None
    """That of the signed settings, unless the command has only changed servers."""
    finish: Finish | None
    """The step that went on with a change, if there was one."""
    tasks: dict[str, str]
    """What that change has left, by name."""
    waiting_limits: list[Vote]
    """Those for which more operators must vote."""
    left: list[Step]
    """The plan as it is afterwards."""


def drift(data: Path) -> list[Step]:
    """Return the steps to the file in use."""
    return steps_to(None, observe(data, has_key=False), Request())


def plan(order: Order, operator: Operator) -> list[Step]:
    """Return the steps, with the details that the operators and servers would be shown."""
    steps = _steps(order, operator.data)
    # New markets may need the new limits.
    has_settings = any(isinstance(step, SignSettings) and step.lines for step in steps)
    for index, step in enumerate(steps):
        if isinstance(step, ChangeServers):
            lines = []
            with suppress(NoChangeError):
                lines = plan_of(order.file or operator.data / PUBLIC_FILE, operator, step.request)
            lines += [] if has_settings else _preview(step, operator.data)
            steps[index] = ChangeServers(lines, step.request, step.markets)
    return steps


def apply(
    order: Order, operator: Operator, person: Person, lead: Callable[[Path, Request], object]
) -> Outcome:
    """Take the steps. Raises VotesMissingError while signatures are missing, and DeploymentError.

    `lead` takes operators and servers through a change.
    """
    data, version, finish, tasks = operator.data, None, None, dict[str, str]()
    with locked(data):
        unfinished.mark_done(data, order.done)
    steps, waiting = _steps(order, data), None
    for step in steps:
        match step:
            case SignSettings():
                confirm = partial(operator.confirm, "Sign this change?")
                options = {"cancels": order.cancels, "keeps_servers": step.keeps_servers}
                version = applying.apply(order.file, operator, confirm, **options)
            case ChangeServers():
                for line in _preview(step, data):
                    person.tell(line)
                lead(order.file or data / PUBLIC_FILE, step.request)
            case Finish():
                waiting = _vote_on_limits(order, data, person)
                for line in step.lines:
                    person.tell(line)
                finish, tasks = step, finishing.finish(operator, order.file)
    if waiting is None:
        waiting = _vote_on_limits(order, data, person)
    if order.file and order.resets_drift and any(isinstance(step, ImportMarkets) for step in steps):
        tasks |= _import_again(order.file, operator, person)
    awaits = order.waits and any(isinstance(step, AwaitServers) for step in steps)
    if awaits and version is not None:
        _await_servers(data, version, person)
    return Outcome(version, finish, tasks, waiting, drift(data))


def _steps(order: Order, data: Path) -> list[Step]:
    # A mistake in the file is named before anybody is asked.
    wanted = read_wanted(order.file, data, operator_folder.own_files(data)) if order.file else None
    return steps_to(wanted, observe(data), order.request, has_done_tasks=bool(order.done))


def _preview(step: ChangeServers, data: Path) -> list[str]:
    if step.markets is None:
        return []
    with locked(data):
        agreed = operator_folder.own_files(data).agreement.proposal
        return preview_markets(data, step.markets, agreed)


def _vote_on_limits(order: Order, data: Path, person: Person) -> list[Vote]:
    """Vote for the signed value of each limit that has another; return those that wait."""
    if not order.resets_drift:
        return []
    # Earlier steps may have fetched or signed other limits than the plan has compared with.
    limits = [step for step in drift(data) if isinstance(step, SetLimit)]
    for line in lines_of(limits, person.undoes):
        person.tell(line)
    limits = [step for step in limits if person.consents(step)]
    votes = votes_for(data, operator_folder.own_files(data).agreement.maker, limits)
    return clients.trade(data, lambda client: cast_votes(client, votes)) if votes else []


def _import_again(file: Path, operator: Operator, person: Person) -> dict[str, str]:
    """Create the agreed markets that the log lacks; return what is left of that.

    That needs FILE, because the pictures of markets are beside it.
    """
    data = operator.data
    if not (lines := lines_of(step for step in drift(data) if isinstance(step, ImportMarkets))):
        return {}
    person.tell(lines[0])
    person.confirm("Create these markets?")
    with locked(data):
        agreed = operator_folder.own_files(data).agreement.proposal.markets
        left = structs.replace(unfinished.read_unfinished(data), earlier_markets=agreed)
        unfinished.write_unfinished(data, left)
    return finishing.finish(operator, file)


def _await_servers(data: Path, version: int, person: Person) -> None:
    file, shown = operator_folder.own_files(data).file, ""
    end = time.monotonic() + _WAIT_SECONDS
    while behind := "; ".join(applying.machines_behind(file, version)):
        if time.monotonic() > end:
            raise DeploymentError(
                f"the settings are published, but {behind}. Run `quorumbook machine sync` there"
            )
        if behind != shown:
            person.tell(f"waiting: {behind}")
        shown = behind
        time.sleep(2)

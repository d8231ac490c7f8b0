"""Takes the steps that bring an exchange from `up` to a file, and checks the result."""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from quorumbook.cluster.operations.deploy.autostart import resume_autostart
from quorumbook.cluster.operations.deploy.beside import Beside
from quorumbook.cluster.operations.deploy.comparing import (
    LocalSetting,
    RestartProgram,
    StartNodes,
    steps_to,
)
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.limit_changes import set_limits
from quorumbook.cluster.operations.deploy.markets import preview_import
from quorumbook.cluster.operations.deploy.observing import Wanted, observe
from quorumbook.cluster.operations.deploy.saved_file import (
    BLOCK_LIST_HASH,
    changed_values,
    read_saved,
)
from quorumbook.cluster.operations.deploy.starting import start_exchange, start_only_nodes
from quorumbook.cluster.operations.deploy.web import WEB_FILE
from quorumbook.cluster.operations.reconcile.steps import (
    NO_CHANGE,
    ImportMarkets,
    Person,
    Report,
    SetLimit,
    Step,
    Undo,
    Unknown,
    Unobserved,
    lines_of,
    unobserved,
)
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.settings_files import Values, read_values, write_values
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.config import ConfigError


class Outcome(NamedTuple):
    """What an `apply` has done."""

    planned: list[Step]
    lines: list[str]
    """About the exchange's markets and its play money."""
    left: list[Step]
    """The plan as it is afterwards."""


def plan(data: Path, description: Description) -> list[Step]:
    """Return the steps to a description's file. Raises DeploymentError if it cannot be applied."""
    deployment, beside = open_deployment(data), Beside.of(description, data)
    beside.check_settings(deployment)
    wanted = Wanted(beside.file, beside.named_files, beside.markets)
    observed = observe(deployment, wanted)
    steps = steps_to(wanted, observed)
    # Only nodes that run can tell what an import would do, and only with the new limits.
    if isinstance(observed.log, Unknown) or any(isinstance(step, SetLimit) for step in steps):
        return steps
    return [
        ImportMarkets([*step.lines, *preview_import(data, wanted.markets)])
        if isinstance(step, ImportMarkets) and wanted.markets
        else step
        for step in steps
    ]


def drift(data: Path) -> list[Step]:
    """Return the steps to the file that the exchange has recorded."""
    file, markets, unknown = read_saved(data), None, list[Unobserved]()
    try:
        markets = read_markets_file(Path(file.markets), is_in_use=True) if file.markets else None
    except DeploymentError as error:
        unknown.append(unobserved("what the markets file needs", Unknown(str(error))))
    wanted = Wanted(file, {}, markets)
    return [*steps_to(wanted, observe(open_deployment(data), wanted)), *unknown]


def apply(data: Path, description: Description, person: Person) -> Outcome:
    """Show the plan, ask, and take its steps. Raises DeploymentError, ConfigError, OSError."""
    steps = _agreed_plan(data, description, person)
    description = replace(description, mentions_unused_keys=False)
    was_down = any(isinstance(step, Unobserved) for step in steps)
    if was_down and any(isinstance(step, StartNodes) for step in steps):
        start_only_nodes(data)
        steps = _agreed_plan(data, description, person, shown=lines_of(steps, person.undoes))
    limits = [
        step
        for step in steps
        if isinstance(step, SetLimit) and (not step.needs_consent or person.consents(step))
    ]
    with locked(data):
        before = read_saved(data)
        try:
            set_limits(data, limits)
            _prepare_programs(data, steps, person)
            started = start_exchange(data, description)
        except (DeploymentError, ConfigError) as error:
            if applied := changed_values(before, read_saved(data)):
                raise DeploymentError(
                    f"{reason_of(error)}. This part is applied: {'; '.join(applied)}. `--plan` "
                    "shows what is left"
                ) from error
            raise
        resume_autostart(data)
        if started.failures:
            raise DeploymentError(f"{'; '.join(started.failures)}; the nodes run without it")
        return Outcome(steps, started.lines, plan(data, description))


def _agreed_plan(
    data: Path, description: Description, person: Person, shown: Sequence[str] | None = None
) -> list[Step]:
    """Return the plan, once the person has agreed to all that was not `shown` before."""
    steps = plan(data, description)
    for step in steps:
        if isinstance(step, Undo) and step.is_required and step.name not in person.undoes:
            raise DeploymentError(f"nothing was changed. {step.lines[0]}")
    # What stays is named at the end.
    named = [step for step in steps if isinstance(step, Unobserved) or not _stays(step, person)]
    lines = [line for line in lines_of(named, person.undoes) if line not in (shown or ())]
    if lines or shown is None:
        for line in lines or [NO_CHANGE]:
            person.tell(line)
        person.confirm("Apply this file?")
    return steps


def _stays(step: Step, person: Person) -> bool:
    is_undone = isinstance(step, LocalSetting) and step.name in person.undoes
    return isinstance(step, Report) and not is_undone


def _prepare_programs(data: Path, steps: Sequence[Step], person: Person) -> None:
    """Undo the edits that the person has named, and stop programs that have older settings."""
    outdated = {step.name for step in steps if isinstance(step, RestartProgram)}
    for step in steps:
        if isinstance(step, Undo) and step.name in person.undoes:
            (data / BLOCK_LIST_HASH).unlink()
        if isinstance(step, LocalSetting) and step.name in person.undoes:
            values = _with_value(read_values(data / WEB_FILE), step.name, step.wanted)
            write_values(data / WEB_FILE, values)
            outdated |= {folder.name for folder in data.glob("web-*")}
    stop_side_processes(data, outdated)


def _with_value(values: Values, name: str, value: object) -> Values:
    table, _, rest = name.partition(".")
    return {**values, table: _with_value(values.get(table, {}), rest, value) if rest else value}

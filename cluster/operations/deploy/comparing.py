"""Returns the steps from what an exchange from `up` has to what a file says. It does no I/O."""

from collections.abc import Iterator
from dataclasses import dataclass
from fnmatch import fnmatch
from pathlib import PurePath

from quorumbook.cluster.operations.deploy.observing import Observed, Wanted
from quorumbook.cluster.operations.deploy.plan import processes_of_folder
from quorumbook.cluster.operations.deploy.programs import (
    MAKER,
    MARKETS_FOLDERS,
    RECORDER,
    RESOLVER,
    SCHEDULER,
)
from quorumbook.cluster.operations.deploy.resolvers import COUNT
from quorumbook.cluster.operations.deploy.saved_file import (
    BLOCK_LIST,
    FILES,
    OPTIONAL,
    changed_values,
    with_program,
)
from quorumbook.cluster.operations.deploy.web import WEB_FILE
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.public_file.named_files import names_of_copies, web_values
from quorumbook.cluster.operations.reconcile.exchange_log import log_reports
from quorumbook.cluster.operations.reconcile.limits import limit_steps, limits_in
from quorumbook.cluster.operations.reconcile.steps import (
    ImportMarkets,
    Report,
    Step,
    Undo,
    Unknown,
    unobserved,
)
from quorumbook.cluster.runtime.local.settings_files import dotted
from quorumbook.cluster.runtime.service.probe import NO_ANSWER
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.resolvers.sources import source_tables


@dataclass(frozen=True, slots=True)
class StartNodes(Step):
    """Starts the stopped nodes."""


@dataclass(frozen=True, slots=True)
class SaveFile(Step):
    """Records the file, and copies the files that it names."""


@dataclass(frozen=True, slots=True)
class WriteSettings(Step):
    """Writes the settings of a program, and restarts it."""


@dataclass(frozen=True, slots=True)
class StopProgram(Step):
    """Stops a program that the file does not need."""

    name: str


@dataclass(frozen=True, slots=True)
class StartProgram(Step):
    """Starts a program that does not run."""

    name: str


@dataclass(frozen=True, slots=True)
class RestartProgram(Step):
    """Restarts a program that has not read its present settings."""

    name: str


@dataclass(frozen=True, slots=True)
class LocalSetting(Report):
    """A value in web.toml that was set by hand, although the file names another."""

    name: str
    wanted: object


def steps_to(wanted: Wanted, observed: Observed) -> list[Step]:
    """Return the steps in the order in which `apply` takes them. Reports come last."""
    file, log, steps = _with_needed_recorder(wanted.file, observed), observed.log, list[Step]()
    recorded = limits_in(observed.recorded, observed.default_limits)
    if observed.stopped_nodes:
        steps.append(StartNodes([f"node {number} starts." for number in observed.stopped_nodes]))
    if not isinstance(log, Unknown):
        steps += limit_steps(log.limits, recorded, limits_in(file, observed.default_limits))
    steps += _file_steps(wanted._replace(file=file), observed)
    steps += _settings_steps(observed)
    steps += _program_steps(wanted._replace(file=file), observed)
    steps += _markets_steps(wanted, observed)
    steps += _local_settings(file, observed)
    steps += log_reports(log, recorded, observed.keys)
    return sorted(steps, key=lambda step: isinstance(step, Report))


def _with_needed_recorder(file: ExchangeFile, observed: Observed) -> ExchangeFile:
    """Keep the recorder's entry, if a maker that works for staff would add it again."""
    is_needed = observed.has_work_for_maker and observed.recorded.hosts.recorder
    return with_program(file, RECORDER) if is_needed else file


def _file_steps(wanted: Wanted, observed: Observed) -> Iterator[Step]:
    files, copies = wanted.named_files, observed.named_files
    changed = [name for name, content in files.items() if content != copies.get(name)]
    if observed.has_edited_block_list:
        edited = f"{BLOCK_LIST} was edited by hand in {FILES}/"
        old, new = (
            names_of_copies(file).get(BLOCK_LIST) for file in (observed.recorded, wanted.file)
        )
        if old != new:
            line = f"{edited}, so only `--undo {BLOCK_LIST}` lets this file end that list."
            yield Undo([line], BLOCK_LIST, is_required=True)
        elif BLOCK_LIST in changed:
            changed.remove(BLOCK_LIST)
            line = f"{edited}, so it stays unless you add `--undo {BLOCK_LIST}`."
            yield Undo([line], BLOCK_LIST)
        elif BLOCK_LIST not in files:
            yield Report([f"stays: {edited}. Make the same edit in the list that you apply."])
    lines = changed_values(observed.recorded, wanted.file)
    if lines := lines + [f"{name} changes." for name in changed]:
        yield SaveFile(lines)


def _settings_steps(observed: Observed) -> Iterator[Step]:
    for path, settings in observed.settings.items():
        old, new = dotted(settings.found), dotted(settings.planned)
        # Only names are shown, because a value may be secret.
        if names := sorted(name for name in old | new if old.get(name) != new.get(name)):
            change = f"changes: {', '.join(names)}" if old else "is written"
            yield WriteSettings([f"{path} {change}."])


def _needed_programs(wanted: Wanted, observed: Observed) -> list[str]:
    names = [*observed.of_vault, *(process.folder for process in processes_of_folder(wanted.file))]
    markets = wanted.markets
    if markets and markets.templates:
        names.append(SCHEDULER.folder)
    if markets and (source_tables(markets) or markets.matches):
        names += [RESOLVER.folder.format(n=number) for number in range(1, COUNT + 1)]
    if observed.has_work_for_maker or (markets and cash_needed(markets)):
        names += [MAKER.folder, RECORDER.folder]
    return list(dict.fromkeys(names))


def _program_steps(wanted: Wanted, observed: Observed) -> Iterator[Step]:
    needed = _needed_programs(wanted, observed)
    running = {name: state for name, state in observed.programs.items() if state.process}
    patterns = [kind.pattern for kind in OPTIONAL]
    if not wanted.file.markets:  # With one, its import stops what it does not need.
        patterns += MARKETS_FOLDERS
    for name in running:
        if name not in needed and any(fnmatch(name, pattern) for pattern in patterns):
            yield StopProgram([f"{name} stops."], name)
    for name in needed:
        if name not in running:
            yield StartProgram([f"{name} starts."], name)
        elif name in observed.outdated:
            yield RestartProgram([f"{name} restarts, because it has older settings."], name)
        elif running[name].health == NO_ANSWER:
            yield unobserved(f"whether {name} works", Unknown("it runs, but does not answer"))


def _markets_steps(wanted: Wanted, observed: Observed) -> Iterator[Step]:
    markets, unlisted = wanted.markets, observed.unlisted_markets
    if markets and not observed.has_accepted_markets:
        yield ImportMarkets([f"{markets.path} is imported."])
    elif isinstance(unlisted, Unknown):
        yield unobserved("whether all markets of the markets file exist", unlisted)
    elif markets and unlisted:
        yield ImportMarkets([f"{markets.path} is imported again. Missing markets: {unlisted:,}."])


def _local_settings(file: ExchangeFile, observed: Observed) -> Iterator[Step]:
    if WEB_FILE not in observed.settings:
        return
    planned = dotted(observed.settings[WEB_FILE].planned)
    for name, value in dotted(web_values(file, PurePath("..", FILES))).items():
        if planned.get(name) != value:
            line = f"stays: {name} was changed by hand in {WEB_FILE}. `--undo {name}` resets it."
            yield LocalSetting([line], name, value)

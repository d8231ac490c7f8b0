"""Returns the steps from what a launched exchange has to what a file says.

Signed settings reach the servers by themselves, and can never change code, keys or machines. All
else needs a plan, which operators approve and the servers' administrators join.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.operations.launch import operator_folder, review
from quorumbook.cluster.operations.launch.changes import planning
from quorumbook.cluster.operations.launch.changes.unfinished import IMPORT
from quorumbook.cluster.operations.launch.leading import Request
from quorumbook.cluster.operations.launch.observing import Observed
from quorumbook.cluster.operations.launch.proposing import markets_beside
from quorumbook.cluster.operations.launch.quoting import quoted, shortened
from quorumbook.cluster.operations.launch.safes import Safe
from quorumbook.cluster.operations.launch.signed_settings import version_of
from quorumbook.cluster.operations.public_file.exchange_file import (
    CHANGEABLE,
    ExchangeFile,
    mistakes_error,
    parse_exchange,
    with_settings,
)
from quorumbook.cluster.operations.public_file.named_files import read_named_files
from quorumbook.cluster.operations.reconcile.exchange_log import log_reports
from quorumbook.cluster.operations.reconcile.limits import limit_steps, limits_in
from quorumbook.cluster.operations.reconcile.steps import (
    ImportMarkets,
    Report,
    Step,
    Unknown,
    unobserved,
)
from quorumbook.config.text_files import read_text

_PAGE: Final = "docs/operate/apply.md"
_REASONS: Final = {
    "vault.deposits": f"each settler needs suitable providers and a restart for this: see {_PAGE}",
    "hosts.database_url": "only a restore moves the exchange to another database",
}
_REPEATS: Final = (
    "This is the file of an unfinished change, so its settings are not proposed again, although "
    "they differ from the signed ones. Finish that change first."
)


class Wanted(NamedTuple):
    """A public file, with the files that it names."""

    path: Path
    file: ExchangeFile
    named_files: Mapping[str, bytes]
    markets: Mapping[str, bytes]


@dataclass(frozen=True, slots=True)
class SignSettings(Step):
    """Signs the file's settings or the waiting ones, after it has fetched those that were missed.

    Without lines, the file has no new settings. The operators who sign may have changed even so.
    """

    keeps_servers: bool = False
    """Whether a change of the servers brings the rest of the file."""


@dataclass(frozen=True, slots=True)
class ChangeServers(Step):
    """Leads operators and servers through a change."""

    request: Request
    markets: Path | None
    """The markets file, if it differs from the agreed one."""


@dataclass(frozen=True, slots=True)
class Finish(Step):
    """Goes on with what changes have left."""

    is_required: bool
    """Whether the command has failed while something is left. A replacement is done even so."""


@dataclass(frozen=True, slots=True)
class AwaitServers(Step):
    """Waits until every server has the signed settings."""


class _Difference(NamedTuple):
    """How a file differs from the agreement and the signed settings."""

    settings: list[str]
    servers: bool = False
    """Whether servers, programs, markets or people differ, or such a change has not ended."""
    servers_first: bool = False
    """The new settings may need a new program. Otherwise they come first, as they may be urgent."""
    invites: bool = False
    """Nothing differs, but an operator has missed the last change that this one has led."""
    repeats: bool = False
    """It is the file of an unfinished change, and other settings were applied since."""
    markets: Path | None = None


def read_wanted(path: Path, data: Path, own: Safe) -> Wanted:
    """Read a file for an operator's folder. Raises DeploymentError for what never changes."""
    file = parse_exchange(operator_folder.completed_text(path, data), str(path))
    if mistakes := [
        (name, _REASONS.get(name, f"a running exchange cannot change this: see {_PAGE}"))
        for name in planning.differing_keys(own.file, file)
        if name.partition(".")[0] not in {*CHANGEABLE, *planning.CHANGEABLE} or name in _REASONS
    ]:
        raise mistakes_error(read_text(path), str(path), mistakes)
    files = read_named_files(path.parent, file, own.settings.files_by_path)
    return Wanted(path, file, files, markets_beside(path, file, own))


def steps_to(
    wanted: Wanted | None, observed: Observed, request: Request, *, has_done_tasks: bool = False
) -> list[Step]:
    """Return the steps in the order in which `apply` takes them. Reports come last.

    Without `wanted`, they lead to the file in use.
    """
    found = _difference(wanted, observed) if wanted else _Difference([])
    if request.is_for_running_exchange:  # The signed settings stay, and no import delays it.
        found = found._replace(settings=[], invites=False, markets=None)
    request = request._replace(changes=request.changes or found.servers)
    leads, left = request.is_for_running_exchange, observed.unfinished.names
    settings = ["A quorum signs these settings:", *found.settings] if found.settings else []
    steps: list[Step] = []
    if (settings and not found.servers_first) or not (leads or has_done_tasks or found.repeats):
        steps.append(SignSettings(settings, keeps_servers=leads))
    if found.invites:
        request = request._replace(changes=True)
    if leads or found.invites:
        steps.append(ChangeServers([], request, found.markets))
    # Before the import of markets, which may need the limits.
    steps += _log_steps(wanted.file if wanted and settings else observed.own.file, observed)
    unfinished = [f"A change is unfinished: {', '.join(left)}."] if left else []
    if leads or found.invites or found.repeats or has_done_tasks or (wanted and left):
        lines = [_REPEATS, *unfinished] if found.repeats else unfinished
        steps.append(Finish(lines, is_required=request.changes or not request.replace))
    elif left:
        steps.append(Report([f"{unfinished[0]} Repeat `quorumbook apply FILE`."]))
    if settings and found.servers_first:
        steps.append(SignSettings(settings))
    if any(isinstance(step, SignSettings) and not step.keeps_servers for step in steps):
        # With a change of the servers, a lost one may be the very reason for that change.
        steps.append(AwaitServers([]))
    steps += _server_reports(observed)
    return sorted(steps, key=lambda step: isinstance(step, Report))


def _difference(wanted: Wanted, observed: Observed) -> _Difference:
    own, last, old, file = observed.own, observed.last, observed.own.file, wanted.file
    tables = {name.partition(".")[0] for name in planning.differing_keys(old, file)}
    settings = review.changed_files(own.settings.files, wanted.named_files)
    settings += quoted(review.changed_values(old, with_settings(old, file)))
    has_markets = wanted.markets != own.agreement.proposal.markets
    servers = has_markets or not tables.isdisjoint(planning.CHANGEABLE)
    if (
        settings
        and last
        and (not last.is_done or observed.unfinished.names)
        and not planning.differing_keys(last.agreement.proposal.file, file)
        and wanted.named_files == last.agreement.proposal.settings.files
    ):
        return _Difference([], servers or not last.is_done, repeats=True)
    needs_programs = bool(file.parlays and not old.parlays) or file.passkeys > old.passkeys
    if not settings or needs_programs:  # Otherwise only the settings are meant.
        servers |= bool(last and not last.is_done and not last.agreement.proposal.replaced)
        servers |= own.may_be_interrupted
    invites = not (settings or servers) and bool(last and last.absent_operators)
    markets = wanted.path.parent / file.markets if has_markets and file.markets else None
    return _Difference(settings, servers, servers and needs_programs, invites, markets=markets)


def _log_steps(file: ExchangeFile, observed: Observed) -> Iterator[Step]:
    """Yield the steps for what differs from the signed settings, and was not caused by `file`."""
    own, log, unlisted = observed.own, observed.log, observed.unlisted_markets
    recorded = limits_in(own.file)
    versions = [one.version for one in observed.servers.values() if not isinstance(one, Unknown)]
    if max(versions, default=0) > version_of(own.applied):
        reason = "a server has newer settings than this folder, which `quorumbook apply` fetches"
        yield unobserved("whether the limits are as the operators have signed", Unknown(reason))
    elif not isinstance(log, Unknown):
        wanted = limits_in(with_settings(own.file, file))
        # The operators vote on the other limits when they sign.
        steps = limit_steps(log.limits, recorded, wanted)
        yield from (step for step in steps if step.found != recorded.get(step.name, 0))
    if isinstance(unlisted, Unknown):
        yield unobserved("whether all markets of the markets file exist", unlisted)
    elif unlisted and IMPORT not in observed.unfinished.names:
        yield ImportMarkets(
            [f"`apply FILE` creates the missing markets of the markets file: {unlisted:,}."]
        )
    yield from log_reports(log, recorded, own.agreement.keys | own.file.operators)


def _server_reports(observed: Observed) -> Iterator[Report]:
    """Yield what only a server's administrator can repair."""
    for host, status in observed.servers.items():
        if isinstance(status, Unknown):
            yield unobserved(f"the programs and settings of {host}", status)
            continue
        troubles = {
            "has older settings": status.version < version_of(observed.own.applied),
            f"fails to sync: {', '.join(status.failed)}": status.failed,
            f"has programs that are stopped or not ready: {', '.join(status.unready)}": (
                status.unready
            ),
        }
        for trouble in (trouble for trouble, holds in troubles.items() if holds):
            # A server's words are not trusted.
            text = shortened(f"{host} {trouble}")
            yield Report([f"{text}. Run `quorumbook machine sync` and `quorumbook doctor` there."])

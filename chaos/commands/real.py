"""`python -m quorumbook.chaos real`: faults in real processes, networks and disks."""

import sys
from datetime import UTC, datetime
from pathlib import Path
from secrets import randbelow
from time import monotonic
from typing import Final, NamedTuple

import click

from quorumbook.chaos.commands.finite import FiniteRange
from quorumbook.chaos.invocation import invocation, invocation_given
from quorumbook.chaos.real.campaign import Campaign, RunState, run_rounds
from quorumbook.chaos.real.capabilities import STRACE, Capabilities
from quorumbook.chaos.real.catalogue import CATALOGUE, Kind
from quorumbook.chaos.real.node_process import NODE_MODULE
from quorumbook.chaos.real.resources import Resources
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.chaos.report.run_report import RunReport
from quorumbook.chaos.report.target import TARGET_FILE
from quorumbook.cluster.cli.commands.options.kind_option import kind_option
from quorumbook.cluster.operations.deploy.kinds import Kind as ExchangeKind

_MINUTES: Final = 2.0
_TIMES_MINUTES: Final = 60.0
"""With --times: it ends sooner."""


class RunOptions(NamedTuple):
    """The faults that a run should inject."""

    minutes: float | None = None
    nodes: int = 3
    seed: int | None = None
    rate: int = 4_000
    rootless: bool = False
    faults: str | None = None
    keep: Path | None = None
    times: int = 0
    without_fdatasync: bool = False
    exchange: ExchangeKind = ExchangeKind.TRIAL
    profile: str = "default"

    @property
    def minutes_most(self) -> float:
        """Return how long to inject faults, in minutes."""
        return self.minutes or (_TIMES_MINUTES if self.times else _MINUTES)


@click.command(name="real")
@kind_option(ExchangeKind.REAL, ExchangeKind.TRIAL, default=ExchangeKind.REAL)
@click.option(
    "--minutes",
    type=FiniteRange(0.1, 10_000),
    help="how long to break things, 2 by default; the round that has begun is then healed and "
    "judged, which takes up to a minute more; a short run injects few kinds",
)
@click.option("--nodes", type=click.Choice(["3", "5"]), default="3", show_default=True)
@click.option(
    "--seed", type=click.IntRange(0), help="of schedule and clients; drawn when not given"
)
@click.option(
    "--rate",
    type=click.IntRange(1, 1_000_000),
    default=4_000,
    show_default=True,
    help="commands a second that the clients try to send",
)
@click.option(
    "--profile",
    type=click.Choice(["default", "production"]),
    default="default",
    show_default=True,
    help="of the nodes; `production` has a launch's election timeouts",
)
@click.option("--rootless", is_flag=True, help="loopback only, and no fault that needs root")
@click.option(
    "--faults",
    help="kinds to draw from, comma-separated; by default all that work here, "
    "except those for a whole exchange, which `half-working` selects",
)
@click.option(
    "--python",
    type=click.Path(path_type=Path, exists=True, dir_okay=False),
    help="with faults for a whole exchange: the interpreter of another build, whose programs run",
)
@click.option(
    "--times",
    type=click.IntRange(1),
    help="inject one fault at a time, each kind so many times, and measure its effect",
)
@click.option(
    "--without-fdatasync",
    is_flag=True,
    help="take the journal's fdatasync away: power-cut-all must then find a loss",
)
@click.option("--list-faults", is_flag=True, help="print the catalogue and end")
@click.option("--json", "json_file", type=TARGET_FILE, help="write the report here")
@click.option("--html", "html_file", type=TARGET_FILE, help="and here as a page")
@click.option(
    "--keep",
    type=click.Path(path_type=Path, file_okay=False),
    help="keep every round's folder (journals, logs, recordings) in this one, beside those of "
    "earlier runs",
)
def command(
    *,
    kind: ExchangeKind,
    minutes: float | None,
    nodes: str,
    seed: int | None,
    rate: int,
    rootless: bool,
    faults: str | None,
    times: int | None,
    without_fdatasync: bool,
    list_faults: bool,
    json_file: Path | None,
    html_file: Path | None,
    keep: Path | None,
    python: Path | None = None,
    profile: str = "default",
) -> int:
    """Inject faults into a real cluster while real clients trade, and check that nothing is lost.

    With root, each node runs in a network namespace of its own, connected by a userspace switch;
    otherwise they run on loopback. Everything that was created is removed, also after Ctrl-C.

    Example: .venv/bin/python -m quorumbook.chaos real --minutes 2 --seed 7
    """
    from quorumbook.chaos.report.publish import publish

    if list_faults:
        _print_catalogue(Capabilities(rootless=rootless))
        return 0
    options = RunOptions(
        minutes, int(nodes), seed, rate, rootless, faults, keep, times or 0, without_fdatasync, kind
    )._replace(profile=profile)
    if whole := _for_whole_exchange(options):
        report, asked = _check_whole_exchange(whole, python or Path(sys.executable), keep)
    elif python:
        raise click.UsageError("--python needs faults for a whole exchange: see --list-faults")
    else:
        report, asked = run_faults(options)
    return publish(report, json_file, html_file, asked)


def _for_whole_exchange(options: RunOptions) -> list[str]:
    """Return the chosen faults if they are for a whole exchange, and otherwise none."""
    from quorumbook.chaos.real.half_working.faults import FAULTS, TRACED

    names = [one.strip() for one in (options.faults or "").split(",") if one.strip()]
    names = list(FAULTS) if names == ["half-working"] else names
    if not FAULTS.keys() & names:
        return []
    if others := [one for one in names if one not in FAULTS]:
        raise click.UsageError(f"{others[0]} is no fault for a whole exchange: see --list-faults")
    if options._replace(faults=None, keep=None, rootless=False) != RunOptions(
        exchange=ExchangeKind.REAL
    ):
        raise click.UsageError(
            "faults for a whole exchange run once each, and take only --python, --rootless, "
            "--keep, --json and --html"
        )
    lacking = Capabilities(rootless=options.rootless).missing_reason((STRACE,))
    if lacking and (traced := [one for one in names if one.endswith(TRACED)]):
        raise click.ClickException(f"the fault {traced[0]} does not work here: {lacking}")
    return names


def _check_whole_exchange(
    faults: list[str], python: Path, keep: Path | None
) -> tuple[RunReport, int]:
    from quorumbook.chaos.real.half_working.run import Run, find_launcher
    from quorumbook.chaos.shutdown import until_shutdown
    from quorumbook.cluster.runtime.output.source_commit import source_commit

    try:
        launcher = find_launcher()
    except ImportError as error:
        raise click.ClickException(f"run these faults in a built checkout: {error}") from error
    started, began = datetime.now(UTC).isoformat(timespec="seconds"), monotonic()
    report = RunReport("real: a whole exchange", invocation_given(), source_commit(), started)
    with until_shutdown(report) as ending:
        Run(report, click.echo).check(faults, launcher, python.absolute(), keep)
    report.elapsed_seconds = monotonic() - began
    return report, ending.code


def run_faults(options: RunOptions, *, only_possible: bool = False) -> tuple[RunReport, int]:
    """Inject the requested faults.

    Return the report, and the code of the signal that ended it, or 0. With `only_possible`, faults
    that do not work on this machine are left out and listed in the report.
    """
    from quorumbook.chaos.real import faults as _  # noqa: F401 - fills the catalogue
    from quorumbook.chaos.real.leftovers import remove_leftovers
    from quorumbook.chaos.real.report import report_of

    capabilities = Capabilities(rootless=options.rootless)
    kinds = _chosen(options.faults, capabilities, only_possible=only_possible)
    drawn = randbelow(1_000_000) if options.seed is None else options.seed
    again = _again(options, drawn)
    campaign = Campaign(
        options.minutes_most,
        options.nodes,
        drawn,
        options.rate,
        options.keep,
        options.times,
        "quorumbook.chaos.disks.without_fdatasync" if options.without_fdatasync else NODE_MODULE,
        options.exchange,
        options.profile,
    )
    run_state = RunState(
        campaign, kinds, capabilities, Resources(), Timeline(again, drawn), click.echo
    )
    for what in remove_leftovers():
        click.echo(f"removed what an earlier run left behind: {what}")
    click.echo(f"{again}  ({len(kinds)} kinds of faults)")
    started, began = datetime.now(UTC), monotonic()
    run_rounds(run_state)
    drawn_seed = () if options.seed is not None else ("--seed", str(drawn))
    report = report_of(run_state, invocation_given(*drawn_seed), started, monotonic() - began)
    if run_state.interrupted:
        click.echo("interrupted: what was running is not judged", err=True)
    return report, run_state.asked_code


def _print_catalogue(capabilities: Capabilities) -> None:
    from quorumbook.chaos.real import faults as _  # noqa: F401 - fills the catalogue
    from quorumbook.chaos.real.half_working.faults import FAULTS

    for name, kind in sorted(CATALOGUE.items(), key=lambda item: (item[1].lane, item[0])):
        lacking = capabilities.missing_reason(kind.needs)
        note = f"  (left out here: {lacking})" if lacking else ""
        click.echo(f"{kind.lane:8} {name:22} {kind.promise}{note}")
    able = sum(not capabilities.missing_reason(kind.needs) for kind in CATALOGUE.values())
    click.echo(f"{len(CATALOGUE)} kinds, {able} of which work here")
    click.echo("`--faults half-working` runs these instead, one after the other:")
    for name, promise in FAULTS.items():
        click.echo(f"{'parts':8} {name:22} {promise}")


def _chosen(
    faults: str | None, capabilities: Capabilities, *, only_possible: bool
) -> tuple[Kind, ...]:
    """Return the kinds of faults to use.

    Raises a usage error for an unknown one, and a failure for one that was requested by name and
    does not work here.
    """
    if faults is None:
        return tuple(
            kind for kind in CATALOGUE.values() if not capabilities.missing_reason(kind.needs)
        )
    chosen = []
    for name in dict.fromkeys(part.strip() for part in faults.split(",") if part.strip()):
        if name not in CATALOGUE:
            raise click.UsageError(f"there is no fault {name!r}; --list-faults shows all")
        lacking = capabilities.missing_reason(CATALOGUE[name].needs)
        if lacking and only_possible:
            continue
        if lacking:
            raise click.ClickException(f"the fault {name} does not work here: {lacking}")
        chosen.append(CATALOGUE[name])
    if not chosen:
        raise click.UsageError("--faults names none that works here")
    return tuple(chosen)


def _again(options: RunOptions, seed: int) -> str:
    """Return the command line that tries the same again."""
    words = ["--nodes", str(options.nodes), "--seed", str(seed), "--rate", str(options.rate)]
    words += [] if options.exchange is ExchangeKind.REAL else ["--kind", options.exchange]
    words += [] if options.profile == "default" else ["--profile", options.profile]
    words += ["--rootless"] if options.rootless else []
    words += ["--faults", options.faults] if options.faults else []
    words += ["--times", str(options.times)] if options.times else []
    words += ["--without-fdatasync"] if options.without_fdatasync else []
    return invocation("real", "--minutes", f"{options.minutes_most:g}", *words)

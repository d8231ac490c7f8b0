"""Measures a whole exchange with a crowd, and one with a tenth of it, in interleaved runs.

`ARGS="--alone --rounds 1 JOINT ..."` shortens it. At the default `SIZE=1`, the exchange has
a million wallets, 20,000 markets and a year of history. It runs with protection, a vault on the
development chain, PostgreSQL, a recorder, a market maker and a claimer. Settlers work until the
first wallets have withdrawn; the chain does not have the deposits of the others.
"""

import json
import resource
import time
from collections.abc import Callable, Coroutine, Sequence
from contextlib import ExitStack
from statistics import median
from typing import Any, Final, NamedTuple

import click
import uvloop

from quorumbook.cluster.runtime.output.console import print_table
from tests.benchmarks.crowd import private_joints, public_joints
from tests.benchmarks.crowd.exchange import Exchange, crowded_exchange
from tests.benchmarks.crowd.goals import Figures
from tests.benchmarks.crowd.report import Line, columns, verdicts
from tests.benchmarks.crowd.size import Size
from tests.support.history.postgresql_server import find_programs
from tests.support.web.caching_proxy import find_nginx


class Joint(NamedTuple):
    """One measurement."""

    measure: Callable[[Exchange], Coroutine[Any, Any, Figures]]
    is_compared: bool = True
    """Otherwise it runs once, and only in the large exchange."""


JOINTS: Final = {
    one.measure.__name__: one
    for one in (
        Joint(private_joints.portfolio),
        Joint(public_joints.visits),
        Joint(public_joints.lists),
        Joint(public_joints.viewers),
        Joint(public_joints.embeds, is_compared=False),
        Joint(private_joints.logins),
        Joint(public_joints.idle, is_compared=False),
        Joint(private_joints.positions),
        Joint(private_joints.leaderboard),
        Joint(private_joints.revenue),
        Joint(private_joints.support),
        Joint(private_joints.claims, is_compared=False),
        Joint(private_joints.requotes),
        Joint(public_joints.overload, is_compared=False),
        Joint(public_joints.processes, is_compared=False),
    )
}


@click.command()
@click.option(
    "--size",
    envvar="SIZE",
    default=1.0,
    show_default=True,
    type=click.FloatRange(0.001, 1),
    help="Share of a million wallets, 20,000 markets and a year.",
)
@click.option("--alone", is_flag=True, help="Start no second exchange with a tenth of the size.")
@click.option("--rounds", default=3, show_default=True, type=click.IntRange(1))
@click.argument("joints", nargs=-1, type=click.Choice([*JOINTS]))
def main(*, size: float, alone: bool, rounds: int, joints: tuple[str, ...]) -> None:
    """Measure the joints that are named, or all. The last line is everything as JSON."""
    if find_programs() is None or find_nginx() is None:
        raise click.ClickException("first run `apt install postgresql nginx-light`")
    if not alone and size < 0.01:
        raise click.UsageError("a size below 0.01 needs --alone")
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    sizes, began = [Size(size), *([] if alone else [Size(size / 10)])], time.monotonic()
    with ExitStack() as ending:
        exchanges = [ending.enter_context(crowded_exchange(one)) for one in sizes]
        lines = [line for name in joints or JOINTS for line in measure(name, exchanges, rounds)]
    print_table("; a tenth: ".join(map(str, sizes)), columns(), [one.cells() for one in lines])
    click.echo("\n".join([*verdicts(lines), f"It took {(time.monotonic() - began) / 60:.0f} min."]))
    click.echo(json.dumps({one.goal.name: [one.figure, one.tenth] for one in lines}))


def measure(name: str, exchanges: Sequence[Exchange], rounds: int) -> list[Line]:
    """Return the medians of a joint. The machine's speed varies, so the exchanges take turns."""
    joint = JOINTS[name]
    if not joint.is_compared:
        exchanges, rounds = exchanges[:1], 1
    found = [[uvloop.run(joint.measure(one)) for one in exchanges] for _ in range(rounds)]
    lines = [
        Line(goal, *(median(one[goal] for one in own) for own in zip(*found, strict=True)))
        for goal in found[0][0]
    ]
    for line in lines:
        click.echo("  ".join(filter(None, line.cells())), err=True)
    return lines

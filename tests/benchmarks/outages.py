"""How many simulated reboots, power losses and network outages settle again without a person."""

import click

from quorumbook.chaos.simulation import quiet_logs
from tests.support.chaos.retail_outages import OUTAGES, run_outage


@click.command()
@click.option("--nodes", type=click.IntRange(3, 5), default=3)
@click.option("--outages", type=click.IntRange(1), default=100)
@click.option("--limit", type=click.IntRange(0), default=1_000, help="On late fills, in USDC.")
def main(nodes: int, outages: int, limit: int) -> None:
    """Print how many settle with the limit, and how many of them did not use it."""
    quiet_logs.silence()
    found = [run_outage(seed, nodes, limit * 10**6) for seed in range(outages)]
    for name in (*(one.__name__ for one in OUTAGES), "all"):
        runs = [one for one in found if name in {one.outage, "all"}]
        spent = [one.spent for one in runs if one.has_settled]
        click.echo(
            f"{name}: {len(spent)} of {len(runs)} settle, {spent.count(0)} without the limit; "
            f"a node used at most {max(spent, default=0) / 1e6:g} USDC"
        )
    click.echo(f"seeds that wait: {[at for at, one in enumerate(found) if not one.has_settled]}")


if __name__ == "__main__":
    main()

"""`quorumbook config`: checks a node's configuration file, and changes limits of the venue."""

from pathlib import Path

import click
import msgspec

from quorumbook.client import Client
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.values import USDC
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.local.deployment import genesis_limits, open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.venue.trading_rules import rules_in_force, switch_rules
from quorumbook.config import load_node, load_profile, profile_names
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.limits import LIMIT_RANGES, Limit


@click.group("config", short_help="check a node's configuration, set limits of the venue")
def command() -> None:
    """Check a node's configuration file, and change the limits of the venue.

    Limits apply to all nodes and are stored in the log.

    Example: quorumbook config check .quorumbook/node-1/node.toml
    """


@command.command("check", short_help="check a configuration file or profile")
@click.argument("file", type=click.Path(path_type=Path), required=False)
@click.option(
    "--profile",
    type=click.Choice(profile_names()),
    help="Check a built-in profile instead of a file.",
)
@prints_result
def check(file: Path | None, profile: str | None) -> Result:
    """Check a node's configuration FILE, or a profile, and print all resulting settings.

    Exits with code 1 and names the error if the file is not valid.

    Example: quorumbook config check --profile production
    """
    if (file is None) == (profile is None):
        raise click.UsageError("give either a FILE or --profile")
    with failures_explained():
        if file is not None:
            settings = msgspec.to_builtins(load_node(file))
        else:
            assert profile is not None
            settings = msgspec.to_builtins(load_profile(profile))
            settings["genesis"] = {
                limit.name.lower(): value
                for limit, value in zip(Limit, genesis_limits(profile), strict=True)
            }
    return Result(
        settings,
        Table(("setting", "value"), sorted(_flat("", settings)), str(file or f"profile {profile}")),
    )


@command.command("limit", short_help="change a limit of the venue")
@click.argument("name", type=click.Choice([limit.name.lower() for limit in Limit]))
@click.argument("value", type=click.IntRange(0, (1 << 63) - 1))
@data_option
@prints_result
def set_limit(name: str, value: int, *, data: Path) -> Result:
    """Set the venue's limit NAME to VALUE.

    All nodes apply it at the same log index. `quorumbook config limits` lists all limits.

    Example: quorumbook config limit resolver_quorum 2
    """
    limit = Limit[name.upper()]
    index = trade(data, lambda client: client.admin.configure(limit, value)).log_index
    return Result(
        {"limit": name, "value": value, "log_index": index},
        f"{name} is {value} as of log index {index}",
    )


@command.command("limits", short_help="list the venue's limits")
@data_option
@prints_result
def show_limits(*, data: Path) -> Result:
    """List the venue's limits with their current values and valid ranges.

    Example: quorumbook config limits
    """
    found = read(data, lambda client: client.queries.status(linearizable=True))
    limits = [(limit.name.lower(), found.limits[limit], LIMIT_RANGES[limit]) for limit in Limit]
    rows = [(name, value, one.least, one.most) for name, value, one in limits]
    return Result(
        {name: value for name, value, _ in limits}, Table(("limit", "value", "least", "most"), rows)
    )


@command.command("late-limit", short_help="let late trades settle without a person")
@click.argument("amount", type=USDC)
@data_option
@prints_result
def late_limit(amount: int, *, data: Path) -> Result:
    """Let nodes confirm late fills and cancels by themselves, up to AMOUNT USDC in 24 hours.

    With signed commands, an order that is on its way during an outage stops settlement until
    administrators accept it. A thief on a node could gain AMOUNT a day. It is 0 at first.

    Example: quorumbook config late-limit 1000
    """

    async def work(client: Client) -> int:
        return (await client.admin.set_late_limit(amount)).log_index

    index = trade(data, work)
    return Result(
        {"late_limit": amount, "log_index": index},
        f"the limit on late fills is {usdc(amount)} USDC in 24 hours, as of log index {index}",
    )


@command.command("rules", short_help="show the trading rules, or switch to newer ones")
@click.argument("version", type=click.IntRange(min=1), required=False)
@data_option
@prints_result
def rules(version: int | None, *, data: Path) -> Result:
    """Show the trading rules that apply, or switch to the newer rules VERSION.

    `quorumbook upgrade` switches by itself, once every program runs the new release. This command
    checks only that all nodes run and support the rules. There is no way back.

    Example: quorumbook config rules
    """
    with failures_explained():
        statuses = poll_status(open_deployment(data))
    newest = {number: 0 if one is None else one.rules.newest for number, one in statuses.items()}
    current = rules_in_force(statuses.values())
    if version is None:
        rows = [(number, supported or "no answer") for number, supported in newest.items()]
        table = Table(("node", "supports rules up to"), rows)
        return Result({"rules": current, "newest": newest}, f"rules {current} apply", table)
    if version <= current:
        raise click.ClickException(f"rules {current} apply already, and there is no way back")
    if version > NEWEST_RULES:
        raise click.ClickException(f"this version of Quorumbook knows rules 1 to {NEWEST_RULES}")
    lacking = [str(number) for number, supported in newest.items() if supported < version]
    if lacking:
        raise click.ClickException(
            f"not running, or without support for rules {version}: node {', '.join(lacking)}; "
            "start or upgrade it first"
        )
    index = trade(data, lambda client: switch_rules(client, version))
    return Result(
        {"rules": version, "log_index": index}, f"rules {version} apply after log index {index}"
    )


def _flat(path: str, value: object) -> list[tuple[str, str]]:
    if isinstance(value, dict):
        return [
            row
            for key, inner in value.items()
            for row in _flat(f"{path}.{key}" if path else key, inner)
        ]
    if isinstance(value, list):
        return [
            row for number, inner in enumerate(value) for row in _flat(f"{path}[{number}]", inner)
        ]
    return [(path, str(value))]

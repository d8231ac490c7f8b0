"""`quorumbook settlement claimer`: claims payable withdrawals for their owners."""

import asyncio
from functools import partial
from pathlib import Path
from typing import Final

import click
from click.core import ParameterSource

from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.amounts import Amount
from quorumbook.cluster.cli.commands.options.key_options import wallet_option
from quorumbook.cluster.cli.commands.options.values import USDC
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.settlement.vault_options import Access, address, place_options
from quorumbook.cluster.operations.deploy.claimer import DAILY_GAS, RELAY_LEAST, key_file
from quorumbook.cluster.operations.deploy.plan import LEAST

_FILE: Final = click.Path(dir_okay=False, path_type=Path)
_WEI: Final = 10**18


@click.command("claimer", short_help="claim payable withdrawals for their owners, until stopped")
@wallet_option(
    help="File with a key that holds only ETH for gas. Default: claimer/gas.key in --data.",
)
@click.option(
    "--least",
    type=USDC,
    default=LEAST,
    show_default=True,
    help="Smallest withdrawal to claim, in USDC. Owners claim smaller ones themselves.",
)
@click.option(
    "--daily-gas",
    type=Amount("eth", _WEI, 100 * _WEI),
    default=DAILY_GAS,
    show_default=True,
    help="ETH to spend at most from one midnight in UTC to the next.",
)
@click.option(
    "--state",
    type=_FILE,
    help="File that keeps what was spent today. Default: budget.json beside the key.",
)
@click.option(
    "--relay",
    is_flag=True,
    help="Also pay the gas of deposits and transfers that wallets sign. Web processes send them "
    "to the address of --metrics.",
)
@click.option(
    "--relay-least",
    type=USDC,
    default=RELAY_LEAST,
    show_default=True,
    help="Smallest payment to relay, in USDC.",
)
@click.option(
    "--relay-per-wallet",
    type=click.IntRange(1),
    default=10,
    show_default=True,
    help="Payments to relay in a day for one wallet.",
)
@click.option(
    "--relay-per-network",
    type=click.IntRange(1),
    default=100,
    show_default=True,
    help="Payments to relay in a day for one IP network.",
)
@click.option(
    "--relay-daily-gas",
    type=Amount("eth", _WEI, 100 * _WEI),
    default=DAILY_GAS,
    show_default=True,
    help="ETH to spend on them at most in a day, on top of --daily-gas.",
)
@metrics_option
@place_options
@json_option
def claimer(
    *,
    access: Access,
    key: Path | None,
    least: int,
    daily_gas: int,
    state: Path | None,
    relay: bool,
    relay_daily_gas: int,
    metrics: Address | None,
    as_json: bool,
    **relay_limits: int,
) -> None:
    """Have the vault pay each withdrawal as soon as it is payable, until stopped.

    The vault pays only the owner, so the key can take nobody's USDC. The claimer may be killed at
    any time. Several can run at once, each with its own key and state.

    Example: quorumbook settlement claimer --wallet gas.key --least 5 --daily-gas 0.002
    """
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.running import until_stopped
    from quorumbook.cluster.services.settlement.claimer.budget import Budget, open_budget
    from quorumbook.cluster.services.settlement.claimer.claimer import Claimer
    from quorumbook.cluster.services.settlement.claimer.metrics import ClaimerMetrics
    from quorumbook.cluster.services.settlement.claimer.relay_limits import Limits, RelayCounts
    from quorumbook.cluster.services.settlement.claimer.relay_requests import relay_pages
    from quorumbook.cluster.services.settlement.claimer.relayer import Relayer
    from quorumbook.cluster.services.settlement.claimer.running import keep_claiming
    from quorumbook.cluster.services.settlement.signers.key_signers import read_key
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    _check_relay_options(relay=relay, has_port=metrics is not None)
    log_to_output(as_json=as_json)
    with failures_explained(SignerError):
        (url, vault), key = access.place, key or key_file(access.data)
        address(vault)
        secret, state = read_key(key), state or key.with_name("budget.json")
        with open_budget(state, daily_gas) as budget:
            own, relayer = Claimer(secret, budget, least), None
            if relay:
                limits = Limits(*(relay_limits[f"relay_{name}"] for name in Limits._fields))
                counts = RelayCounts(state.with_suffix(".relay-counts.json"), limits)
                gas = Budget(state.with_suffix(".relay-gas.json"), relay_daily_gas)
                relayer = Relayer(secret, gas, counts, kept=daily_gas // 2)
            work = partial(keep_claiming, own, url, vault, relayer)
            figures = ClaimerMetrics(own.status, budget, relayer)
            pages = relay_pages(relayer) if relayer else None
            asyncio.run(until_stopped(work, figures, metrics, pages))


def _check_relay_options(*, relay: bool, has_port: bool) -> None:
    context = click.get_current_context()
    for name in context.params:
        is_given = context.get_parameter_source(name) is not ParameterSource.DEFAULT
        if name.startswith("relay_") and is_given and not relay:
            raise click.UsageError(f"--{name.replace('_', '-')} needs --relay")
    if relay and not has_port:
        raise click.UsageError("--relay needs --metrics HOST:PORT, where web processes reach it")

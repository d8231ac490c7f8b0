"""`quorumbook keys approve`: an owner's wallet lets a broker trade within a budget."""

import time
from pathlib import Path
from typing import Any

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import MARKET_OR_ALL
from quorumbook.cluster.cli.commands.options.subjects import public_key
from quorumbook.cluster.cli.commands.options.values import NUMBER, USDC
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.node.domain.commands import EVENT_ENTRY, MAX_SLOT
from quorumbook.node.domain.units import MAX_SUPPLY, NANOSECONDS_PER_SECOND

_HOUR_NS = 3_600 * NANOSECONDS_PER_SECOND


@click.command("approve", short_help="let a broker trade for an account, within a budget")
@click.argument("broker", required=False)
@click.option(
    "--wallet",
    type=click.Path(path_type=Path),
    required=True,
    help="File with the private key of the address that owns the account: 64 hexadecimal digits.",
)
@click.option(
    "--spend",
    type=USDC,
    default="500",
    show_default=True,
    help="Most that its orders may cost within any period, in USDC.",
)
@click.option(
    "--hours",
    type=click.IntRange(1, 366 * 24),
    default=24,
    show_default=True,
    help="Length of the period.",
)
@click.option(
    "--days",
    type=click.IntRange(1, 3_650),
    default=90,
    show_default=True,
    help="Days until the approval expires.",
)
@click.option("--order-value", type=USDC, help="Largest order, in USDC.")
@click.option("--market", "markets", type=MARKET_OR_ALL, multiple=True, help="Only this market.")
@click.option("--event", "events", type=NUMBER, multiple=True, help="Only this event's markets.")
@click.option(
    "--slot",
    type=click.IntRange(0, MAX_SLOT),
    default=0,
    help="A slot above 0 is a separate budget, for the API keys of that slot.",
)
@click.option("--account", type=NUMBER, help="Approve it for this subaccount.")
@click.option("--no-withdrawals", is_flag=True, help="It may not send cash to the wallet.")
@click.option("--nonce", type=click.IntRange(1, 2**63 - 1), help="As for `keys register`.")
@data_option
@prints_result
def approve(broker: str | None, wallet: Path, *, data: Path, **chosen: Any) -> Result:  # noqa: ANN401 - the options above
    """Let BROKER trade for an account, with a signature of its owner's wallet.

    BROKER is the name of a key in the cluster's folder, or the 64 hexadecimal digits of a public
    key. By default it is the key of the cluster's web process. A new approval replaces the one in
    its slot. `quorumbook risk agents` lists approvals, and `quorumbook risk revoke` ends one.

    Example: quorumbook keys approve --wallet alice-wallet.key --spend 1000
    """
    from quorumbook.client import ClientError
    from quorumbook.client.approvals import ApprovalTerms
    from quorumbook.cluster.operations.deploy.web import broker_public_key
    from quorumbook.cluster.services.settlement.procedures import wallet_registration

    with failures_explained(ClientError):
        terms = ApprovalTerms(
            broker=public_key(data, broker) if broker else broker_public_key(data),
            spend=chosen["spend"],
            expiry_ns=time.time_ns() + chosen["days"] * 24 * _HOUR_NS,
            window_ns=chosen["hours"] * _HOUR_NS,
            order_value=MAX_SUPPLY if chosen["order_value"] is None else chosen["order_value"],
            slot=chosen["slot"],
            allowed=(*chosen["markets"], *(one | EVENT_ENTRY for one in chosen["events"])),
            may_withdraw=not chosen["no_withdrawals"] and not chosen["slot"],
        )
        where = (chosen["account"] or 0, chosen["nonce"] or 0)
        done = wallet_registration.approve(data, wallet, terms, *where)
    return Result(
        {"slot": terms.slot, "expiry_ns": terms.expiry_ns, **done._asdict()},
        f"{broker or 'the web process'} may spend {usdc(terms.spend)} USDC of account "
        f"{done.account} in {chosen['hours']} hours, for {chosen['days']} days",
    )

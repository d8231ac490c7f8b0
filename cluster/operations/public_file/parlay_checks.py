"""What the table `[parlays]` of a valid public file may still get wrong."""

from collections.abc import Iterator

from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, Mistake
from quorumbook.cluster.runtime.local.deployment import genesis_limits
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.services.markets.sports.parlay_settings import parlay_settings
from quorumbook.node.confirmation.late_entries import share_of
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC


def errors_of_parlays(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield what `check`, `launch` and `apply` refuse."""
    if not file.parlays:
        return
    hosts = file.hosts
    if (maker := hosts.maker or hosts.recorder) in {*hosts.web, hosts.proxy}:
        reason = (
            f"the house would run on the web server {maker}, where a thief could sell parlays to "
            "users at any price. Name another server as `maker` under [hosts]. If the maker "
            "already runs there, `launch --change` moves it"
        )
        yield "parlays", reason
    most = genesis_limits(file.profile, file.limits)[Limit.POSITIONS_PER_ACCOUNT]
    if file.open_parlays > most:
        reason = (
            f"the house needs a position for each of {file.open_parlays} parlays, and "
            f"`positions_per_account` is {most}: lower this, or raise that under [limits]"
        )
        yield "parlays.open_parlays", reason


def warnings_of_parlays(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield the risks that founders may accept."""
    share = share_of(file.late_limit * MICRO_USDC_PER_USDC, len(file.hosts.nodes))
    if file.parlays and 0 < share < parlay_settings(file.parlays).bet_payout:
        reason = (
            f"it is above a node's share of `late_limit`, {usdc(share)} USDC. So one parlay just "
            "before an outage can make withdrawals wait for administrators"
        )
        yield "parlays.bet_payout", reason

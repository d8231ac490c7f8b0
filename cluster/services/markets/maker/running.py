"""The maker's process: it gets its key, quotes until it is stopped, and takes its orders along."""

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

import structlog

from quorumbook.client import Client, ClientError
from quorumbook.client.errors import LoginRefusedError, NotRegisteredError
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.client.wallet import KeyRegistry, Wallet
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.directory import Directory
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker.funding import NO_ACCOUNT, cash_needed
from quorumbook.cluster.services.markets.maker.house.house import House
from quorumbook.cluster.services.markets.maker.maker import Maker, MakerStatus
from quorumbook.cluster.services.markets.maker.wallet import MakerKeys
from quorumbook.cluster.services.markets.maker_settings import maker_settings
from quorumbook.cluster.services.markets.resolvers.sources import check_readable
from quorumbook.node.domain.codes import Code

RETRY_SECONDS: Final = 5.0
_LEAVE_SECONDS: Final = 2.0
_log = structlog.get_logger()


class Exchange(NamedTuple):
    """Where the maker trades."""

    nodes: Sequence[tuple[str, int]]
    authorities: Path | None
    vault: tuple[int, bytes]
    """Its chain ID and address, which the wallet signs; zeros if there is none."""
    database: str = ""
    """Where the house publishes its legs."""


async def make_markets(
    exchange: Exchange,
    wallet: Wallet,
    file: MarketsFile,
    status: MakerStatus,
    ledger: Path | None = None,
    directory: Directory | None = None,
) -> None:
    """Quote until cancelled. Raises DeploymentError if the process cannot go on."""
    # By default, a source that cannot be read here costs only its own markets their quotes.
    if maker_settings(file.maker).follow:
        check_readable(file)
    nodes = KnownNodes.of(exchange.nodes)
    keys = MakerKeys(KeyRegistry(nodes, tls=exchange.authorities), wallet, exchange.vault)
    client = Client(nodes, keys.key, tls=exchange.authorities, two_nodes=True)
    maker = Maker(client, file, status, ledger, directory, wallet=wallet.address)
    of_house = Client(nodes, keys.key, tls=exchange.authorities, two_nodes=True)
    parts, cash = [maker.run], cash_needed(file)
    if parlays := file.parlays:
        parts.append(
            House(of_house, parlays, maker.leg_values, exchange.database, status.house).run
        )
        cash += parlays.cash
    for note in file.notes:
        _log.info("markets_file_note", note=note)
    try:
        deposit = f"deposit {usdc(cash) + ' ' if cash else ''}USDC for 0x{wallet.address.hex()}"
        await _take_over(keys, client, deposit, status)
        _log.info("maker_started", address=f"0x{wallet.address.hex()}", needs=usdc(cash))
        try:
            await _run_all(parts)
        finally:
            with suppress(ClientError, TimeoutError):  # Orders that stay keep the bound.
                await asyncio.wait_for(client.orders.cancel_all(), _LEAVE_SECONDS)
            await maker.close()
    except LoginRefusedError as error:
        raise DeploymentError(
            f"the maker's key has ended: another maker runs with this wallet, or the cluster was "
            f"restored ({error})"
        ) from error
    finally:
        await asyncio.gather(client.close(), of_house.close())


async def _run_all(parts: Sequence[Callable[[], Coroutine[None, None, None]]]) -> None:
    """Run until one part fails, and raise its own error, which a task group would wrap."""
    tasks = [asyncio.create_task(one()) for one in parts]
    try:
        await asyncio.gather(*tasks)
    finally:
        for task in tasks:
            if not task.cancelling():  # A second cancellation would interrupt its clean-up.
                task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


async def _take_over(keys: MakerKeys, client: Client, deposit: str, status: MakerStatus) -> None:
    """Become the only one who trades for the wallet. Wait for the cluster and for an account."""
    while True:
        try:
            await keys.register()
            await keys.revoke_others(client)
        except ClientError as error:
            trouble = str(error)
            code = error.code if isinstance(error, NotRegisteredError) else None
            if code is Code.DOMAIN_INVALID:
                raise DeploymentError(
                    "the exchange has another vault: name it with --vault CHAIN_ID:ADDRESS"
                ) from error
            if code is Code.KEY_REVOKED:
                raise DeploymentError("another maker has started with this wallet") from error
            if code is Code.UNKNOWN_ACCOUNT:
                trouble = f"{NO_ACCOUNT}: {deposit}"
            if trouble != status.trouble:
                _log.warning("maker_waits", reason=trouble)
            status.trouble = trouble
            await asyncio.sleep(RETRY_SECONDS)
        else:
            return

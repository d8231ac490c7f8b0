"""The composition root of a settler: its clients, its chain, its keys, and its end."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from pathlib import Path

import structlog

from quorumbook.client import Client, load_key
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.runtime.chain.lookups.freeze import confirming_urls
from quorumbook.cluster.runtime.chain.web3_chain import Settings, Web3Chain
from quorumbook.cluster.runtime.local.deployment import GENESIS_CLUSTER_ID
from quorumbook.cluster.runtime.service.running import until_stopped
from quorumbook.cluster.runtime.service.traces import exporting_traces
from quorumbook.cluster.services.settlement.settler import idling
from quorumbook.cluster.services.settlement.settler.backup_wait import BackupFolders, BackupWait
from quorumbook.cluster.services.settlement.settler.batch_files import BatchFiles
from quorumbook.cluster.services.settlement.settler.metrics import GasPrice, SettlerMetrics
from quorumbook.cluster.services.settlement.settler.replica_keys_copy import keep_replica_keys
from quorumbook.cluster.services.settlement.settler.root_verifier import Resources
from quorumbook.cluster.services.settlement.settler.settler import (
    PollIntervals,
    Settler,
    SettlerMachine,
    SettlerSettings,
)
from quorumbook.cluster.services.settlement.settler.stopper import Stopper
from quorumbook.cluster.services.settlement.settler.venue_client import SdkVenueClient
from quorumbook.cluster.services.settlement.signers.key_signers import open_signer, private_key
from quorumbook.config import ConfigError, NodeConfig, SettlerConfig, fast_deposits, load_node
from quorumbook.config.settler import EVERY_MS
from quorumbook.contracts.addresses import AddressError, parse_address
from quorumbook.contracts.devchain.accounts import CHAIN_ID
from quorumbook.node.domain.identifiers import CLUSTER_ID_SIZE
from quorumbook.node.membership.members_file import current_members
from quorumbook.node.telemetry.trace_exporter import TraceExporter
from quorumbook.node.tls.files import AUTHORITIES, FOLDER

_QUIET_LOOKS = 6
_log = structlog.get_logger()


async def run(config: SettlerConfig) -> None:
    """Run a settler until SIGTERM or SIGINT. Raises SignerError, ConfigError, ClientError."""
    node = load_node(Path(config.node))
    with exporting_traces("settler", str(node.number)) as exporter:
        await _run(config, node, exporter)


async def _run(config: SettlerConfig, node: NodeConfig, exporter: TraceExporter | None) -> None:
    signers = [await open_signer(one) for one in (config.signer, config.next_signer) if one]
    async with opened(config) as (chain, exchange):
        _check_deposits(config, chain)
        _warn_unless_freeze_halts(config)
        ledger = Path(config.ledger) if config.ledger else None
        every_s = config.every_ms / 1_000
        is_local = config.chain.chain_id == CHAIN_ID and config.chain.deposits == "final"
        pace = PollIntervals(every_s, idles=is_local and every_s < idling.LOOK_S)
        if config.every_ms == EVERY_MS:  # Other values keep the timing that was chosen with them.
            pace = PollIntervals(pace.every_s, quiet_looks=_QUIET_LOOKS)
        announcements, chosen = Path(config.announcements), config.chain
        settings = SettlerSettings(chosen.depth, chosen.deposits, pace, ledger, announcements)
        machine = SettlerMachine(
            # In a thread, so that sessions and health checks go on during a large batch.
            Resources(BatchFiles(Path(config.batches)), asyncio.to_thread),
            BackupWait(BackupFolders(Path(node.data).parent), 60 * config.backup_wait_minutes),
            Stopper(partial(_stoppers_client, node, Path(config.stopper))),
            exporter=exporter,
        )
        settler = Settler(chain, exchange, signers, machine, settings)
        price = GasPrice(lambda: chain.gas_price, config.chain.fee_max)
        metrics = SettlerMetrics(settler, _cluster_id(Path(node.data)), price)
        addresses = ["0x" + signer.address.hex() for signer in signers]

        async def work() -> None:
            vault = config.chain.vault
            _log.info("settler_started", node=node.number, signers=addresses, vault=vault)
            copying = asyncio.create_task(
                keep_replica_keys(Path(node.data), Path(config.key).parent)
            )
            try:
                await settler.run()
            finally:
                copying.cancel()

        port = config.http_port
        await until_stopped(work, metrics, None if port is None else (node.own.host, port))
        _log.info("settler_stopped", node=node.number)


def _check_deposits(config: SettlerConfig, chain: Web3Chain) -> None:
    if config.chain.deposits == "fast":
        try:
            fast_deposits.require_possible(config.chain.chain_id, chain.inbox.opinions)
        except ValueError as error:
            raise ConfigError("chain.deposits", str(error)) from None


def _warn_unless_freeze_halts(config: SettlerConfig) -> None:
    """Say so now: when a vault is frozen, nobody reads alarms any more."""
    if not confirming_urls(config.chain.urls, config.chain.chain_id):
        _log.warning("freeze_would_not_halt", reason="it needs providers of two companies")
    elif config.chain.chain_id != CHAIN_ID and not Path(config.stopper).exists():
        _log.warning("freeze_would_not_halt", reason=f"there is no key {config.stopper}")


def _stoppers_client(node: NodeConfig, key: Path) -> Client:
    members = [member.client for member in current_members(node)]
    return Client(KnownNodes(members), load_key(key), tls=_authorities(node))


def _authorities(node: NodeConfig) -> Path | None:
    return Path(node.data) / FOLDER / AUTHORITIES if node.tls.clients else None


@asynccontextmanager
async def opened(config: SettlerConfig) -> AsyncIterator[tuple[Web3Chain, SdkVenueClient]]:
    """Open the chain and the venue for a settler, and close both at the end."""
    node, key = load_node(Path(config.node)), load_key(Path(config.key))
    everyone = KnownNodes([member.client for member in current_members(node)])
    own = [(node.own.host, node.own.client_port)]
    async with AsyncExitStack() as ending:
        tls = _authorities(node)
        exchange = SdkVenueClient(lambda: Client(everyone, key, tls=tls), Client(own, key, tls=tls))
        ending.push_async_callback(exchange.close)
        chain = open_chain(config)
        ending.push_async_callback(chain.close)
        yield chain, exchange


def open_chain(config: SettlerConfig) -> Web3Chain:
    """Return the vault that a configuration names. Raises ConfigError, SignerError."""
    chain = config.chain
    try:
        vault = parse_address(chain.vault)
    except AddressError as error:
        raise ConfigError("chain.vault", str(error)) from error
    settings = Settings(
        urls=chain.urls,
        chain_id=chain.chain_id,
        vault=vault,
        first_block=chain.first_block,
        fee_max=chain.fee_max,
        timeout_s=chain.timeout_ms / 1_000,
        logs_range=chain.logs_range,
        agree=chain.agree,
    )
    return Web3Chain(settings, private_key(config.sender) if config.sender else None)


def _cluster_id(data: Path) -> str:
    """Return the id of a node's cluster, or nothing if its folder cannot be read from here."""
    try:
        genesis = (data / "genesis.bin").read_bytes()
    except OSError:
        return ""
    return genesis[GENESIS_CLUSTER_ID : GENESIS_CLUSTER_ID + CLUSTER_ID_SIZE].hex()

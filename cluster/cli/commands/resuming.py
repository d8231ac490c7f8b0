"""The check with which each vote ends the halt of a restored exchange."""

from contextlib import suppress
from pathlib import Path

import click
import msgspec

from quorumbook.client import Client
from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.settlement.vault_options import joined_urls
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.local.deployment import node_folders
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups.restore_point import RestorePoint, read_point, write_point
from quorumbook.cluster.services.settlement.bound_vault import bound_vault, settlers_providers
from quorumbook.config.chain_providers import must_agree, provider_urls
from quorumbook.config.settler import is_http_address
from quorumbook.node.domain import commands
from quorumbook.node.domain.terms import PauseLevel, PauseScope

_TRIES = 3
providers_option = click.option(
    "--rpc",
    envvar="QUORUMBOOK_RPC",
    multiple=True,
    callback=joined_urls,
    help="After a restore: URL of a chain node. Default: the one that the folder has on record.",
)


def require_agreement(data: Path, rpc: str | None) -> bool:
    """End the program unless a restored exchange that is still halted agrees with its vault.

    Return whether there was one to compare.
    """

    async def work(client: Client) -> bool:
        state = await client.vault.state(linearizable=True)
        halt = (PauseScope.VENUE, 0, PauseLevel.HALTED)
        if state is None or halt not in await client.queries.pauses():
            return False
        assert point is not None
        _, agree = settlers_providers(data)
        await _compare(client, state, _chain_nodes(data, rpc), point, agree=agree)
        return True

    with failures_explained():
        point = _point_in(data)
    return point is not None and point.is_halted and read(data, work)


def note_resumed(data: Path) -> None:
    """Let later halts end without the chain. If the folder is read-only, they are checked too."""
    point = _point_in(data)
    if point is not None and point.is_halted:
        with suppress(OSError):
            write_point(data, msgspec.structs.replace(point, is_halted=False))


def ends_halt(vote: VoteRecord) -> bool:
    """Return whether a vote would end a halt of the whole exchange."""
    scope, level = (
        int.from_bytes(vote.body[at - commands.COMMAND_BODY :][:4], "little")
        for at in (commands.PAUSE_SCOPE, commands.PAUSE_LEVEL)
    )
    is_venues = vote.command == commands.PAUSE and scope == PauseScope.VENUE
    return is_venues and level != PauseLevel.HALTED


def _point_in(data: Path) -> RestorePoint | None:
    """Return the last restore. An operator may have got only the nodes' folders."""
    points = filter(None, map(read_point, (data, *node_folders(data))))
    return max(points, key=lambda one: one.restored_ns, default=None)


def _chain_nodes(data: Path, rpc: str | None) -> tuple[str, ...]:
    bound = bound_vault(data)
    urls = provider_urls(rpc or (bound.url if bound else ""))
    if not urls or not all(map(is_http_address, urls)):
        raise DeploymentError(
            "a restored exchange is compared with its vault before it resumes: give the http:// "
            "or https:// URL of a chain node with --rpc or in QUORUMBOOK_RPC"
        )
    return urls


async def _compare(
    client: Client, state: VaultRecord, urls: tuple[str, ...], point: RestorePoint, *, agree: bool
) -> None:
    from quorumbook.cluster.runtime.chain.vault_chain import ChainError
    from quorumbook.cluster.runtime.chain.web3_chain import Settings, Web3Chain
    from quorumbook.cluster.services.settlement.alarms import Alarm
    from quorumbook.cluster.services.settlement.procedures.restored import (
        compare_with_vault,
        require_current,
    )
    from quorumbook.contracts.deploy import DEVELOPMENT_CHAINS

    chain = Web3Chain(
        Settings(
            urls=urls,
            chain_id=state.chain_id,
            vault=state.address,
            tries=_TRIES,
            may_scan=True,
            agree=True,
            needs_two="always" if must_agree(len(urls), is_wanted=agree) else "never",
        )
    )
    try:
        if state.chain_id not in DEVELOPMENT_CHAINS:  # These may make no block for a long time.
            require_current(await chain.block_time(), point.restored_ns)
        unknown = await compare_with_vault(chain, client.vault, point.log_index)
    except (Alarm, ChainError) as error:
        raise DeploymentError(f"the exchange stays halted: {error}") from error
    finally:
        await chain.close()
    if unknown is not None:
        raise DeploymentError(
            f"the exchange stays halted: {unknown}, so no trade or withdrawal could settle. "
            "Restore a later point. `quorumbook settlement reconcile` shows the differences, and "
            'docs/on-call/restore.md says what to do "If the vault is ahead"'
        )

"""Settlement for a cluster on this machine: a vault, and a settler beside each node.

DATA/chain/           vault.json; of a development chain blocks.jsonl or anvil.json, and its log
DATA/settler-N/       settler.toml, keys (0600), the ledger or batches/, and its log
"""

import shutil
import time
from pathlib import Path
from typing import Final, NamedTuple

import msgspec
from nacl.signing import SigningKey

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.operations.deploy.kinds import require_development_chain
from quorumbook.cluster.operations.deploy.programs import CHAIN, SETTLER
from quorumbook.cluster.operations.deploy.saved_file import planned_settings, read_saved
from quorumbook.cluster.operations.deploy.settler_nodes import follow_nodes, settler_numbers
from quorumbook.cluster.operations.deploy.starter import (
    side_process,
    start_program,
)
from quorumbook.cluster.runtime.local.addresses import in_use, is_free
from quorumbook.cluster.runtime.local.deployment import (
    LOCAL_HOST,
    PORTS_PER_NODE,
    Deployment,
    ensure_key,
)
from quorumbook.cluster.runtime.local.processes import POLL_SECONDS, PROGRESS_SECONDS
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.local.settings_files import write_values
from quorumbook.cluster.runtime.local.side_processes import (
    SideProcess,
    require,
    running,
    start,
    stop_side_processes,
)
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.cluster.runtime.venue.play_money import require_no_play_money
from quorumbook.cluster.services.settlement import development_vault
from quorumbook.cluster.services.settlement.bound_vault import (
    DEVELOPMENT,
    BoundVault,
    bound_vault,
    chain_failures_explained,
    settlers_providers,
    vault_file,
)
from quorumbook.config import Endpoint, fast_deposits
from quorumbook.config.chain_providers import opinions, provider_urls
from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.node.domain import since
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import LIMIT_RANGES, Limit
from quorumbook.node.domain.terms import Role

NONE: Final = "none"
ANVIL: Final = "anvil"
BATCH_SECONDS: Final = 5
"""Of venues on a development chain, whose gas costs nothing."""
METRICS_PORT: Final = SETTLER.port_of(0) - PORTS_PER_NODE
"""Of a settler, from its node's port for clients."""
_FILE: Final = "file:"


class SettlementOptions(NamedTuple):
    """The settlement that a cluster should have, unless it has one."""

    chain: str = NONE
    """`none`, `dev`, `anvil` or a node's address."""
    vault: str = ""
    signers: tuple[str, ...] = ()
    """Where the replicas' keys are, by node: each signs, and pays for gas."""
    version: int = 0
    """Of a vault that is deployed here; 0 for that of the cluster's rules. Only tests choose."""
    withdrawal_delay: int | None = None
    """Of a vault of version 3 that is deployed here, in seconds."""
    deposits: str = ""
    """`final` or `fast`; empty for what the cluster has, or `final`."""


def begin(deployment: Deployment, wish: SettlementOptions) -> None:
    """Start the development chain, if there is one or should be: it loads while nodes start.

    Raises DeploymentError if the options for another chain are incomplete.
    """
    known = bound_vault(deployment.root)
    kind = _development_chain(known, wish)
    if known is None:
        _check_deployment(wish, kind)
    if known is None and kind is None and wish.chain != NONE:
        _check(deployment, wish)
    if known is not None and wish.deposits not in {"", known.deposits}:
        raise DeploymentError(
            f"this exchange began with {known.deposits} deposits. To change that, see "
            "docs/operate/settlement.md, and leave --deposits out"
        )
    if kind and running(deployment.root / "chain") is None:
        if kind == ANVIL:
            _require_anvil()
        if known is not None:  # Settlers have saved a longer chain than there will be.
            stop_side_processes(deployment.root)
        taken = in_use(_chain_end(deployment))
        if taken:
            raise DeploymentError(f"the chain cannot start: its address, {taken}")
        start(_chain(deployment, kind))


def complete(
    deployment: Deployment, wish: SettlementOptions, *, is_protected: bool = False
) -> BoundVault | None:
    """Bind a vault if there is none, and start a settler beside each node. There must be a leader.

    Steps that were done before a crash are not repeated. On a development chain, settlers get a
    stopper's key only if the exchange `is_protected` afterwards, like one with real money.
    """
    vault = bound_vault(deployment.root)
    if vault is None and wish.chain == NONE:
        return None
    kind = _development_chain(vault, wish)
    if kind:
        _await_chain(deployment, kind)
    if vault is not None and not kind:
        _check_providers(settlers_providers(deployment.root)[0] or vault.url, is_new=False)
    if vault is None:
        if not kind:
            wish = wish._replace(vault=_vault_address(wish))
        # Once it is on record, the cluster never starts without it.
        read(deployment.root, lambda client: _require_unfunded(client, wish))
        vault = _found(deployment, kind, wish) if kind else _join(deployment, wish)
        make_folder(deployment.root / "chain")
        replace(vault_file(deployment.root), msgspec.json.encode(vault))
    follow_nodes(deployment)
    numbers = settler_numbers(deployment)
    keys = [_prepare_settler(deployment, number) for number in numbers]
    bound = vault
    trade(deployment.root, lambda client: _bind(client, bound, keys))
    if is_protected or not kind:
        trade(deployment.root, lambda client: _grant_stopper(client, deployment))
    for number in numbers:
        start_program(deployment, SETTLER, n=number)
    return vault


def settlement_names(deployment: Deployment) -> list[str]:
    """Return the folders of the processes that `begin` and `complete` start."""
    vault = bound_vault(deployment.root)
    if vault is None:
        return []
    settlers = [SETTLER.folder.format(n=number) for number in settler_numbers(deployment)]
    return [CHAIN.folder, *settlers] if vault.usdc else settlers


def default_limits_of(root: Path) -> dict[str, int]:
    """Return the limits that a cluster has because of its vault, unless its file names them."""
    vault = bound_vault(root)
    return {"batch_seconds": BATCH_SECONDS} if vault and vault.usdc else {}


def settlement_folders(root: Path) -> set[Path]:
    """Return the folders of the chain and the settlers that exist beside the nodes."""
    return {folder for folder in (root / "chain", *root.glob("settler-*")) if folder.exists()}


def discard_unbound(root: Path, kept: set[Path]) -> None:
    """Delete all settlement folders but `kept`, unless the cluster has a vault on record.

    Their processes must have ended.
    """
    if bound_vault(root) is None:
        for folder in settlement_folders(root) - kept:
            shutil.rmtree(folder, ignore_errors=True)


def _development_chain(known: BoundVault | None, wish: SettlementOptions) -> str | None:
    """Return the development chain that runs here, if any. Options count until there is a vault."""
    if known is not None:
        return known.chain if known.usdc else None
    return wish.chain if wish.chain in {DEVELOPMENT, ANVIL} else None


def _require_anvil() -> None:
    from quorumbook.contracts import anvil

    if anvil.find() is None:
        raise DeploymentError(anvil.MISSING)


def _chain(deployment: Deployment, kind: str) -> SideProcess:
    folder = deployment.root / "chain"
    program, file = ("anvil", "anvil.json") if kind == ANVIL else ("devchain", "blocks.jsonl")
    return side_process(deployment, CHAIN, chain=program, file=folder / file)


def _chain_end(deployment: Deployment) -> Endpoint:
    return Endpoint(LOCAL_HOST, CHAIN.port_of(deployment.base_port))


def _chain_url(deployment: Deployment) -> str:
    return f"http://{_chain_end(deployment)}"


def _await_chain(deployment: Deployment, kind: str) -> None:
    said = began = time.monotonic()
    while is_free(_chain_end(deployment)):
        require(_chain(deployment, kind))
        if time.monotonic() > said + PROGRESS_SECONDS:
            said = time.monotonic()
            print_lines(f"the chain has been loading its blocks for {said - began:.0f} s", err=True)
        time.sleep(POLL_SECONDS)
    if kind == ANVIL:
        from quorumbook.cluster.runtime.chain import wallet

        with chain_failures_explained():
            wallet.make_final(_chain_url(deployment))


def _found(deployment: Deployment, kind: str, wish: SettlementOptions) -> BoundVault:
    """Deploy to the development chain, for replicas whose keys are created here."""
    from quorumbook.cluster.services.settlement.signers.key_signers import (
        KeySigner,
        make_key,
        read_key,
    )
    from quorumbook.contracts.deploy import newest_code
    from quorumbook.contracts.devchain.accounts import CHAIN_ID

    signers = []
    folders = [_settler_folder(deployment, number) for number in deployment.voters]
    for folder in folders:
        file = folder / "signer.key"
        key = read_key(file) if file.exists() else make_key(file)
        signers.append("0x" + KeySigner(key).address.hex())
    url = _chain_url(deployment)
    rules = read(deployment.root, lambda client: client.queries.status()).rules_version
    # Rules 2 tell the vault new closing times, which version 1 does not understand, and only
    # rules 3 make use of version 3.
    version = wish.version or min(rules, DEFAULT_VERSION)
    vault, usdc, fee_owner, *gas_keys = development_vault.deploy(
        url, signers, version, wish.withdrawal_delay
    )
    for folder, gas_key in zip(folders, gas_keys, strict=True):
        replace(folder / "gas.key", gas_key.encode())
    return BoundVault(
        url, CHAIN_ID, vault, fee_owner, usdc, kind, version, revision=newest_code(version).revision
    )


def _check_deployment(wish: SettlementOptions, kind: str | None) -> None:
    """Raise DeploymentError for an option of a new vault that would have no effect."""
    if kind is None and (wish.version or wish.withdrawal_delay is not None):
        raise DeploymentError(
            "--withdrawal-delay needs --chain dev or anvil. On another chain, "
            "it is an option of `quorumbook settlement deploy`"
        )
    if wish.deposits and (kind or wish.chain == NONE):
        raise DeploymentError(
            "--deposits needs --vault, and the URLs of providers as --chain. On a development "
            "chain, deposits always take seconds"
        )
    if wish.withdrawal_delay is not None and wish.version and not _sets_delay(wish.version):
        raise DeploymentError("--withdrawal-delay needs version 3 of the vault")


def _sets_delay(version: int) -> bool:
    from quorumbook.contracts.deploy import newest_code  # It imports web3, which is slow.

    return newest_code(version).sets_delay


def _check(deployment: Deployment, wish: SettlementOptions) -> None:
    named = [signer for signer in wish.signers if signer.startswith(_FILE)]
    if not wish.vault or len(named) != len(deployment.voters):
        raise DeploymentError(
            "name the vault that `quorumbook settlement deploy` made with --vault, and for each "
            "node the key that signs for it and pays its gas: --signer file:PATH, in their order"
        )
    _vault_address(wish)


def _vault_address(wish: SettlementOptions) -> str:
    """Return the vault's address in the form that all records have, however it was typed."""
    from quorumbook.contracts.deploy import address

    with chain_failures_explained():
        return address(wish.vault)


def _join(deployment: Deployment, wish: SettlementOptions) -> BoundVault:
    """Look at a vault that was deployed before, and note where the replicas' keys are."""
    from quorumbook.cluster.runtime.chain import wallet

    with chain_failures_explained():
        chain_id, fee_owner, (version, revision) = wallet.look_at_vault(wish.chain, wish.vault)
    if read(deployment.root, lambda client: client.vault.state(linearizable=True)) is None:
        require_development_chain(chain_id)  # A restored exchange has its vault already.
    _check_providers(wish.chain, is_new=True)
    if wish.deposits == "fast":
        try:
            fast_deposits.require_possible(chain_id, opinions([wish.chain]))
        except ValueError as error:
            raise DeploymentError(str(error)) from None
    for number, signer in zip(deployment.voters, wish.signers, strict=True):
        key = Path(signer.removeprefix(_FILE)).resolve()
        folder = _settler_folder(deployment, number)
        for name in ("signer.key", "gas.key"):
            (folder / name).unlink(missing_ok=True)
            (folder / name).symlink_to(key)
    return BoundVault(
        wish.chain,
        chain_id,
        wish.vault,
        fee_owner,
        version=version,
        deposits=wish.deposits or "final",
        revision=revision,
    )


def _check_providers(providers: str, *, is_new: bool) -> None:
    """Name the providers that lack something. An exchange that has money starts all the same."""
    from quorumbook.cluster.runtime.chain.lookups import provider_needs

    urls = provider_urls(providers)
    lacking = provider_needs.shortcomings(urls)
    if is_new and not provider_needs.are_enough(urls, lacking):
        raise DeploymentError(f"{'; '.join(lacking.values())}. In --chain, {provider_needs.ADVICE}")
    for text in lacking.values():
        print_lines(f"warning: {text}", err=True)


def _settler_folder(deployment: Deployment, number: int) -> Path:
    folder = deployment.root / f"settler-{number}"
    make_folder(folder)
    return folder


def _prepare_settler(deployment: Deployment, number: int) -> SigningKey:
    """Return the key of a node's settler. Its files are created if they do not exist."""
    root, folder = deployment.root, _settler_folder(deployment, number)
    name = f"{folder.name}/settler.toml"
    if not (root / name).exists():
        host = deployment.member(number).host
        values = planned_settings(deployment, read_saved(root))[name]
        if taken := in_use(Endpoint(host, values["http_port"])):
            raise DeploymentError(
                f"settler {number} cannot start: its address for metrics, {taken}"
            )
        write_values(root / name, values)
    return ensure_key(folder / "settler.key")


async def _require_unfunded(client: Client, wish: SettlementOptions) -> None:
    """Raise DeploymentError if the venue would refuse a vault, or has another."""
    state = await client.vault.state(linearizable=True)
    if state is not None and "0x" + state.address.hex() != wish.vault.lower():
        raise DeploymentError(f"the venue is already bound to the vault 0x{state.address.hex()}")
    await require_no_play_money(client)
    if state is None and (await client.queries.treasury()).deposits:
        raise DeploymentError(
            "a vault is bound before the first deposit, and this cluster has money: start it "
            "without --chain, or make a new one by setting QUORUMBOOK_DATA to another folder"
        )


async def _bind(client: Client, vault: BoundVault, keys: list[SigningKey]) -> None:
    """Bind the venue to its vault and register its replicas, unless that was done."""
    if await client.vault.state(linearizable=True) is None:
        address, fee_owner = (bytes.fromhex(one[2:]) for one in (vault.vault, vault.fee_owner))
        await client.vault.bind(vault.chain_id, address, fee_owner, vault.version, vault.revision)
        found = (await client.queries.status(linearizable=True)).limits[Limit.BATCH_SECONDS]
        if vault.usdc and found == LIMIT_RANGES[Limit.BATCH_SECONDS].default:  # A file may name it.
            await client.admin.configure(Limit.BATCH_SECONDS, BATCH_SECONDS)
    for key in keys:
        await _grant(client, Role.REPLICA, key)


async def _grant_stopper(client: Client, deployment: Deployment) -> None:
    """Give the settlers a key that can halt the exchange, unless that would take a vote."""
    rules = (await client.queries.status()).rules_version
    if rules >= since.PROTECTION and not (await client.queries.protection()).operators:
        file = deployment.key_file("stopper")
        make_folder(file.parent)
        await _grant(client, Role.STOPPER, ensure_key(file))


async def _grant(client: Client, role: Role, key: SigningKey) -> None:
    try:
        await client.admin.grant_key(role, bytes(key.verify_key))
    except RejectedError as error:
        if error.code is not Code.KEY_EXISTS:
            raise

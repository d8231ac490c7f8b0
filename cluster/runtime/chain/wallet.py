"""Plain transactions: a vault for development, deposits of USDC that are made there, calls."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface

if TYPE_CHECKING:
    from eth_account.signers.local import LocalAccount
    from eth_typing import ChecksumAddress
    from web3 import Web3

PAYER: Final = 6
"""The development account that deposits for others; the first one deploys."""
_GUARDIAN: Final = 8
_FEE_OWNER: Final = 9
_CALL_GAS: Final = 250_000
_MICRO: Final = 1_000_000


class DeployedVault(NamedTuple):
    """A vault on a development chain, and what it was made with."""

    vault: str
    usdc: str
    fee_owner: str


def deploy_development_vault(
    url: str, signers: Sequence[str], version: int, withdrawal_delay: int | None = None
) -> DeployedVault:
    """Put USDC that anybody may mint, and a vault of a version, on a development chain."""
    from quorumbook.cluster.runtime.chain.deployment import deploy_usdc, deploy_vault
    from quorumbook.contracts import deploy
    from quorumbook.contracts.devchain.accounts import development_keys

    keys = development_keys()
    with deploy.connect(url) as web3:
        payer = deploy.payer(web3, None)
        terms = deploy.Terms(
            usdc=deploy_usdc(web3, payer).address,
            guardian=deploy.local_account(keys[_GUARDIAN]).address,
            fee_owner=deploy.local_account(keys[_FEE_OWNER]).address,
            least_amount=1,
            least_cap=10_000 * _MICRO,
            threshold=len(signers) // 2 + 1,
            signers=deploy.ascending(signers),
            version=version,
        )
        if withdrawal_delay is not None:
            terms = terms._replace(withdrawal_delay=withdrawal_delay)
        vault = deploy_vault(web3, payer, terms)
        # So much that it never has to be asked for again.
        usdc, most = Interface("MockUsdc"), (1 << 256) - 1
        giver = deploy.local_account(keys[PAYER])
        send(web3, giver, terms.usdc, [usdc.call("approve", vault.address, most)])
    return DeployedVault(vault.address, terms.usdc, terms.fee_owner)


def look_at_vault(url: str, vault: str) -> tuple[int, str, tuple[int, int]]:
    """Return the chain's number, and the fee owner, version and revision of a vault that is there.

    The last two are 0 for code that this program does not know.
    """
    from quorumbook.contracts import deploy

    with deploy.connect(url) as web3:
        (owner, _) = call_vault(web3, deploy.address(vault), "accounts", 1)[0]
        return web3.eth.chain_id, owner, deploy.code_at(web3, vault) or (0, 0)


def deposit(url: str, places: tuple[str, str], owners: Sequence[bytes], amount: int) -> int:
    """Mint USDC and deposit `amount` for each owner; return how many entries the inbox then has.

    `places` are the addresses of the vault and of a development chain's USDC.
    """
    from quorumbook.contracts import deploy
    from quorumbook.contracts.devchain.accounts import development_keys

    with deploy.connect(url) as web3:
        giver = deploy.local_account(development_keys()[PAYER])
        vault, usdc = map(deploy.address, places)
        if call_vault(web3, vault, "paused")[0]:
            raise deploy.DeploymentRefusedError("the guardian has paused the vault's deposits")
        total = amount * len(owners)
        send(web3, giver, usdc, [Interface("MockUsdc").call("mint", giver.address, total)])
        send(
            web3,
            giver,
            vault,
            [vault_interface().call("deposit", owner, amount) for owner in owners],
        )
        count: int = call_vault(web3, vault, "progress")[0][3]
    return count


def pass_time(web3: Web3, seconds: int) -> None:
    """Move a development chain's clock on."""
    from web3.types import RPCEndpoint

    for method, parameters in (("evm_increaseTime", [seconds]), ("evm_mine", [])):
        web3.manager.request_blocking(RPCEndpoint(method), parameters)


def make_final(url: str) -> None:
    """Make what anvil goes on from final: it has forgotten the state of all blocks before that."""
    from quorumbook.contracts import deploy

    with deploy.connect(url) as web3:
        for _ in range(2):
            pass_time(web3, 0)


def call_vault(
    web3: Web3,
    vault: ChecksumAddress,
    function: str,
    *arguments: object,
    block: int | None = None,
    version: int = 1,
) -> tuple[Any, ...]:
    """Return what a function of the vault's returns, now or as of a block."""
    interface = vault_interface(version)
    data = interface.call(function, *arguments)
    return interface.result(function, bytes(web3.eth.call({"to": vault, "data": data}, block)))


def send(
    web3: Web3,
    sender: LocalAccount,
    to: ChecksumAddress,
    calls: Sequence[bytes],
    gas: int | None = _CALL_GAS,
    value: int = 0,
) -> None:
    """Send calls in order, each with `value` in wei, and wait until all have been executed.

    Without `gas` the node estimates it. Raises DeploymentRefusedError, RefusedError, ChainError,
    NodeError.
    """
    from quorumbook.cluster.runtime.chain.executing import execute
    from quorumbook.cluster.runtime.chain.sender import Transaction

    execute(web3, sender, [Transaction(to, data, gas, value) for data in calls])

"""Creates a vault on a chain, and USDC on a development chain."""

from pathlib import Path
from typing import Final

from eth_abi.abi import encode
from eth_account.signers.local import LocalAccount
from eth_typing import ChecksumAddress
from web3 import Web3
from web3.exceptions import Web3Exception

from quorumbook.cluster.runtime.chain.executing import execute
from quorumbook.cluster.runtime.chain.sender import Transaction
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.contracts import deploy, explorer_input
from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.contracts.deploy import WITHDRAWAL_DELAY_S, Deployed, DeploymentRefusedError, Terms
from quorumbook.contracts.json_rpc import NodeError

_WITHDRAWAL_DELAY_MAX_S: Final = 3 * 86_400
_WORD: Final = 32
"""Sends a contract's creation code, and waits for the contract."""


def _create(web3: Web3, payer: LocalAccount, code: bytes) -> Deployed:
    try:  # The estimate runs the constructor, so what it refuses costs nothing.
        (receipt,) = execute(web3, payer, [Transaction(None, code)])
    except RefusedError as error:
        raise DeploymentRefusedError(f"the constructor refuses: {error.name}") from error
    except ChainError as error:
        raise DeploymentRefusedError(str(error)) from error
    if receipt.contract is None:
        raise DeploymentRefusedError(f"the node names no contract for {receipt.transaction}")
    return Deployed(deploy.address(receipt.contract), receipt.block)


def usdc_of(web3: Web3, payer: LocalAccount | None, named: str | None) -> ChecksumAddress:
    """Return the USDC that was named, the chain's, or on a development chain one made new."""
    chain_id = web3.eth.chain_id
    if named is not None:
        return deploy.address(named)
    if chain_id in deploy.USDC:
        return deploy.address(deploy.USDC[chain_id])
    if payer is None:
        raise DeploymentRefusedError("name the USDC that the vault should have with --usdc")
    return deploy_usdc(web3, payer).address


def deploy_usdc(web3: Web3, payer: LocalAccount) -> Deployed:
    """Deploy USDC that anybody may mint. Refuses any chain but a development one."""
    if web3.eth.chain_id not in deploy.DEVELOPMENT_CHAINS:
        raise DeploymentRefusedError(
            f"chain {web3.eth.chain_id} is not for development: name the USDC it has"
        )
    return _create(web3, payer, deploy.creation_code(web3, "MockUsdc"))


def deploy_vault(web3: Web3, payer: LocalAccount, terms: Terms) -> Deployed:
    """Deploy a vault; `payer` pays the gas and has no part in it afterwards."""
    if list(terms.signers) != sorted(set(terms.signers), key=str.lower):
        raise DeploymentRefusedError("signers must be different and ascending")
    if not len(terms.signers) < 2 * terms.threshold <= 2 * len(terms.signers):
        raise DeploymentRefusedError("the threshold must be more than half of the signers")
    *arguments, version, delay = terms
    code = deploy.newest_code(version)
    if code.sets_delay:
        _check_delay(web3, delay)
        arguments.append(delay)
    elif delay != WITHDRAWAL_DELAY_S:
        raise DeploymentRefusedError(
            f"version {version} always delays withdrawals by ten minutes: "
            "another delay needs version 3"
        )
    return _create(web3, payer, deploy.creation_code(web3, code.artefact, *arguments))


def deploy_and_compare(
    web3: Web3, payer: LocalAccount, terms: Terms
) -> tuple[Deployed, list[deploy.Finding]]:
    """Deploy a vault and check it. If the check gets no answer, the error names the vault."""
    vault = deploy_vault(web3, payer, terms)
    try:
        return vault, list(deploy.compare(web3, vault, terms))
    except (NodeError, *deploy.FAILURES) as error:
        raise DeploymentRefusedError(
            f"the vault is deployed, but its check has failed ({error}). Repeat the command with "
            f"--check {vault.address} --block {vault.block}"
        ) from error


def write_explorer_input(web3: Web3, vault: ChecksumAddress, terms: Terms, folder: Path) -> None:
    """Write what explorers need to verify a vault that was made with `terms`, and its extension.

    Raises DeploymentRefusedError unless it has the newest code, OSError.
    """
    if deploy.code_at(web3, vault) != deploy.newest_code(DEFAULT_VERSION):
        raise DeploymentRefusedError("only the newest vault's sources can be written for explorers")
    interface = vault_interface(DEFAULT_VERSION)
    answer = web3.eth.call({"to": vault, "data": interface.call("extension")})
    extension = deploy.address(interface.result("extension", bytes(answer))[0])
    wallets, amounts = (terms.usdc, terms.guardian), (terms.least_amount, terms.least_cap)
    quorum = (terms.threshold, terms.signers)
    shared = ("uint64", "uint64", "uint8", "address[]")
    of_vault = encode(
        ("address", "address", "address", *shared, "uint40"),
        (*wallets, terms.fee_owner, *amounts, *quorum, terms.withdrawal_delay),
    )
    of_extension = encode(("address", "address", *shared), (*wallets, *amounts, *quorum))
    contracts = (
        explorer_input.Verified(vault, explorer_input.VAULT, of_vault.hex()),
        explorer_input.Verified(extension, explorer_input.EXTENSION, of_extension.hex()),
    )
    explorer_input.write_folder(folder, web3.eth.chain_id, contracts)


def has_plain_creation(
    web3: Web3, vault: Deployed, terms: Terms, *, any_guardian: bool = False
) -> bool | None:
    """Return whether our constructor has made a vault; None if no provider shows the transaction.

    Another one could leave the same code and events, and hide more signers in the storage.
    `any_guardian` is for a vault whose first guardian may have handed the role over.
    """
    code, block = deploy.code_at(web3, vault.address), vault.block
    logs = web3.eth.get_logs({"address": vault.address, "fromBlock": block, "toBlock": block})
    if code is None or not logs:
        return False
    first = logs[0]["transactionHash"]
    try:
        if web3.eth.get_transaction_receipt(first)["contractAddress"] != vault.address:
            return False
        sent = bytes(web3.eth.get_transaction(first)["input"])
    except NodeError, Web3Exception:
        return None
    *arguments, _, delay = terms
    arguments += [delay] * code.sets_delay
    wanted = bytearray(deploy.creation_code(web3, code.artefact, *arguments))
    if any_guardian:
        # The code ends with a word for each argument, the number of signers, and each signer.
        start = len(wanted) - _WORD * (len(arguments) + 1 + len(terms.signers))
        guardian = slice(start + _WORD, start + 2 * _WORD)
        wanted[guardian] = sent[guardian]
    return sent == bytes(wanted)


def _check_delay(web3: Web3, delay: int) -> None:
    if delay > _WITHDRAWAL_DELAY_MAX_S:
        raise DeploymentRefusedError(
            "the withdrawal delay must be at most three days, so that an exit can be paid in the "
            "seven days between two pauses"
        )
    if delay < WITHDRAWAL_DELAY_S and web3.eth.chain_id not in deploy.DEVELOPMENT_CHAINS:
        raise DeploymentRefusedError(
            "the withdrawal delay must be ten minutes or more, except on a development chain"
        )

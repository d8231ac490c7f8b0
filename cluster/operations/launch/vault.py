"""An operator's work on the chain: deploy the vault, check it, and pay for the programs' gas."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from eth_account.signers.local import LocalAccount
from web3 import Web3

from quorumbook.cluster.operations.launch.messages import Agreement
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.providers import checked_providers
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.chain.deployment import (
    deploy_vault,
    has_plain_creation,
    usdc_of,
    write_explorer_input,
)
from quorumbook.cluster.runtime.chain.executing import execute
from quorumbook.cluster.runtime.chain.sender import Transaction
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.procedures.lasting_terms import doubts, mistakes
from quorumbook.contracts import deploy
from quorumbook.contracts.artefacts import DEFAULT_VERSION

GAS_WEI: Final = 10**16
"""For each program that sends transactions, and for the deployment: 0.01 ETH."""
_MICRO: Final = 10**6


def gas_text(wei: int, payer: LocalAccount) -> str:
    """Return what a person must send."""
    return f"{Web3.from_wei(wei, 'ether')} ETH at {payer.address}, for gas"


class VaultWork:
    """Methods raise RefusedError for a wrong vault, and DeploymentError if providers fail."""

    def __init__(self, file: ExchangeFile, person: Person) -> None:
        """Check the person's providers."""
        self._vault, self._person = file.vault, person
        self.urls: Final = " ".join(checked_providers(file, person))

    @contextmanager
    def _chain(self) -> Iterator[Web3]:
        try:
            with deploy.connect(self.urls, needs_two=True, agree=True) as web3:
                yield web3
        except (ChainError, *deploy.FAILURES) as error:
            raise DeploymentError(str(error)) from error

    def _terms(self, web3: Web3, signers: Collection[str]) -> deploy.Terms:
        vault = self._vault
        terms = deploy.Terms(
            usdc=usdc_of(web3, None, vault.usdc or None),
            guardian=deploy.address(vault.guardian),
            fee_owner=deploy.address(vault.fee_owner),
            least_amount=vault.least_amount * _MICRO,
            least_cap=vault.least_cap * _MICRO,
            threshold=vault.threshold,
            signers=deploy.ascending([*signers]),
            version=DEFAULT_VERSION,
            withdrawal_delay=vault.withdrawal_delay,
        )
        if wrong := list(mistakes(web3, terms)):
            raise RefusedError(f"[vault] is wrong: {'; '.join(wrong)}")
        return terms

    def check_terms(self) -> None:
        """Refuse mistakes in the file that only the chain shows, and warn of likely ones."""
        with self._chain() as web3:
            terms = self._terms(web3, ())
            for doubt in doubts(web3, terms.guardian, terms.fee_owner):
                self._person.warn(doubt)

    def missing_gas(self, payer: LocalAccount, wei: int) -> int:
        """Return how many wei a wallet lacks."""
        with self._chain() as web3:
            return max(0, wei - web3.eth.get_balance(payer.address))

    def deploy(self, agreement: Agreement, payer: LocalAccount) -> deploy.Deployed:
        """Deploy a vault for the machines' signers."""
        with self._chain() as web3:
            return deploy_vault(web3, payer, self._terms(web3, agreement.signers.values()))

    def write_explorer_input(self, agreement: Agreement, folder: Path) -> None:
        """Write what explorers need to verify a new vault."""
        with self._chain() as web3:
            terms = self._terms(web3, agreement.signers.values())
            write_explorer_input(web3, deploy.address(agreement.vault), terms, folder)

    def without_gas(self, wallets: Collection[str]) -> list[str]:
        """Return the wallets that have not got their ETH yet."""
        with self._chain() as web3:
            balance = web3.eth.get_balance
            return [one for one in wallets if balance(deploy.address(one)) < GAS_WEI // 2]

    def pay_gas(self, wallets: Collection[str], payer: LocalAccount) -> None:
        """Send ETH to those."""
        lacking = self.without_gas(wallets)
        with self._chain() as web3:
            for wallet in map(deploy.address, lacking):
                execute(web3, payer, [Transaction(wallet, b"", value=GAS_WEI)])

    def unknown_signers(self, agreement: Agreement) -> list[str]:
        """Return the hosts whose signers the vault does not accept."""
        with self._chain() as web3:
            vault = VaultReader(self.urls, web3, deploy.address(agreement.vault))
            return _signers_in(vault, agreement)[1]

    def check(self, agreement: Agreement) -> None:
        """Check that the machines of an agreement can settle with its vault."""
        with self._chain() as web3:
            vault = VaultReader(self.urls, web3, deploy.address(agreement.vault))
            if not web3.eth.get_code(vault.vault):
                raise DeploymentError(f"the providers show no contract at {vault.vault}")
            if agreement.proposal.is_new:
                self._check_new(vault, agreement)
            else:
                self._check_signers(vault, agreement)
            if vault.call("frozenAt"):
                raise RefusedError(f"the vault {vault.vault} is frozen")

    def _check_new(self, vault: VaultReader, agreement: Agreement) -> None:
        terms = self._terms(vault.web3, agreement.signers.values())
        deployed = deploy.Deployed(vault.vault, agreement.vault_block)
        findings = deploy.compare(vault.web3, deployed, terms)
        wrong = [f"{one.what}: {one.found}" for one in findings if not one.holds]
        if not wrong and deploy.code_at(vault.web3, vault.vault) != deploy.newest_code(
            terms.version
        ):
            wrong.append("its code is an outdated revision")
        if not wrong and not (is_plain := has_plain_creation(vault.web3, deployed, terms)):
            if is_plain is None:
                raise DeploymentError("the providers do not show the vault's first transaction")
            wrong.append("it was not created by the code of this release")
        if wrong:
            raise RefusedError(
                f"the vault {vault.vault} is not that of the file and the machines' keys "
                f"({'; '.join(wrong)}). Nothing was signed"
            )

    def _check_signers(self, vault: VaultReader, agreement: Agreement) -> None:
        (threshold, others), change = _signers_in(vault, agreement), agreement.proposal.change
        text = f"the vault does not know the signers of {', '.join(others)}"
        rotates = change is not None and change.may_rotate
        if (agreement.proposal.restore or rotates) and len(agreement.signers) - len(
            others
        ) < threshold:
            raise RefusedError(f"{text}, so nothing could settle. They need their newest safes")
        if others and rotates:
            self._person.tell(f"{text.capitalize()}, so this change rotates them in.")
        elif others:
            self._person.warn(f"{text}. Rotate the signers: docs/operate/settlement.md")


def _signers_in(vault: VaultReader, agreement: Agreement) -> tuple[int, list[str]]:
    """Return the vault's threshold, and the hosts whose signers it does not accept."""
    terms = vault.read_history(lambda chain: chain.terms(), agreement.vault_block)
    signers = {host: bytes.fromhex(one[2:]) for host, one in agreement.signers.items()}
    return terms.threshold, [host for host, one in signers.items() if one not in terms.signers]

"""Somebody with a key of the chain, before a vault: asks, tries, pays the gas, and waits."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import TYPE_CHECKING, Any, Final

from eth_utils.address import to_checksum_address

from quorumbook.client.commands.depositing import Call, deposit_calls
from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.executing import execute
from quorumbook.cluster.runtime.chain.node_errors import TooLargeError
from quorumbook.cluster.runtime.chain.sender import (
    IN_FLIGHT_MAX,
    Receipt,
    Sender,
    Signed,
    Transaction,
)
from quorumbook.cluster.runtime.chain.sending.gas_price import URGENT_TIPS, USUAL_TIPS, Tips
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.runtime.chain.vault_interface import Interface
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader, open_vault
from quorumbook.cluster.runtime.chain.wallet import send
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys

if TYPE_CHECKING:
    from eth_account.signers.local import LocalAccount

_DEVELOPMENT_GIFT: Final = 10**18
"""ETH for the gas on a development chain, in wei."""


class VaultWallet(VaultReader):
    """One account of the chain, which signs and pays, and one vault."""

    def __init__(self, found: VaultReader, account: LocalAccount, tips: Tips = USUAL_TIPS) -> None:
        """Use the connection to a vault that is being looked at."""
        super().__init__(found.url, found.web3, found.vault)
        self._account: Final = account
        self._execute_all: Final = partial(execute, self.web3, account, tips=tips)

    @property
    def address(self) -> bytes:
        """Return whose key it is."""
        return bytes.fromhex(self._account.address[2:])

    def with_tips_up_to(self, wei: int) -> VaultWallet:
        """Return the same wallet for work whose cost matters more than its time."""
        return VaultWallet(self, self._account, USUAL_TIPS._replace(most=min(wei, USUAL_TIPS.most)))

    def transact(self, function: str, *arguments: object, gas: int | None = None) -> None:
        """Have the vault do something. Raises RefusedError, ChainError."""
        self.send(self.build_transaction(function, *arguments), gas)

    def transact_each(self, calls: Sequence[tuple[Any, ...]]) -> list[Receipt | RefusedError]:
        """Send calls, each a function's name with its arguments, many at once.

        None may depend on another. One that the vault would refuse is not sent, and stops no
        other. Raises ChainError, NodeError, DeploymentRefusedError.
        """
        wanted = [Transaction(self.vault, self.build_transaction(*one).data) for one in calls]
        outcomes: list[Receipt | RefusedError] = []
        while some := wanted[len(outcomes) :][:IN_FLIGHT_MAX]:
            tried = run(Sender(self._account).try_calls(some), self.web3)
            passing = [
                one for one, result in zip(some, tried, strict=True) if isinstance(result, bytes)
            ]
            sent = iter(self._execute(passing))
            outcomes += [next(sent) if isinstance(one, bytes) else one for one in tried]
        return outcomes

    def _execute(self, transactions: Sequence[Transaction]) -> list[Receipt | RefusedError]:
        try:
            return [*self._execute_all(transactions, may_fail=True)]
        except RefusedError as error:  # The vault has changed since the trial.
            if len(transactions) == 1:
                return [error]
        return [outcome for one in transactions for outcome in self._execute([one])]

    def deposit(self, vault: VaultRecord, owner: bytes, amount: int) -> None:
        """Deposit this account's USDC for an owner, in the vault that the venue knows.

        Raises DeploymentRefusedError if there is not enough USDC, RefusedError, ChainError.
        """
        if vault.chain_id != self.chain_id:
            raise deploy.DeploymentRefusedError(
                f"the vault is on chain {vault.chain_id}, and this node of chain {self.chain_id}: "
                "name another with --rpc"
            )
        usdc = deploy.address(self.call("usdc"))
        balance = Interface("MockUsdc").call("balanceOf", self.address)
        held = int.from_bytes(self.web3.eth.call({"to": usdc, "data": balance}), "big")
        if held < amount:
            raise deploy.DeploymentRefusedError(
                f"{self._account.address} has {held} micro-USDC of {usdc}, and {amount} are to be "
                "deposited: send it some"
            )
        for call in deposit_calls(vault, bytes.fromhex(usdc[2:]), owner, amount):
            self.send(call)

    def send(self, call: Call, gas: int | None = None) -> None:
        """Try a call, which costs nothing if it is rejected, then send it and wait.

        Without `gas` the node estimates it. Raises RefusedError, ChainError.
        """
        to = to_checksum_address(call.to)
        try:
            if gas is not None:
                trying = Sender(self._account).try_calls([Transaction(to, call.data, gas)])
                if isinstance(outcome := run(trying, self.web3)[0], RefusedError):
                    raise outcome
            self._execute_all([Transaction(to, call.data, gas)])
        except TooLargeError as error:
            raise RefusedError("it needs more gas than it may have") from error

    def sign(self, calls: Sequence[Call]) -> list[Signed]:
        """Try the guardian's calls and sign them, but send none. Raises as `send` does."""
        wanted = [Transaction(to_checksum_address(one.to), one.data) for one in calls]
        return run(Sender(self._account, tips=URGENT_TIPS).sign(self.chain_id, wanted), self.web3)


@contextmanager
def opened(
    url: str, vault: str, key: bytes | None, *, as_guardian: bool = False
) -> Iterator[VaultWallet]:
    """Open the account of a key for use with a vault. On a development chain it gets ETH for gas.

    Without a key, it is the first account of such a chain, or the vault's guardian if that is one
    of its accounts. Raises DeploymentRefusedError.
    """
    with open_vault(url, vault) as found:
        is_development = found.chain_id in deploy.DEVELOPMENT_CHAINS
        if key is None and as_guardian and is_development:
            key = _known_key(found.call("guardian"))
        web3, account = found.web3, deploy.payer(found.web3, key)
        if is_development and not web3.eth.get_balance(account.address):
            giver = deploy.local_account(development_keys()[0])
            send(web3, giver, account.address, [b""], value=_DEVELOPMENT_GIFT)
        yield VaultWallet(found, account, URGENT_TIPS if as_guardian else USUAL_TIPS)


def _known_key(address: str) -> bytes | None:
    """Return the key of an account of development chains, whose keys everybody knows."""
    keys = {deploy.local_account(key).address.lower(): key for key in development_keys()}
    return keys.get(address.lower())

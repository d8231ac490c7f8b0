"""The reference exchange's chain: anvil, which answers at the addresses of three providers."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any, Final

from web3 import HTTPProvider, Web3

from quorumbook.cluster.demo.rehearsal.processes import Process
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.deployment import deploy_usdc
from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface
from quorumbook.contracts import anvil, deploy
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.settlement.development_chain import need_anvil
from tests.support.waiting import wait_until

_PROVIDERS: Final = ("127.0.0.1", "127.0.0.2", "127.0.0.3")
GAS, GUARDIAN, FEE_OWNER = (development_keys()[number] for number in (1, 8, 9))


class ReferenceChain:
    """It makes a block for each transaction, and one each second."""

    def __init__(self, folder: Path, port: int) -> None:
        need_anvil()
        self.providers: Final = [f"http://{host}:{port}" for host in _PROVIDERS]
        self.web3: Final = Web3(HTTPProvider(self.providers[0]))
        words = [*anvil.command(port, 1_000, safe=1), "--mixed-mining", "--prune-history", "10000"]
        self.process: Final = Process(
            [*words, "--host", ",".join(_PROVIDERS)], {}, folder / "chain.log"
        )
        self._giver = deploy.local_account(development_keys()[wallet.PAYER])
        self._usdc = ""

    def deploy_token(self) -> dict[str, Any]:
        """Deploy USDC, and return what the public file must say under [vault]."""
        wait_until(self.web3.is_connected)
        self._usdc = deploy_usdc(self.web3, self._giver).address
        return {
            "chain_id": self.web3.eth.chain_id,
            "usdc": self._usdc,
            "guardian": deploy.local_account(GUARDIAN).address,
            "fee_owner": deploy.local_account(FEE_OWNER).address,
        }

    def call_token(self, function: str, *arguments: object) -> None:
        """Call USDC from the account that deposits for others."""
        call = Interface("MockUsdc").call(function, *arguments)
        wallet.send(self.web3, self._giver, deploy.address(self._usdc), [call])

    def deposit(self, vault: str, owners: Sequence[bytes], amount: int) -> None:
        """Mint USDC, and deposit it for each owner.

        Each transaction waits for the one before. If anvil mines a block while several arrive, it
        can leave the later ones in its queue for ever.
        """
        self.call_token("mint", self._giver.address, amount * len(owners))
        eth = self.web3.eth
        terms = {"to": deploy.address(vault), "chainId": eth.chain_id, "gas": 500_000}
        terms["gasPrice"] = 4 * eth.gas_price
        for nonce, owner in enumerate(owners, eth.get_transaction_count(self._giver.address)):
            call: Any = terms | {
                "nonce": nonce,
                "data": vault_interface().call("deposit", owner, amount),
            }
            sent = eth.send_raw_transaction(self._giver.sign_transaction(call).raw_transaction)
            assert eth.wait_for_transaction_receipt(sent, poll_latency=0.003)["status"]

    def send_ether(self, address: str, wei: int) -> None:
        """Give a wallet ETH."""
        wallet.send(self.web3, self._giver, deploy.address(address), [b""], value=wei)

    def usdc_of(self, address: str) -> int:
        """Return a wallet's micro-USDC."""
        call = Interface("MockUsdc").call("balanceOf", address)
        return int.from_bytes(self.web3.eth.call({"to": deploy.address(self._usdc), "data": call}))

"""The run's chain, and what traders' wallets do and see there."""

import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Final

from web3 import HTTPProvider, Web3

from quorumbook.cluster.runtime.chain.deployment import deploy_usdc
from quorumbook.contracts import anvil, deploy
from tests.support.waiting import wait_until
from tests.unattended.services import CHAIN_PORT

_BLOCK_MS: Final = 2_500
"""With faster blocks, anvil forgets the state of old ones."""


class Chain:
    """Direct access, without a provider. Amounts are micro-USDC."""

    def __init__(self) -> None:
        """Wait for anvil, and deploy USDC that anybody may mint."""
        self._web3 = web3 = Web3(HTTPProvider(f"http://127.0.0.1:{CHAIN_PORT}", {"timeout": 120}))
        wait_until(web3.is_connected)
        self.usdc: Final = deploy_usdc(web3, deploy.payer(web3, None)).address
        self._payer, self.guardian, self.fee_owner = list(web3.eth.accounts)[:3]
        self._token: Any = deploy._contract(web3, "MockUsdc", self.usdc)
        self._vault: Any = None
        self._terms: Any = {"from": self._payer, "gas": 1_000_000, "gasPrice": 20_000_000}
        self._sending = threading.Lock()

    def give_gas(self, address: str) -> None:
        """Send one ETH."""
        ether = Web3.to_wei(1, "ether")
        self._web3.eth.send_transaction(self._terms | {"to": address, "value": ether})

    def use_vault(self, address: str) -> None:
        """Prepare deposits."""
        self._vault = deploy._contract(self._web3, "VaultV3", deploy.address(address))
        self._send(self._token.functions.mint(self._payer, 10**15))
        self._send(self._token.functions.approve(self._vault.address, 10**15))

    def deposit(self, owner: str, amount: int) -> None:
        """Deposit for an owner, whose own wallet stays empty."""
        self._send(self._vault.functions.deposit(deploy.address(owner), amount))

    def paid_to(self, owner: str) -> list[int]:
        """Return each amount that a wallet has received."""
        found = self._token.events.Transfer.get_logs({"to": owner}, from_block=0)
        return [one["args"]["value"] for one in found]

    def _send(self, call: Any) -> None:
        with self._sending:
            sent = call.transact(self._terms)
            assert self._web3.eth.wait_for_transaction_receipt(sent, poll_latency=0.5)["status"]


@contextmanager
def running_chain() -> Iterator[Chain]:
    """Run anvil on the loopback address of the run's network. Blocks are final after 10 s."""
    words = [*anvil.command(CHAIN_PORT, _BLOCK_MS, safe=2), "--mixed-mining"]
    words += ["--disable-min-priority-fee"]  # Arbitrum needs no tip while blocks have room.
    with subprocess.Popen([*words, "--prune-history", "10000"]) as process:
        try:
            yield Chain()
        finally:
            process.kill()

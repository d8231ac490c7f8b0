"""A rehearsal's development chain, with a token and a guardian of its own."""

import socket
from pathlib import Path
from typing import Final

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.demo.rehearsal.processes import QUORUMBOOK, Process
from quorumbook.cluster.operations.deploy.programs import CHAIN
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.deployment import deploy_usdc
from quorumbook.cluster.runtime.chain.vault_interface import Interface
from quorumbook.cluster.runtime.chain.vault_reader import open_vault
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST
from quorumbook.config import Endpoint
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys

_ACCOUNTS: Final = {"gas": 1, "trader": wallet.PAYER, "guardian": 8, "fee_owner": 9}


class LocalChain:
    """Its wallets are the development accounts, whose keys everybody knows."""

    def __init__(self, folder: Path) -> None:
        """Start it."""
        self._end = Endpoint(LOCAL_HOST, CHAIN.port_of(free_base_port()))
        self.url: Final = f"http://{self._end}"
        self.keys: Final = {name: development_keys()[one] for name, one in _ACCOUNTS.items()}
        self.addresses: Final[dict[str, str]] = {
            name: deploy.local_account(key).address for name, key in self.keys.items()
        }
        options = f"--port {self._end.port} --block-ms 1000 --safe 1 --finalized 2".split()
        words = [*QUORUMBOOK, "settlement", "devchain", *options]
        self.process: Final = Process(words, {}, folder / "chain.log")

    def is_up(self) -> bool:
        """Return whether it listens."""
        try:
            socket.create_connection((self._end.host, self._end.port), 1).close()
        except OSError:
            return False
        return True

    def deploy_token(self) -> None:
        """Deploy USDC that anybody may mint."""
        with deploy.connect(self.url) as web3:
            self.addresses["usdc"] = deploy_usdc(web3, deploy.payer(web3, None)).address

    def deposit(self, vault: str, amount: int) -> None:
        """Deposit new micro-USDC for the trader."""
        token, trader = self.addresses["usdc"], deploy.local_account(self.keys["trader"])
        with deploy.connect(self.url) as web3:
            approval = Interface("MockUsdc").call("approve", vault, amount)
            wallet.send(web3, trader, deploy.address(token), [approval])
        wallet.deposit(self.url, (vault, token), [bytes.fromhex(trader.address[2:])], amount)

    def is_paused(self, vault: str) -> bool:
        """Return whether the guardian has paused the vault."""
        with open_vault(self.url, vault) as found:
            return bool(found.call("paused"))

    def settled_money(self, vault: str) -> int | None:
        """Return the vault's micro-USDC; None while a deposit is in no batch."""
        with open_vault(self.url, vault) as found:
            *_, settled, entries = found.call("progress")
            token, question = (
                deploy.address(self.addresses["usdc"]),
                Interface("MockUsdc").call("balanceOf", vault),
            )
            answer = found.web3.eth.call({"to": token, "data": question})
        return int.from_bytes(answer) if settled == entries else None

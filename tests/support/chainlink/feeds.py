"""A price feed behind its proxy, and an uptime feed, on a chain that makes blocks on request."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Final

from web3 import HTTPProvider, Web3

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.chainlink.contracts import compiled
from tests.support.waiting import wait_until

_ALIAS_OFFSET: Final = 0x1111000000000000000000000000000000001111
"""Arbitrum adds it to the sender of a message from Ethereum."""


class Feeds:
    """The contracts, and the owner who updates them."""

    def __init__(self, url: str) -> None:
        """Deploy them, with a price of 100, and let the sequencer be up for two hours."""
        self.url = url
        self.web3 = Web3(HTTPProvider(url))
        self._owner = deploy.local_account(development_keys()[0])
        self._contracts = compiled()
        self.aggregator = self.deploy("MockV3Aggregator", 8, 100 * 10**8)
        self.proxy = self.deploy("DataFeedsLegacyAggregatorProxy", self.aggregator.address)
        access = self.deploy("SimpleWriteAccessController")
        flags = self.deploy("Flags", access.address, access.address)
        sender = (int(self._owner.address, 16) - _ALIAS_OFFSET) % (1 << 160)
        on_ethereum = Web3.to_checksum_address(sender.to_bytes(20))
        self.uptime = self.deploy("ArbitrumSequencerUptimeFeed", flags.address, on_ethereum)
        self.send(flags.functions.addAccess(self.uptime.address))
        self.send(access.functions.addAccess(self.uptime.address))
        self.send(self.uptime.functions.initialize())
        self.wait(7_200)

    def deploy(self, name: str, *arguments: object) -> Any:
        """Return a new contract."""
        abi, code = self._contracts[name]["abi"], self._contracts[name]["evm"]["bytecode"]["object"]
        receipt = self.send(self.web3.eth.contract(abi=abi, bytecode=code).constructor(*arguments))
        return self.web3.eth.contract(address=receipt["contractAddress"], abi=abi)

    def send(self, call: Any) -> Any:
        """Execute a call in a new block, and return its receipt."""
        nonce = self.web3.eth.get_transaction_count(self._owner.address)
        terms = {"from": self._owner.address, "nonce": nonce, "gas": 5_000_000}
        signed = self._owner.sign_transaction(call.build_transaction(terms))
        digest = self.web3.eth.send_raw_transaction(signed.raw_transaction)
        self.wait(0)
        receipt = self.web3.eth.get_transaction_receipt(digest)
        assert receipt["status"] == 1
        return receipt

    def update(self, answer: int) -> int:
        """Give the feed a new answer, and return the time of its block."""
        self.send(self.aggregator.functions.updateAnswer(answer))
        return self.now()

    def wait(self, seconds: int) -> int:
        """Make a block so much later, and return its time."""
        self.ask("evm_increaseTime", seconds)
        self.ask("evm_mine")
        return self.now()

    def now(self) -> int:
        """Return the time of the newest block."""
        return self.web3.eth.get_block("latest")["timestamp"]

    def ask(self, method: str, *parameters: object) -> Any:
        """Call a method of the development chain."""
        return self.web3.provider.make_request(method, parameters)["result"]  # type: ignore[arg-type]


@contextmanager
def running_feeds() -> Iterator[Feeds]:
    """Run a chain with the feeds."""
    port = free_base_port()
    options = ["devchain", "--port", str(port), "--block-ms", "0"]
    url = f"http://127.0.0.1:{port}"
    command = [sys.executable, "-m", "quorumbook.contracts", *options]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as chain:
        try:
            wait_until(Web3(HTTPProvider(url)).is_connected)
            yield Feeds(url)
        finally:
            chain.terminate()

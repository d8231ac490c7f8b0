"""A chain in a process of its own, with a vault that two of three replicas sign for."""

import asyncio
import json
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from functools import cached_property
from typing import Any, Final

import msgspec
import pytest
from eth_account.signers.local import LocalAccount
from eth_utils.crypto import keccak
from web3 import HTTPProvider, Web3

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.chain.deployment import deploy_usdc, deploy_vault
from quorumbook.cluster.runtime.chain.payload import Payload, write
from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.cluster.runtime.chain.web3_chain import Settings, Web3Chain
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner
from quorumbook.cluster.services.settlement.signers.signers import Vault
from quorumbook.cluster.services.settlement.state_tree import root_payload
from quorumbook.cluster.services.settlement.state_tree.root_payload import RootPayload
from quorumbook.contracts import anvil, artefacts, deploy, toolchain
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.waiting import wait_until

BLOCK_MS: Final = 30
DEVCHAIN: Final = "py-evm"
CHAINS: Final = [DEVCHAIN, *(["anvil"] if os.environ.get("QUORUMBOOK_ANVIL") else [])]
"""The chains that the tests run against. Anvil adds a few minutes."""
_WITH_DEFAULTS: Final[set[str]] = set()
"""The URLs of the running chains that make a block every BLOCK_MS. Others may stand still."""


def need_anvil() -> None:
    """Install anvil if it is missing, or skip the test if it cannot be installed."""
    lack = toolchain.missing()
    if lack is None and shutil.which("anvil") is None:
        toolchain.install()  # Also if the file is there: another worker may still be writing it.
    elif anvil.find() is None:
        pytest.skip(f"no anvil: {lack}")


def command(kind: str, port: int, block_ms: int = BLOCK_MS) -> list[str]:
    """Return the command that starts a chain."""
    if kind == DEVCHAIN:
        options = ["--port", str(port), "--block-ms", str(block_ms)]
        return [sys.executable, "-m", "quorumbook.contracts", "devchain", *options]
    need_anvil()
    return anvil.command(port, block_ms, safe=4)


@contextmanager
def running(kind: str, *options: str, block_ms: int = BLOCK_MS) -> Iterator[str]:
    """Run a chain, with more options for its command, and yield its URL."""
    port = free_base_port()
    # Discard the output: a chain that logs each request would block on a full pipe.
    process = subprocess.Popen(
        [*command(kind, port, block_ms), *options], stdout=subprocess.DEVNULL
    )
    url = f"http://127.0.0.1:{port}"
    if not options:
        _WITH_DEFAULTS.add(url)
    try:
        while not Web3(HTTPProvider(url)).is_connected():
            assert process.poll() is None, "the chain ended before it answered"
            time.sleep(0.05)
        yield url
    finally:
        _WITH_DEFAULTS.discard(url)
        process.send_signal(signal.SIGTERM)
        process.wait(timeout=30)


class Development:
    """A development chain with a deployed vault, funded accounts and three signers."""

    def __init__(self, url: str, version: int = artefacts.DEFAULT_VERSION) -> None:
        """Deploy a vault of a version, and wait until it is final if the chain gets there soon."""
        self.url = url
        self.web3 = Web3(HTTPProvider(url))
        self.accounts: list[LocalAccount] = [
            deploy.local_account(key) for key in development_keys()
        ]
        self.signers = sorted(
            (KeySigner(key) for key in development_keys()[1:4]), key=lambda one: one.address
        )
        payer = self.accounts[0]
        usdc = deploy_usdc(self.web3, payer).address
        self.terms = deploy.Terms(
            usdc=usdc,
            guardian=self.accounts[8].address,
            fee_owner=self.accounts[9].address,
            least_amount=1,
            least_cap=1_000_000,
            threshold=2,
            signers=deploy.ascending([signer.address.hex() for signer in self.signers]),
            version=version,
        )
        self.deployed = deploy_vault(self.web3, payer, self.terms)
        self.usdc = self._contract("MockUsdc", usdc)
        # Version 2 has every function of version 1.
        self.vault = self._contract("VaultV3" if version == 3 else "Vault", self.deployed.address)
        if url in _WITH_DEFAULTS:  # A chain client reads the history at the last final block.
            wait_until(self._is_final)

    def _contract(self, name: str, address: str) -> Any:
        abi = json.loads(artefacts.committed(name).read_text())["abi"]
        return self.web3.eth.contract(address=Web3.to_checksum_address(address), abi=abi)

    def _is_final(self) -> bool:
        return self.web3.eth.get_block("finalized")["number"] >= self.deployed.block

    def ask(self, method: str, *parameters: Any) -> Any:
        """Call a method of JSON-RPC that web3 does not know."""
        answer = self.web3.provider.make_request(method, parameters)  # type: ignore[arg-type]
        assert "error" not in answer, answer
        return answer["result"]

    def do(self, account: int, call: Any) -> Any:
        """Have an account send a call; return the receipt."""
        sender = self.accounts[account]
        nonce = self.web3.eth.get_transaction_count(sender.address)
        transaction = call.build_transaction({"from": sender.address, "nonce": nonce})
        transaction["gas"] += 20_000  # Anvil's estimate holds only for the current second.
        sent = self.web3.eth.send_raw_transaction(
            sender.sign_transaction(transaction).raw_transaction
        )
        receipt = self.web3.eth.wait_for_transaction_receipt(sent, poll_latency=0.01)
        assert receipt["status"] == 1
        return receipt

    def give(self, account: int, amount: int) -> None:
        """Mint USDC for an account and let the vault take it."""
        self.do(account, self.usdc.functions.mint(self.accounts[account].address, amount))
        self.do(account, self.usdc.functions.approve(self.deployed.address, amount))

    def deposit(self, account: int, amount: int) -> None:
        """Deposit new USDC for an account."""
        self.give(account, amount)
        self.do(account, self.vault.functions.deposit(self.accounts[account].address, amount))

    def settings(self, *urls: str, **changes: Any) -> Settings:
        """Return the settings for this vault, through `urls` or directly."""
        right = Settings(
            urls=urls or (self.url,),
            chain_id=self.web3.eth.chain_id,
            vault=bytes.fromhex(self.deployed.address[2:]),
        )
        return msgspec.structs.replace(right, **changes)

    def run[Answer](
        self,
        work: Callable[[Web3Chain], Awaitable[Answer]],
        settings: Settings | None = None,
        sender: int | None = None,
    ) -> Answer:
        """Run `work` with a chain client. Account `sender` sends its transactions."""
        key = None if sender is None else development_keys()[sender]

        async def main() -> Answer:
            chain = Web3Chain(settings or self.settings(), key)
            try:
                return await work(chain)
            finally:
                await chain.close()

        return asyncio.run(main())

    @cached_property
    def empty_payload(self) -> bytes:
        """What a batch without changes carries. For a root, this publishes a chunk first."""
        if not contract_of(self.terms.version).has_root:
            return write(Payload())
        chunk = b"no changes"
        self.do(0, self.vault.functions.publish(chunk))
        return root_payload.write(RootPayload(is_whole=False, accounts=1, chunks=(keccak(chunk),)))

    def next_header(self) -> Header:
        """Return the header of the batch that would come next."""
        sequence, log_index, _, count = self.vault.functions.progress().call()
        return Header(
            sequence=sequence + 1,
            log_index=log_index + 1,
            inbox_cursor=count,
            inbox_hash=self.vault.functions.inboxHash(count).call(),
            previous=self.vault.functions.lastBatch().call(),
            state_digest=os.urandom(32),
            liabilities_root=os.urandom(32),
        )

    def sign(self, header: Header, payload: bytes) -> bytes:
        """Return the signatures of two replicas."""
        vault = Vault(self.web3.eth.chain_id, bytes.fromhex(self.deployed.address[2:]))

        async def main() -> bytes:
            return b"".join([await one.sign(vault, header, payload) for one in self.signers[:2]])

        return asyncio.run(main())

"""Anvil as chain 42161, with the compiled contracts of Circle and Safe from npm."""

import json
import re
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

import pytest
from web3 import HTTPProvider, Web3

from quorumbook.contracts import anvil, deploy, toolchain
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.free_ports import free_ports
from tests.support.settlement.development_chain import need_anvil
from tests.support.waiting import wait_until

CHAIN_ID: Final = 42_161
USDC: Final = deploy.address(deploy.USDC[CHAIN_ID])
BLOCK_OFFSET: Final = 1_000
"""Arbitrum's blocks have other numbers than `block.number` says. ArbSys and providers add this."""
NOBODY: Final = "0x" + "00" * 20
_FOLDER: Final = Path(__file__).parent
_ARB_SYS_CODE: Final = f"0x4361{BLOCK_OFFSET:04x}013254015f5260205ff3"
"""Returns `block.number`, plus the offset, plus what is stored under `tx.origin`."""
_PROXY_SLOTS: Final = ("org.zeppelinos.proxy.implementation", "org.zeppelinos.proxy.admin")


def artefact(name: str) -> Any:
    """Return a compiled contract of the two packages."""
    return json.loads(next(_FOLDER.glob(f"node_modules/**/{name}.sol/{name}.json")).read_text())


class Arbitrum:
    """Direct access to the chain, without a provider. `circle` has all roles of the token."""

    def __init__(self, url: str) -> None:
        self.url = url
        self.web3 = Web3(HTTPProvider(url, {"timeout": 120}))
        self.circle, self._admin = (
            deploy.local_account(key).address for key in development_keys()[8:10]
        )
        self.usdc: Any = self.web3.eth.contract(USDC, abi=artefact("FiatTokenV2_2")["abi"])

    def ask(self, method: str, *parameters: Any) -> Any:
        """Call a method of anvil."""
        return self.web3.manager.request_blocking(method, parameters)  # type: ignore[arg-type]

    def do(self, call: Any) -> Any:
        """Have `circle` send a call, and return the receipt."""
        sent = call.transact({"from": self.circle, "gas": 12_000_000})
        receipt = self.web3.eth.wait_for_transaction_receipt(sent, poll_latency=0.02)
        assert receipt["status"] == 1
        return receipt

    def create(self, compiled: Any, *arguments: object) -> Any:
        """Return a new contract."""
        made = self.web3.eth.contract(abi=compiled["abi"], bytecode=compiled["bytecode"])
        address = self.do(made.constructor(*arguments))["contractAddress"]
        return self.web3.eth.contract(address, abi=compiled["abi"])

    def install(self) -> None:
        """Put ArbSys and USDC at their real addresses."""
        self.ask("anvil_setCode", f"0x{100:040x}", _ARB_SYS_CODE)
        token, library = artefact("FiatTokenV2_2"), self.create(artefact("SignatureChecker"))
        token["bytecode"] = re.sub(r"__\$\w+\$__", library.address[2:], token["bytecode"])
        self.ask("anvil_setCode", USDC, artefact("FiatTokenProxy")["deployedBytecode"])
        for name, value in zip(
            _PROXY_SLOTS, (self.create(token).address, self._admin), strict=True
        ):
            slot = Web3.keccak(text=name).to_0x_hex()
            self.ask("anvil_setStorageAt", USDC, slot, "0x" + value[2:].rjust(64, "0"))
        call = self.usdc.functions
        self.do(call.initialize("USD Coin", "USDC", "USD", 6, *[self.circle] * 4))
        self.do(call.initializeV2("USD Coin"))
        self.do(call.initializeV2_1(self.circle))
        self.do(call.initializeV2_2([], "USDC"))
        self.do(call.configureMinter(self.circle, 10**18))
        self.do(call.mint(self.circle, 10**15))

    def skip_delay(self, vault: str, claimer: str) -> None:
        """Let a vault's withdrawal delay pass: its seconds, and its blocks for one sender.

        If anvil made so many blocks, it would forget the state of older ones.
        """
        terms = deploy._contract(self.web3, "VaultV3", deploy.address(vault)).functions
        self.ask("evm_increaseTime", terms.WITHDRAWAL_DELAY().call())
        blocks = terms.withdrawalBlocks().call()
        self.ask("anvil_setStorageAt", f"0x{100:040x}", claimer, f"0x{blocks:064x}")

    def deposit(self, vault: str, owner: str, amount: int) -> None:
        """Deposit micro-USDC for an owner."""
        self.do(self.usdc.functions.approve(vault, amount))
        contract = deploy._contract(self.web3, "VaultV3", deploy.address(vault))
        self.do(contract.functions.deposit(deploy.address(owner), amount))


class Safe:
    """A Safe 1.4.1, all of whose owners must sign."""

    def __init__(self, chain: Arbitrum, keys: Sequence[bytes]) -> None:
        self._chain = chain
        self._owners = sorted(map(deploy.local_account, keys), key=lambda one: one.address.lower())
        names = ("SafeL2", "SafeProxyFactory", "CompatibilityFallbackHandler")
        code, factory, self._handler = (chain.create(artefact(name)) for name in names)
        owners = [one.address for one in self._owners]
        terms = [owners, len(owners), NOBODY, b"", self._handler.address, NOBODY, 0, NOBODY]
        creating = factory.functions.createProxyWithNonce(
            code.address, code.encode_abi("setup", terms), 0
        )
        self.address = creating.call()
        chain.do(creating)
        self._call = chain.web3.eth.contract(self.address, abi=code.abi).functions

    def execute(self, printed: dict[str, Any]) -> None:
        """Send a transaction that a command has printed."""
        terms = (printed["to"], printed["value"], printed["data"], 0, 0, 0, 0, NOBODY, NOBODY)
        digest = self._call.getTransactionHash(*terms, self._call.nonce().call()).call()
        self._chain.do(self._call.execTransaction(*terms, self._signatures(digest)))

    def sign(self, text: str) -> str:
        """Return what `personal_sign` returns."""
        message = Web3.keccak(text=f"\x19Ethereum Signed Message:\n{len(text.encode())}{text}")
        digest = self._handler.functions.getMessageHashForSafe(self.address, message).call()
        return "0x" + self._signatures(digest).hex()

    def _signatures(self, digest: Any) -> bytes:
        return b"".join(one.unsafe_sign_hash(digest).signature for one in self._owners)


@contextmanager
def running_arbitrum(
    fork_of: Arbitrum | None = None, block_ms: int = 500, safe: int = 4
) -> Iterator[Arbitrum]:
    """Run the chain, or a copy that goes its own way. Blocks are final twice `safe` blocks late."""
    if lack := toolchain.missing():
        pytest.skip(f"Circle's token and the Safe come from npm: {lack}")
    need_anvil()
    toolchain.install(_FOLDER)
    (port,) = free_ports(1)
    words = [*anvil.command(port, block_ms, safe), "--chain-id", str(CHAIN_ID), "--mixed-mining"]
    words += ["--fork-url", fork_of.url, "--no-storage-caching"] if fork_of else []
    with subprocess.Popen(
        [*words, "--prune-history", "10000"], stdout=subprocess.DEVNULL
    ) as process:
        try:
            chain = Arbitrum(f"http://127.0.0.1:{port}")
            wait_until(chain.web3.is_connected)
            if fork_of is None:
                chain.install()
            yield chain
        finally:
            process.kill()

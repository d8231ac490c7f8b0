"""An in-process vault of version 2 or 3 that measures the gas of a batch."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Final, NamedTuple

from eth_abi.abi import encode
from msgspec.structs import astuple

from quorumbook.cluster.runtime.chain.typed_data import batch_digest, domain_separator
from quorumbook.cluster.runtime.chain.vault_chain import ROOT_VERSION, Header
from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface
from quorumbook.cluster.services.settlement.signers.signatures import address, sign
from quorumbook.cluster.services.settlement.state_tree import root_payload
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.contracts import artefacts, deploy
from quorumbook.contracts.devchain.accounts import WEI, development_keys
from quorumbook.contracts.devchain.blocks import BASE_FEE, Blocks
from quorumbook.contracts.devchain.machine import GAS_LIMIT, Call, Outcome, Surroundings

CHAIN: Final = 31_337
KEYS: Final = sorted((PrivateKey(bytes([n]) * 32) for n in (1, 2, 3)), key=address)


class Charge(NamedTuple):
    """A transaction's gas today and under EIP-7623, and the bytes of its calldata."""

    gas: int
    gas_eip_7623: int
    size: int


class GasMeter:
    """A vault with three signers, of whom two sign, and USDC that anybody may mint."""

    def __init__(self, fee_owner: bytes, version: int = 2) -> None:
        self._payer = deploy.local_account(development_keys()[0])
        self._sender = bytes.fromhex(self._payer.address[2:])
        self._blocks = Blocks(CHAIN, {self._sender: WEI})
        self._interface = vault_interface(version)
        usdc = Interface("MockUsdc")
        token = self._do(b"", _code("MockUsdc")).created
        signers = [address(key) for key in KEYS]
        kinds = ("address", "address", "address", "uint64", "uint64", "uint8", "address[]")
        values = (token, fee_owner, fee_owner, 1, 10**6, 2, signers)
        if version >= ROOT_VERSION:
            terms = encode((*kinds, "uint40"), (*values, deploy.WITHDRAWAL_DELAY_S))
        else:
            terms = encode(kinds, values)
        name = "VaultV3Revision3" if version >= ROOT_VERSION else f"VaultV{version}"
        self.vault = self._do(b"", _code(name) + terms).created
        self._domain = domain_separator(CHAIN, self.vault)
        most = 2**63 - 1
        self._do(token, usdc.call("mint", self._sender, most))
        self._do(token, usdc.call("approve", self.vault, most))

    def deposit(self, owner: bytes, amount: int) -> None:
        """Give an owner cash."""
        self._do(self.vault, self._interface.call("deposit", owner, amount))

    @contextmanager
    def undone(self) -> Iterator[None]:
        """Revert the chain to its current state on exit."""
        kept = self._blocks.keep()
        try:
            yield
        finally:
            self._blocks.go_back(kept)

    def settle(self, payload: bytes) -> int:
        """Settle a batch; return the gas limit that it needs."""
        data = self._settle_call(payload, bytes(32), bytes(32))
        needed = self._try(data)  # A receipt shows less, because of storage refunds.
        self._do(self.vault, data)
        return needed.gas_used

    def publish(self, chunk: bytes) -> Charge:
        """Publish a chunk in version 3."""
        return self._charge(self._interface.call("publish", chunk))

    def settle_root(self, header: Header, payload: bytes) -> Charge:
        """Settle another vault's batch without withdrawals as the next one of this vault.

        Its gas does not depend on the number of accounts, so this vault needs only one.
        """
        own = root_payload.write(root_payload.read(payload)._replace(accounts=1))
        return self._charge(self._settle_call(own, header.state_digest, header.liabilities_root))

    def _charge(self, data: bytes) -> Charge:
        gas = self._do(self.vault, data).gas_used
        tokens = 4 * len(data) - 3 * data.count(0)
        return Charge(gas, max(gas, 21_000 + 10 * tokens), len(data))

    def _settle_call(self, payload: bytes, state_digest: bytes, root: bytes) -> bytes:
        ((sequence, log_index, _, count),) = self._ask("progress")
        (inbox_hash,) = self._ask("inboxHash", count)
        (previous,) = self._ask("lastBatch")
        header = Header(
            sequence + 1, log_index + 1, count, inbox_hash, previous, state_digest, root
        )
        digest = batch_digest(self._domain, header, payload)
        signatures = b"".join(sign(key, digest) for key in KEYS[:2])
        return self._interface.call("settle", astuple(header), payload, signatures)

    def _ask(self, function: str, *arguments: object) -> tuple[Any, ...]:
        data = self._interface.call(function, *arguments)
        return self._interface.result(function, self._try(data).output)

    def _try(self, data: bytes) -> Outcome:
        head = self._blocks.head
        where = Surroundings(head.number, head.seconds, BASE_FEE)
        call = Call(self._sender, self.vault, data, 0, GAS_LIMIT)
        outcome = self._blocks.machine.call(head.root, where, call)
        assert outcome.succeeded, outcome.output
        return outcome

    def _do(self, to: bytes, data: bytes) -> Outcome:
        terms: Any = {
            "chainId": CHAIN,
            "nonce": self._blocks.next_nonce(self._sender),
            "gas": GAS_LIMIT,
            "maxFeePerGas": BASE_FEE,
            "maxPriorityFeePerGas": 0,
            "data": data,
            **({"to": to} if to else {}),
        }
        self._blocks.send(bytes(self._payer.sign_transaction(terms).raw_transaction))
        (mined,) = self._blocks.mine().mined
        assert mined.outcome.succeeded, mined.outcome.output
        return mined.outcome


def _code(name: str) -> bytes:
    code: str = json.loads(artefacts.committed(name).read_text())["bytecode"]
    return bytes.fromhex(code.removeprefix("0x"))

"""The committed contract on a chain in this process, beside the ledger that models it."""

import ast
import json
from typing import Any, Final

import msgspec
from eth_tester import EthereumTester, PyEVMBackend
from eth_tester.exceptions import TransactionFailed
from web3 import EthereumTesterProvider, Web3
from web3.logs import DISCARD

from quorumbook.cluster.runtime.chain.payload import Payload, write
from quorumbook.cluster.runtime.chain.typed_data import batch_digest
from quorumbook.cluster.runtime.chain.vault_chain import Entry, Header, RefusedError
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.signers.signatures import address, sign
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.contracts import artefacts

AGREEING_CODE: Final = "0x6008600a5f3960085ff360015f5260205ff3"
"""Code that answers every call with 1, as a token does to a transfer that it made."""
THRESHOLD: Final = 2
GAS: Final = 5_000_000
KEYS: Final = sorted((PrivateKey(bytes([n]) * 32) for n in (1, 2, 3)), key=address)


class VaultTwin:
    """The contract and the Python ledger. Every action runs on both, and they must agree."""

    def __init__(self) -> None:
        artefact = json.loads(artefacts.committed("Vault").read_text())
        self.web3 = Web3(EthereumTesterProvider(EthereumTester(PyEVMBackend())))
        self.owners = [bytes.fromhex(owner[2:]) for owner in self.web3.eth.accounts]
        token = self._deploy({"data": AGREEING_CODE})
        factory = self.web3.eth.contract(abi=artefact["abi"], bytecode=artefact["bytecode"])
        signers = [Web3.to_checksum_address(address(key)) for key in KEYS]
        fee_owner = self.web3.eth.accounts[0]
        terms = (token, fee_owner, fee_owner, 1, 10**12, THRESHOLD, signers)
        vault = self._deploy(factory.constructor(*terms).build_transaction({"from": fee_owner}))
        self.vault: Any = self.web3.eth.contract(address=vault, abi=artefact["abi"])
        self.ledger = Ledger(self.web3.eth.chain_id, bytes.fromhex(vault[2:]), self.owners[0])
        self._errors: dict[bytes, str] = {
            Web3.keccak(text=f"{entry['name']}({_types(entry)})")[:4]: entry["name"]
            for entry in artefact["abi"]
            if entry["type"] == "error"
        }

    def _deploy(self, transaction: dict[str, Any]) -> Any:
        sender = self.web3.eth.accounts[0]
        sent = self.web3.eth.send_transaction({**transaction, "from": sender})  # type: ignore[typeddict-item]
        return self.web3.eth.wait_for_transaction_receipt(sent)["contractAddress"]

    def do(self, owner: int, function: str, *arguments: Any) -> None:
        """Call the contract as an owner, and apply the new inbox entries to the ledger."""
        call = self.vault.functions[function](*arguments)
        sent = call.transact({"from": self.web3.eth.accounts[owner], "gas": GAS})
        receipt = self.web3.eth.wait_for_transaction_receipt(sent)
        for log in self.vault.events.Entered().process_receipt(receipt, errors=DISCARD):
            fields = log["args"]
            self.ledger.apply_entry(
                Entry(
                    fields["index"],
                    fields["kind"],
                    fields["account"],
                    bytes.fromhex(fields["owner"][2:]),
                    fields["value"],
                    self.vault.functions.inboxHash(fields["index"]).call(),
                )
            )

    def deposit(self, owner: int, amount: int) -> None:
        """Give an owner cash."""
        self.do(owner, "deposit", self.web3.eth.accounts[owner], amount)

    def header(self, **changes: Any) -> Header:
        """Return the header of the next batch, or one that is wrong where asked."""
        ledger = self.ledger
        right = Header(
            sequence=ledger.sequence + 1,
            log_index=ledger.log_index + 1,
            inbox_cursor=ledger.inbox_count,
            inbox_hash=ledger.inbox_hash,
            previous=ledger.last_batch,
            state_digest=b"s" * 32,
            liabilities_root=b"l" * 32,
        )
        return msgspec.structs.replace(right, **changes)

    def settle(self, payload: Payload | bytes, **changes: Any) -> str:
        """Send a batch to both; return the name of their common error, or an empty string."""
        content = payload if isinstance(payload, bytes) else write(payload)
        header = self.header(**changes)
        digest = batch_digest(self.ledger.domain, header, content)
        before = self.ledger.contents()
        ours = ""
        try:
            assert self.ledger.settle(header, content) == digest
        except RefusedError as error:
            ours = error.name
            assert self.ledger.contents() == before
        theirs = self.send(header, content, b"".join(sign(key, digest) for key in KEYS[:THRESHOLD]))
        # The ledger parses the whole payload first, so for a truncated one the contract may report
        # another error.
        assert ours == theirs or (ours == "Trailing" and theirs)
        return ours

    def send(self, header: Header, payload: bytes, signatures: bytes) -> str:
        """Send a batch to the contract only; return the name of its error, or an empty string."""
        call = self.vault.functions.settle(msgspec.structs.astuple(header), payload, signatures)
        sender = {"from": self.web3.eth.accounts[0], "gas": GAS}
        try:
            call.call(sender)
        except TransactionFailed as error:
            # The provider shows the data of a revert as Python writes bytes.
            data = ast.literal_eval(str(error).removeprefix("execution reverted: "))
            return self._errors[data[:4]]
        call.transact(sender)
        return ""

    def compare(self) -> None:
        """Check that both ledgers have the same in every lane, pool and sum."""
        ledger, call = self.ledger, self.vault.functions
        cash, locked, pending, accounts = call.totals().call()
        assert (cash, locked, pending) == msgspec.structs.astuple(ledger.totals)
        assert accounts == len(ledger.owners)
        assert call.lastBatch().call() == ledger.last_batch
        assert call.progress().call() == (
            ledger.sequence,
            ledger.log_index,
            ledger.inbox_cursor,
            ledger.inbox_count,
        )
        for account in range(1, accounts + 1):
            assert call.cashOf(account).call() == ledger.balances.get(0, account)
            for market in ledger.pools.markets:
                lots = call.positionOf(account, market).call()
                assert lots == ledger.balances.get(market, account)
        for number, pool in ledger.pools.pools.items():
            found = call.pools(number).call()
            assert found[:2] == (pool.locked, pool.sets)
            assert found[3:] == (len(pool.markets), pool.settled, pool.price_sum)


def _types(entry: dict[str, Any]) -> str:
    return ",".join(parameter["type"] for parameter in entry["inputs"])

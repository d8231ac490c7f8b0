"""The settler's chain client against a real chain: reading the vault and sending batches."""

import asyncio
from types import SimpleNamespace
from typing import Any

import msgspec
import pytest
from eth_account.messages import encode_typed_data
from hexbytes import HexBytes
from web3 import Web3

from quorumbook.cluster.runtime.chain import event_search
from quorumbook.cluster.runtime.chain.http_provider import HttpProvider
from quorumbook.cluster.runtime.chain.payload import Payload, write
from quorumbook.cluster.runtime.chain.rpc_nodes import BadNodeError
from quorumbook.cluster.runtime.chain.sender import InsufficientGasFundsError
from quorumbook.cluster.runtime.chain.typed_data import batch_digest, domain_separator
from quorumbook.cluster.runtime.chain.vault_chain import (
    DEPOSITED,
    EXIT_REQUESTED,
    KEY_BOUND,
    Entry,
    GasTooExpensiveError,
    Header,
    RefusedError,
)
from quorumbook.cluster.runtime.chain.vault_history import VaultHistory
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.signers.signers import Vault
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration

EMPTY = write(Payload())
LATER = 4_000_000_000


def authorised(development: Development, account: int, amount: int) -> Any:
    """Return a deposit that its owner has signed and anybody may send (EIP-3009)."""
    owner = development.accounts[account]
    times_and_nonce = (0, LATER, b"n" * 32)
    digest = development.usdc.functions.receiveDigest(
        owner.address, development.deployed.address, amount, *times_and_nonce
    ).call()
    signed = owner.unsafe_sign_hash(digest)
    parts = (signed.v, signed.r.to_bytes(32, "big"), signed.s.to_bytes(32, "big"))
    return development.vault.functions.depositWithAuthorization(
        owner.address, amount, *times_and_nonce, *parts
    )


def permitted(development: Development, account: int, amount: int) -> Any:
    """Return a deposit with a permit (EIP-2612) in the place of an allowance."""
    owner = development.accounts[account]
    domain = development.usdc.functions.eip712Domain().call()
    fields = ("owner", "spender", "value", "nonce", "deadline")
    kinds = ("address", "address", "uint256", "uint256", "uint256")
    permit = encode_typed_data(
        domain_data={
            "name": domain[1],
            "version": domain[2],
            "chainId": domain[3],
            "verifyingContract": domain[4],
        },
        message_types={
            "Permit": [{"name": n, "type": t} for n, t in zip(fields, kinds, strict=True)]
        },
        message_data=dict(
            zip(
                fields,
                (owner.address, development.deployed.address, amount, 0, LATER),
                strict=True,
            )
        ),
    )
    signed = owner.sign_message(permit)
    parts = (signed.v, signed.r.to_bytes(32, "big"), signed.s.to_bytes(32, "big"))
    return development.vault.functions.depositWithPermit(owner.address, amount, LATER, *parts)


def test_deposits_key_bindings_and_exits_are_read_from_the_inbox_in_order(
    development: Development,
) -> None:
    first = development.vault.functions.progress().call()[3] + 1
    development.deposit(4, 5_000_000)
    development.give(5, 6_000_000)
    development.do(5, development.usdc.functions.approve(development.deployed.address, 0))
    development.do(5, permitted(development, 5, 6_000_000))
    development.give(6, 7_000_000)
    development.do(0, authorised(development, 6, 7_000_000))
    development.do(4, development.vault.functions.bindKey(b"k" * 32))
    development.do(6, development.vault.functions.requestExit())

    async def read(chain: Web3Chain) -> list[Entry]:
        assert await chain.entries(first + 5, first + 9) == []
        found: list[Entry] = []
        while more := await chain.entries(first + len(found), first + 9):  # as deep as they are
            found += more
        return found

    entries = development.run(read, development.settings(logs_range=3))

    assert [entry.index for entry in entries] == list(range(first, first + 5))
    assert [entry.kind for entry in entries] == [
        *3 * [DEPOSITED],
        KEY_BOUND,
        EXIT_REQUESTED,
    ]
    amounts = [int.from_bytes(entry.value, "big") for entry in entries[:3]]
    assert amounts == [5_000_000, 6_000_000, 7_000_000]
    assert entries[3].value == b"k" * 32
    owners = [development.accounts[number].address for number in (4, 5, 6, 4, 6)]
    assert ["0x" + entry.owner.hex() for entry in entries] == [owner.lower() for owner in owners]


def test_vault_inbox_entries_in_distant_blocks_are_returned_over_several_calls(
    development: Development,
) -> None:
    """Reading a limited range of blocks keeps each call short."""
    first = development.vault.functions.progress().call()[3] + 1
    for _ in range(5):
        development.deposit(4, 1_000_000)

    returned = development.run(
        lambda chain: chain.entries(first, first + 4), development.settings(logs_range=1)
    )

    assert 0 < len(returned) < 5
    assert [entry.index for entry in returned] == list(range(first, first + len(returned)))


def test_log_queries_stay_within_the_nodes_result_limit(
    development: Development, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise ten thousand cheap entries would block all later ones."""
    monkeypatch.setattr(event_search, "EVENTS_AT_ONCE", 2)
    ask, answers = HttpProvider.ask, list[Any]()

    async def counted(provider: HttpProvider, calls: Any) -> Any:
        returned = await ask(provider, calls)
        answers.extend(one["result"] for one in returned if calls[0][0] == "eth_getLogs")
        return returned

    monkeypatch.setattr(HttpProvider, "ask", counted)
    first = development.vault.functions.progress().call()[3] + 1
    for _ in range(5):
        development.deposit(4, 1_000_000)

    async def read(chain: Web3Chain) -> list[int]:
        returned: list[Entry] = []
        while more := await chain.entries(first + len(returned), first + 4):
            returned += more
        return [entry.index for entry in returned]

    assert development.run(read) == list(range(first, first + 5))
    assert max(len(answer) for answer in answers) == 2


def test_signed_batch_settles_once_and_is_read_back(chain_url: str) -> None:
    """The first vault stores balances. `test_root_chain.py` reads the newest one."""
    development = Development(chain_url, version=1)
    development.deposit(4, 5_000_000)
    account = development.vault.functions.accountOf(development.accounts[4].address).call()
    cash = development.vault.functions.cashOf(account).call()
    payload = write(Payload(cash=((1, 1_500_000), (account, -1_500_000))))
    header, before = development.next_header(), development.web3.eth.block_number
    signatures = development.sign(header, payload)

    async def settle(chain: Web3Chain) -> bytes:
        return await chain.settle(header, payload, signatures)

    sent = development.run(settle, sender=1)
    development.web3.eth.wait_for_transaction_receipt(HexBytes(sent), poll_latency=0.01)

    async def read(chain: Web3Chain) -> Any:
        return (
            await chain.progress("latest"),
            await chain.batches(header.sequence, header.sequence),
            await chain.balances(0, 0, account),
            await chain.terms(),
        )

    progress, batches, lanes, terms = development.run(read)
    assert (progress.sequence, progress.log_index) == (header.sequence, header.log_index)
    assert not progress.frozen
    assert [(batch.header, batch.payload) for batch in batches] == [(header, payload)]
    assert batches[0].digest == progress.last_batch
    assert lanes[account] == cash - 1_500_000
    assert development.run(lambda chain: chain.balances(0, account, account, before)) == [cash]
    assert lanes[0] == 0
    assert len(lanes) == account + 1
    assert terms.signers == tuple(signer.address for signer in development.signers)
    assert (terms.threshold, terms.key_set) == (2, 1)
    with pytest.raises(RefusedError, match="BadSequence"):
        development.run(settle, sender=2)


def test_batch_embedded_in_another_contracts_calldata_is_found(development: Development) -> None:
    """Anybody may relay a batch in any call. Its digest identifies it."""
    header = development.next_header()
    vault = Vault(development.web3.eth.chain_id, bytes.fromhex(development.deployed.address[2:]))
    digest = batch_digest(domain_separator(*vault), header, EMPTY)
    fields = msgspec.structs.astuple(header)
    call = vault_interface().call("settle", fields, EMPTY, b"signatures")
    other = vault_interface().call("settle", fields, b"another payload", b"signatures")
    history = VaultHistory(vault.chain_id, development.deployed.address)

    found = history.batch(b"multicall" + call[:4] + other + call + b"and more", digest)

    assert (found.header, found.payload) == (header, EMPTY)
    with pytest.raises(BadNodeError, match="no payload"):
        history.batch(other, digest)


def test_batch_sent_by_an_internal_call_is_found_in_the_trace() -> None:
    """A stolen settler or broker key is enough to get signed batches to send this way."""
    place = Web3.to_checksum_address("0x" + "76" * 20)
    header = Header(1, 1, 0, bytes(32), bytes(32), bytes(32), bytes(32))
    digest = batch_digest(domain_separator(1, b"v" * 20), header, EMPTY)
    settle = vault_interface().call("settle", msgspec.structs.astuple(header), EMPTY, b"signed")
    other = {"to": place, "input": "0x" + vault_interface().selector("progress").hex()}
    inner = {"to": place.lower(), "input": "0x" + settle.hex()}
    outer = {"to": "0x" + "11" * 20, "input": "0x", "calls": [{"type": "CREATE"}, inner, other]}

    class Provider:
        def __init__(self) -> None:
            self.answer: Any = {"result": outer}

        async def make_request(self, method: str, _parameters: Any) -> Any:
            assert method == "debug_traceTransaction"
            return self.answer

    provider = Provider()
    view: Any = SimpleNamespace(web3=SimpleNamespace(provider=provider))
    history = VaultHistory(1, place)

    found = asyncio.run(history.traced(view, b"t" * 32, digest))

    assert (found.header, found.payload) == (header, EMPTY)
    provider.answer = {"error": {"code": -32601, "message": "the method does not exist"}}
    with pytest.raises(BadNodeError, match="debug_traceTransaction"):
        asyncio.run(history.traced(view, b"t" * 32, digest))


def test_batch_that_would_revert_is_not_sent(development: Development) -> None:
    header, payload = development.next_header(), development.empty_payload + b"more"
    signatures = development.sign(header, payload)
    sender = development.accounts[3].address

    with pytest.raises(RefusedError, match="BadPayload"):
        development.run(lambda chain: chain.settle(header, payload, signatures), sender=3)

    assert development.web3.eth.get_transaction_count(sender, "pending") == (
        development.web3.eth.get_transaction_count(sender)
    )


def test_stuck_transaction_is_replaced_at_a_higher_fee(development: Development) -> None:
    """Both transactions have the same nonce, so only one can execute."""
    header, payload = development.next_header(), development.empty_payload
    signatures = development.sign(header, payload)
    development.ask("evm_setIntervalMining", 0)
    try:

        async def settle_twice(chain: Web3Chain) -> list[bytes]:
            first = await chain.settle(header, payload, signatures)
            # Gas costs more than was offered: the transaction stays where it is.
            development.ask("anvil_setNextBlockBaseFeePerGas", hex(1_500_000_000))
            development.ask("evm_mine")
            return [first, await chain.settle(header, payload, signatures)]

        sent = development.run(settle_twice, sender=1)
        development.ask("evm_mine")
        receipts = [
            development.ask("eth_getTransactionReceipt", "0x" + digest.hex()) for digest in sent
        ]
    finally:
        development.ask("evm_setIntervalMining", 1)

    assert receipts[0] is None
    assert receipts[1]["status"] == "0x1"
    assert development.vault.functions.progress().call()[0] == header.sequence


def test_batch_is_sent_only_while_the_gas_price_is_within_the_cap(
    development: Development,
) -> None:
    header, payload = development.next_header(), development.empty_payload
    signatures = development.sign(header, payload)
    price = development.web3.eth.get_block("latest")["baseFeePerGas"]
    most = price * 3 // 2 + development.web3.eth.max_priority_fee

    def settle(fee_max: int) -> bytes:
        return development.run(
            lambda chain: chain.settle(header, payload, signatures),
            development.settings(fee_max=fee_max),
            sender=1,
        )

    with pytest.raises(GasTooExpensiveError, match="1 is the most to be offered"):
        settle(1)
    receipt = development.web3.eth.wait_for_transaction_receipt(HexBytes(settle(most)))
    assert receipt["status"] == 1


def test_new_process_replaces_a_pending_transaction_of_an_earlier_one(
    development: Development,
) -> None:
    """The new process does not know the earlier fee, so it raises its own until accepted."""
    header, payload = development.next_header(), development.empty_payload
    signatures = development.sign(header, payload)
    development.ask("evm_setIntervalMining", 0)
    try:
        sent = development.run(lambda chain: chain.settle(header, payload, signatures), sender=1)
        other = development.next_header()
        more = development.sign(other, payload)
        replacing = development.run(lambda chain: chain.settle(other, payload, more), sender=1)
        development.ask("evm_mine")
    finally:
        development.ask("evm_setIntervalMining", 1)

    assert development.ask("eth_getTransactionReceipt", "0x" + sent.hex()) is None
    assert development.ask("eth_getTransactionReceipt", "0x" + replacing.hex())["status"] == "0x1"


def test_transaction_lost_at_the_highest_fee_is_resent(development: Development) -> None:
    """A node that drops transactions for an hour must not stop the sender permanently."""
    header, payload = development.next_header(), development.empty_payload
    signatures = development.sign(header, payload)
    development.ask("evm_setIntervalMining", 0)
    try:

        async def settle_until_mined(chain: Web3Chain) -> bytes:
            kept = development.ask("evm_snapshot")
            for _ in range(30):
                await chain.settle(header, payload, signatures)
            development.ask("evm_revert", kept)  # This also drops pending transactions.
            return await chain.settle(header, payload, signatures)

        sent = development.run(settle_until_mined, sender=1)
        development.ask("evm_mine")
    finally:
        development.ask("evm_setIntervalMining", 1)

    assert development.ask("eth_getTransactionReceipt", "0x" + sent.hex())["status"] == "0x1"


def test_inbox_entries_removed_by_a_reorg_are_no_longer_returned(development: Development) -> None:
    before = development.run(lambda chain: chain.progress("latest"))
    development.give(4, 3_000_000)
    development.ask("evm_setIntervalMining", 0)
    try:
        call = development.vault.functions.deposit(development.accounts[4].address, 3_000_000)
        sender = development.accounts[4]
        nonce = development.web3.eth.get_transaction_count(sender.address)
        transaction = call.build_transaction({"from": sender.address, "nonce": nonce})
        signed = sender.sign_transaction(transaction)
        development.web3.eth.send_raw_transaction(signed.raw_transaction)
        development.ask("evm_mine")
        index = before.inbox_count + 1

        async def read_undo_read(chain: Web3Chain) -> Any:
            found = await chain.entries(index, index)
            development.ask("anvil_reorg", 1, [])
            return found, await chain.entries(index, index)

        found, left = development.run(read_undo_read)
    finally:
        development.ask("evm_setIntervalMining", 1)

    assert [entry.index for entry in found] == [index]
    assert left == []


def test_sender_without_gas_money_gets_a_clear_error(development: Development) -> None:
    header, payload = development.next_header(), development.empty_payload
    signatures = development.sign(header, payload)
    poor = b"\x07" * 32

    async def main() -> None:
        chain = Web3Chain(development.settings(), poor)
        try:
            await chain.settle(header, payload, signatures)
        finally:
            await chain.close()

    with pytest.raises(InsufficientGasFundsError, match=r"has 0\.0+ ETH"):
        asyncio.run(main())

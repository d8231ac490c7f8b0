"""Errors from RPC nodes and contracts are classified and reported correctly."""

import asyncio
from typing import Any

import pytest
from aiohttp import web
from eth_abi.abi import encode
from eth_account.typed_transactions.typed_transaction import TypedTransaction
from eth_utils.crypto import keccak
from hexbytes import HexBytes

from quorumbook.client.commands.depositing import Call
from quorumbook.cluster.runtime.chain.deployment import deploy_vault
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.settlement.test_rpc_nodes import FaultyNode
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration

BLACKLISTED = '"Blacklistable: account is blacklisted"'
TOO_LARGE = {"error": {"code": -32000, "message": "gas required exceeds allowance (32000000)"}}


def settle_through(development: Development, *nodes: FaultyNode) -> None:
    """Settle an empty batch through these RPC nodes, tried in order.

    Waits for the block, because the next batch needs the new sequence number.
    """
    header, payload = development.next_header(), development.empty_payload
    signatures = development.sign(header, payload)

    async def work(addresses: list[str], rest: tuple[FaultyNode, ...]) -> bytes:
        if rest:
            async with rest[0].running() as node:
                return await work([*addresses, node.address], rest[1:])
        chain = Web3Chain(development.settings(*addresses), development_keys()[1])
        try:
            return await chain.settle(header, payload, signatures)
        finally:
            await chain.close()

    sent = HexBytes(asyncio.run(work([], nodes)))
    assert development.web3.eth.wait_for_transaction_receipt(sent)["status"] == 1


def test_batch_above_the_transaction_gas_limit_is_refused(development: Development) -> None:
    heavy = FaultyNode(development.url, eth_estimateGas=TOO_LARGE)
    silent = FaultyNode(development.url, eth_chainId="0x7")

    with pytest.raises(RefusedError, match=r"no transaction can be so large.*allowance"):
        settle_through(development, heavy, silent)


def test_provider_with_a_low_gas_cap_is_skipped_for_the_next(
    development: Development,
) -> None:
    heavy = FaultyNode(development.url, eth_estimateGas=TOO_LARGE)
    settle_through(development, heavy, FaultyNode(development.url))


def test_batch_near_the_gas_limit_is_resent_without_the_safety_margin(
    development: Development,
) -> None:
    offered: list[int] = []

    class Capped(FaultyNode):
        """A node that lets a transaction have no more than was estimated."""

        async def respond(self, request: web.Request) -> web.Response:
            asked: Any = await request.json()
            if asked["method"] == "eth_sendRawTransaction":
                fields = TypedTransaction.from_bytes(HexBytes(asked["params"][0])).as_dict()
                offered.append(fields["gas"])
                if len(offered) == 1:
                    failure = {"code": -32000, "message": "exceeds block gas limit"}
                    return web.json_response(
                        {"jsonrpc": "2.0", "id": asked["id"], "error": failure}
                    )
            return await super().respond(request)

    settle_through(development, Capped(development.url))

    assert offered[0] == offered[1] * 6 // 5


def test_lack_of_gas_money_is_not_reported_as_an_oversized_batch(development: Development) -> None:
    heavy = FaultyNode(development.url, eth_estimateGas=TOO_LARGE)
    with pytest.raises(ChainError, match="send it some"):
        settle_through(development, heavy, FaultyNode(development.url, eth_getBalance="0x1"))


def reverting(development: Development, data: bytes) -> bytes:
    """Deploy a contract that answers every call with a revert of `data`; return its address."""
    size = len(data).to_bytes(1, "big")
    # PUSH1 size, PUSH1 12, PUSH1 0, CODECOPY, PUSH1 size, PUSH1 0, REVERT; the data follows.
    runtime = b"\x60" + size + b"\x60\x0c\x60\x00\x39\x60" + size + b"\x60\x00\xfd" + data
    length = len(runtime).to_bytes(1, "big")
    start = b"\x60" + length + b"\x60\x0c\x60\x00\x39\x60" + length + b"\x60\x00\xf3"
    payer = development.accounts[0]
    signed = payer.sign_transaction(
        {
            "chainId": development.web3.eth.chain_id,
            "nonce": development.web3.eth.get_transaction_count(payer.address),
            "gas": 1_000_000,
            "gasPrice": 2 * development.web3.eth.gas_price,
            "data": start + runtime,
        }
    )
    sent = development.web3.eth.send_raw_transaction(signed.raw_transaction)
    address = development.web3.eth.wait_for_transaction_receipt(sent)["contractAddress"]
    assert address is not None
    return bytes.fromhex(address[2:])


def error(signature: str, *values: Any) -> bytes:
    """Return the data of a revert with a contract's error."""
    types = signature[signature.index("(") + 1 : -1].split(",")
    return keccak(text=signature)[:4] + encode(types, values)


@pytest.mark.parametrize(
    ("data", "expected"),
    [
        (error("Error(string)", "Blacklistable: account is blacklisted"), BLACKLISTED),
        (error("Error(string)", "Pausable: paused"), '"Pausable: paused"'),
        (error("Error(string)", "\x1b[2J[/] BadSequence"), r'"\x1b[2J[/] BadSequence"'),
        (error("Panic(uint256)", 0x11), "Panic 0x11: a number overflowed"),
        (error("ERC2612ExpiredSignature(uint256)", 7), "ERC2612ExpiredSignature(7)"),
        (error("BadSequence(uint64)", 7), "BadSequence"),
        (b"\x01\x02\x03\x04", "an unknown error: 0x01020304"),
        (b"", "no reason given"),
    ],
)
def test_revert_reason_of_another_contract_is_decoded(
    development: Development, data: bytes, expected: str
) -> None:
    """USDC reverts this way for a blacklisted account. Control characters are escaped."""
    place = reverting(development, data)
    vault = development.deployed.address
    with opened(development.url, vault, None) as own, pytest.raises(RefusedError) as refused:
        own.send(Call(own.chain_id, place, b""))

    assert refused.value.name == expected


def test_constructor_revert_is_reported_by_name(development: Development) -> None:
    terms = development.terms._replace(guardian=deploy.address("0x" + 40 * "0"))
    with pytest.raises(deploy.DeploymentRefusedError, match="BadGuardian"):
        deploy_vault(development.web3, development.accounts[0], terms)

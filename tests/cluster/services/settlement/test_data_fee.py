"""The settlers' limit on fees covers the fee for data, which Arbitrum bills as additional gas."""

from typing import Any

import pytest
from eth_abi.abi import encode
from hexbytes import HexBytes
from web3.types import RPCEndpoint

from quorumbook.cluster.runtime.chain import data_fee
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from tests.support.settlement.development_chain import Development
from tests.support.settlement.rpc_provider import Provider, refused

pytestmark = [pytest.mark.integration, pytest.mark.slow]

GWEI = 10**9


def test_batch_waits_while_gas_and_data_together_cost_more_than_the_limit(
    development: Development, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The development chain has no fee for data, so a provider in front of it adds one."""
    web3 = development.web3
    monkeypatch.setattr(data_fee, "ARBITRUM_CHAINS", {web3.eth.chain_id})
    header, payload = development.next_header(), development.empty_payload
    signatures = development.sign(header, payload)
    price = web3.eth.get_block("latest")["baseFeePerGas"] + web3.eth.max_priority_fee
    fee_max = 3 * price
    data: int | None = None
    executions: list[int] = []
    shown: list[int] = []

    def answer(method: str, parameters: Any) -> Any:
        if method == "eth_call" and parameters[0]["to"] == data_fee.NODE_INTERFACE:
            assert parameters[0]["data"].startswith("0x77d488a2")  # gasEstimateL1Component
            if data is None:
                return refused(-32_000, "no estimate of data")
            return "0x" + encode(["uint64", "uint256", "uint256"], [data, price, GWEI]).hex()
        found: Any = web3.provider.make_request(RPCEndpoint(method), parameters)
        if method == "eth_estimateGas":
            executions.append(int(found["result"], 16))
            return hex(executions[-1] + (data or 0))
        return found if "error" in found else found["result"]

    async def work(chain: Web3Chain) -> bytes:
        try:
            return await chain.settle(header, payload, signatures)
        finally:
            shown.append(chain.gas_price)

    with Provider(answer).running() as provider:
        settings = development.settings(provider.url, fee_max=fee_max)
        with pytest.raises(ChainError, match="no estimate of data"):
            development.run(work, settings, sender=1)
        data = 1_000_000 * executions[0]
        with pytest.raises(ChainError, match="more for data on Ethereum"):
            development.run(work, settings, sender=1)
        assert shown[-1] > fee_max
        data = executions[0]
        sent = HexBytes(development.run(work, settings, sender=1))

    assert web3.eth.wait_for_transaction_receipt(sent)["status"] == 1
    offered = web3.eth.get_transaction(sent)["maxFeePerGas"]
    assert offered * (executions[-1] + data) <= fee_max * executions[-1]

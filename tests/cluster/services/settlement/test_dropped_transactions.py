"""Arbitrum's sequencer drops queued transactions without an error, so they are sent again."""

import asyncio
import os
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest
from eth_account.typed_transactions.typed_transaction import TypedTransaction
from hexbytes import HexBytes

from quorumbook.cluster.runtime.chain import executing, sender
from quorumbook.cluster.runtime.chain.executing import execute
from quorumbook.cluster.runtime.chain.sender import Sender, Transaction
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.cluster.runtime.chain.vault_chain import GasTooExpensiveError
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import CHAIN_ID, development_keys
from tests.support.arbitrum.provider import ArbitrumProvider, three_providers, urls_of
from tests.support.settlement.development_chain import Development
from tests.support.settlement.root_settlers import quiet_chain
from tests.support.settlement.rpc_provider import refused

pytestmark = pytest.mark.integration
PAYER = deploy.local_account(development_keys()[7])
Providers = list[ArbitrumProvider]


@pytest.fixture(scope="module")
def url() -> Iterator[str]:
    with quiet_chain() as found:
        yield found


@pytest.fixture
def providers(url: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[Providers]:
    monkeypatch.setattr(sender, "RESEND_S", 0.02)
    with three_providers(url) as found:
        yield found


def _payment() -> Transaction:
    return Transaction(deploy.local_account(os.urandom(32)).address, b"", None, 1)


def _falsify_first_base_fee(provider: ArbitrumProvider, base_fee: int) -> list[dict[str, Any]]:
    """Report a base fee until a transaction comes. Return the list that collects transactions."""
    true_answer, sent = provider.answer, list[dict[str, Any]]()

    def answer(method: str, parameters: Any) -> Any:
        if method == "eth_sendRawTransaction":
            sent.append(TypedTransaction.from_bytes(HexBytes(parameters[0])).as_dict())
        found = true_answer(method, parameters)
        if method == "eth_getBlockByNumber" and not sent:
            found["baseFeePerGas"] = hex(base_fee)
        return found

    provider.answer = answer
    return sent


@pytest.mark.parametrize("count", [1, 4])
def test_command_pays_exactly_once_through_drops(providers: Providers, count: int) -> None:
    payment = _payment()
    for one in providers:
        one.drops = count + 1
    with deploy.connect(urls_of(providers)) as web3:
        assert len(execute(web3, PAYER, [payment] * count)) == count
        assert payment.to
        assert web3.eth.get_balance(payment.to) == count


def test_offer_below_the_base_fee_is_raised_without_an_error(providers: Providers) -> None:
    with deploy.connect(providers[0].url) as web3:
        base_fee = web3.eth.get_block("latest")["baseFeePerGas"]
        sent = _falsify_first_base_fee(providers[0], base_fee // 4)
        execute(web3, PAYER, [_payment()])
    assert sent[0]["maxFeePerGas"] < base_fee <= sent[-1]["maxFeePerGas"]
    assert len({one["nonce"] for one in sent}) == 1


def test_offer_is_not_raised_above_the_limit(providers: Providers) -> None:
    sent, own = _falsify_first_base_fee(providers[0], 100), Sender(PAYER, fee_max=1_000)
    with deploy.connect(providers[0].url) as web3:
        (name,) = run(own.send(CHAIN_ID, [_payment()]), web3).values()
        while len(sent) < 3:
            assert run(own.succeeded(name), web3) is None
    assert {one["maxFeePerGas"] for one in sent} == {200}


def test_single_provider_gets_no_tip_paid_by_any_lie(providers: Providers) -> None:
    providers[0].tip = 10**12
    sent = _falsify_first_base_fee(providers[0], 10**12)
    with deploy.connect(providers[0].url) as web3:
        execute(web3, PAYER, [_payment()])
    assert sent[0]["maxPriorityFeePerGas"] == 1


def test_settler_sends_again_through_its_second_provider(url: str, providers: Providers) -> None:
    urls = tuple(one.url for one in providers[:2])
    settings = msgspec.structs.replace(Development(url, version=3).settings(), urls=urls)
    providers[0].drops = 10**6

    async def publish() -> bool:
        chain = Web3Chain(settings, development_keys()[1])
        try:
            name = await chain.publish(b"a chunk")
            while (outcome := await chain.succeeded(name)) is None:
                await asyncio.sleep(0.02)
            return outcome
        finally:
            await chain.close()

    assert asyncio.run(asyncio.wait_for(publish(), 120))


def test_provider_that_calls_every_offer_too_low_gets_no_real_tip(providers: Providers) -> None:
    liar, true_answer = providers[0], providers[0].answer
    liar.answer = lambda method, values: (
        refused(-1, "underpriced") if "sendRaw" in method else true_answer(method, values)
    )
    sent = _falsify_first_base_fee(liar, 1)
    with deploy.connect(liar.url) as web3, pytest.raises(GasTooExpensiveError):
        run(Sender(PAYER, 10**11).send(CHAIN_ID, [_payment()]), web3)
    assert max(one["maxPriorityFeePerGas"] for one in sent) == 100_000


def test_command_outlasts_errors_and_a_node_that_lags_behind_its_receipt(
    providers: Providers, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(executing, "UNCONFIRMED_SECONDS", 0)
    true_answer = providers[0].answer
    first: dict[str, list[Any]] = {"eth_sendRawTransaction": [refused(-1, "deadline exceeded")] * 2}
    providers[0].answer = lambda method, values: (
        first[method].pop() if first.get(method) else true_answer(method, values)
    )
    with deploy.connect(providers[0].url) as web3:
        (receipt,) = execute(web3, PAYER, [_payment()])
        first["eth_getTransactionCount"] = [hex(receipt.nonce)]
        assert execute(web3, PAYER, [_payment()])[0].nonce == receipt.nonce + 1

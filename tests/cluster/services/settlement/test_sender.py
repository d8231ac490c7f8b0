"""The sender of transactions, with a real chain behind nodes that fail as hosted ones do."""

import os
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, Final

import pytest
from eth_account.typed_transactions.typed_transaction import TypedTransaction
from hexbytes import HexBytes
from web3 import Web3

from quorumbook.cluster.runtime.chain import sender, wallet
from quorumbook.cluster.runtime.chain.executing import execute
from quorumbook.cluster.runtime.chain.sender import Sender, Transaction, UnknownOutcomeError
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.contracts.node_provider import NodeProvider
from tests.support.settlement.rpc_provider import CannedResponse, Provider, refused
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]

SEND: Final = "eth_sendRawTransaction"
SECONDS: Final = 300


class Payer:
    """A new account that pays one wei at a time to another new one."""

    def __init__(self, url: str) -> None:
        self.web3 = Web3(NodeProvider(url, SECONDS))
        self.chain_id = self.web3.eth.chain_id
        self.account, payee = (deploy.local_account(os.urandom(32)) for _ in range(2))
        self.payee = payee.address
        giver = deploy.local_account(development_keys()[0])
        wallet.send(self.web3, giver, self.account.address, [b""], value=10**15)
        self.sender = Sender(self.account)

    def send(self, count: int, web3: Web3 | None = None, data: bytes = b"") -> dict[int, str]:
        """Send some payments."""
        payments = [Transaction(self.payee, data, 30_000, 1)] * count
        return run(self.sender.send(self.chain_id, payments), web3 or self.web3)

    def executed(self, count: int) -> list[str]:
        """Wait for the first nonces; return their transactions."""
        receipts = run(self.sender.receipts(range(count), SECONDS), self.web3)
        return [one.transaction for one in sorted(receipts)]

    def received(self) -> int:
        """Return how many payments have arrived."""
        return self.web3.eth.get_balance(self.payee)

    def ask(self, method: Any, parameters: Any) -> Any:
        """Return the real chain's result, or its error."""
        found = self.web3.provider.make_request(method, parameters)
        return found if "error" in found else found["result"]

    @contextmanager
    def without_blocks(self) -> Iterator[None]:
        """Keep transactions in the pool."""
        self.ask("evm_setIntervalMining", [0])
        try:
            yield
        finally:
            self.ask("evm_setIntervalMining", [1])

    @contextmanager
    def through(self, send: Callable[[int, Any], Any]) -> Iterator[tuple[Web3, Provider]]:
        """Give a node that passes each transaction's nonce and parameters to `send`."""

        def answer(method: str, parameters: Any) -> Any:
            if method != SEND:
                return self.ask(method, parameters)
            fields = TypedTransaction.from_bytes(HexBytes(parameters[0])).as_dict()
            return send(fields["nonce"], parameters)

        with Provider(answer).running() as provider:
            yield Web3(NodeProvider(provider.url, SECONDS)), provider


@pytest.fixture
def payer(chain_url: str) -> Payer:
    return Payer(chain_url)


def test_several_nonces_are_in_flight_and_each_receipt_is_returned_once(payer: Payer) -> None:
    with payer.without_blocks():
        sent = payer.send(5)
        assert run(payer.sender.receipts(), payer.web3) == []
    assert payer.executed(5) == list(sent.values())
    assert payer.executed(5) == []
    assert payer.received() == 5


@pytest.mark.parametrize("data", [b"", b"?"], ids=["already known", "underpriced"])
def test_restart_with_transactions_in_flight_uses_their_nonces_again(
    payer: Payer, data: bytes
) -> None:
    with payer.without_blocks():
        first = payer.send(3)
        payer.sender = Sender(payer.account)
        second = payer.send(3, data=data)
    assert (first == second) == (not data)
    assert payer.executed(3) == list(second.values())
    assert payer.received() == 3


def test_receipt_of_a_transaction_that_beats_its_replacement_is_found(
    payer: Payer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sender, "RESEND_S", 0)
    with payer.without_blocks(), payer.through(lambda *_: "0x") as (dropping, _):
        first = payer.send(1)
        assert payer.send(1, dropping) != first
    wait_until(payer.received)  # Waiting for the receipt would send a replacement that arrives.
    assert payer.executed(1) == [first[0]]


def test_failed_command_names_the_transaction_that_it_has_already_sent(payer: Payer) -> None:
    taken: list[str] = []

    def refuse_second(nonce: int, parameters: Any) -> Any:
        if nonce:
            return refused(-32000, "transaction underpriced")
        taken.append(payer.ask(SEND, parameters))
        return taken[0]

    with payer.through(refuse_second) as (node, _), pytest.raises(NodeError) as caught:
        execute(node, payer.account, [Transaction(payer.payee, b"", 30_000, 1)] * 2)
    assert f"Already sent: {taken[0]}" in str(caught.value)


def test_gap_after_a_silently_dropped_transaction_is_filled(payer: Payer) -> None:
    def drop_one(nonce: int, parameters: Any) -> Any:
        return "0x" if nonce == 1 else payer.ask(SEND, parameters)

    with payer.through(drop_one) as (node, _):
        payer.send(4, node)
    assert len(payer.executed(1)) == payer.received() == 1
    with payer.without_blocks():
        assert list(payer.send(3)) == [1, 2, 3]
    assert len(run(payer.sender.receipts([1, 2, 3], SECONDS), payer.web3)) == 3
    assert payer.received() == 4


def test_node_without_a_pool_gets_nonces_together_and_early_ones_again(payer: Payer) -> None:
    """Arbitrum answers once a block has the transaction, and refuses a nonce that is too high."""
    together, first = threading.Barrier(4, timeout=SECONDS), set[int]()

    def sequence(nonce: int, parameters: Any) -> Any:
        if nonce not in first:
            first.add(nonce)
            together.wait()
            if nonce:
                return refused(-32000, "nonce too high")
        assert payer.web3.eth.get_transaction_count(payer.account.address) == nonce
        name = payer.ask(SEND, parameters)
        payer.ask("evm_mine", [])
        return name

    with payer.through(sequence) as (node, _):
        sent = payer.send(4, node)
    assert payer.executed(4) == list(sent.values())
    assert payer.received() == 4


def test_offer_rises_if_a_node_without_a_pool_finds_it_below_the_base_fee(payer: Payer) -> None:
    answers = [refused(-32000, "max fee per gas less than block base fee")]
    with payer.through(lambda _, one: answers.pop() if answers else payer.ask(SEND, one)) as found:
        sent = payer.send(1, found[0])
    assert payer.executed(1) == [sent[0]]


@pytest.mark.parametrize("is_mined", [False, True], ids=["already known", "nonce too low"])
def test_lost_answer_does_not_pay_twice(payer: Payer, *, is_mined: bool) -> None:
    def lose_first(calls: list[dict[str, Any]]) -> CannedResponse | None:
        if calls[0]["method"] != SEND or provider.requests.count([SEND]) > 1:
            return None
        payer.ask(SEND, calls[0]["params"])
        if is_mined:
            payer.ask("evm_mine", [])
        return CannedResponse("", 502)

    passing = payer.through(lambda _, parameters: payer.ask(SEND, parameters))
    with payer.without_blocks(), passing as (node, provider):
        provider.before = lose_first
        sent = payer.send(1, node)
    assert payer.executed(1) == [sent[0]]
    assert payer.received() == 1


def test_error_after_a_node_has_passed_a_transaction_on_names_it(payer: Payer) -> None:
    def time_out(_: int, parameters: Any) -> Any:
        payer.ask(SEND, parameters)
        return refused(-32000, "context deadline exceeded")

    with payer.through(time_out) as (node, _):
        with pytest.raises(UnknownOutcomeError) as caught:
            payer.send(1, node)
        assert payer.executed(1)[0] in str(caught.value)
        wallet.send(node, payer.account, payer.payee, [b""], value=1)  # It finds the receipt.
    assert payer.received() == 2


def test_offer_does_not_rise_beyond_the_ether_while_a_node_takes_nothing(payer: Payer) -> None:
    payer.sender = Sender(payer.account, fee_max=10**18)
    with payer.through(lambda *_: refused(-32000, "sequencer is down")) as (node, _):
        for _ in range(110):  # Enough to raise one wei beyond the balance.
            with pytest.raises(UnknownOutcomeError):
                payer.send(1, node)

    assert payer.executed(len(sent := payer.send(1))) == [sent[0]]


def test_command_does_not_replace_a_pending_transaction_of_another_program(payer: Payer) -> None:
    with payer.without_blocks():
        sent = payer.send(1)
        with pytest.raises(NodeError, match="is pending"):
            wallet.send(payer.web3, payer.account, payer.payee, [b""], value=7)
    assert payer.executed(1) == [sent[0]]


def test_only_as_many_are_sent_as_the_ether_and_the_budget_pay(payer: Payer) -> None:
    large = [Transaction(payer.payee, b"", 30_000, 4 * 10**14)] * 3
    with payer.without_blocks():
        assert len(run(payer.sender.send(payer.chain_id, large), payer.web3)) == 2
        assert len(run(payer.sender.send(payer.chain_id, large, lambda _: 1), payer.web3)) == 1

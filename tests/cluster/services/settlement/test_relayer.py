"""The relayer, with a real vault on a development chain."""

import secrets
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

import pytest
from eth_account import Account
from msgspec.structs import replace

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.relaying import (
    Authorization,
    Progress,
    SendRequest,
    TermsRequest,
)
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.services.settlement.claimer.budget import Budget
from quorumbook.cluster.services.settlement.claimer.claimer import Claimer
from quorumbook.cluster.services.settlement.claimer.metrics import ClaimerMetrics
from quorumbook.cluster.services.settlement.claimer.relay_limits import Limits, RelayCounts
from quorumbook.cluster.services.settlement.claimer.relayer import (
    RETRY_SECONDS,
    NotReadyError,
    Relayer,
)
from quorumbook.cluster.services.settlement.claimer.running import claim_until
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.contracts.json_rpc import NodeError
from tests.support.settlement.development_chain import Development
from tests.support.settlement.rpc_provider import CannedResponse, Provider
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]

ETH: Final = 10**18
LEAST: Final = 5_000
GUARDIAN: Final = 8
FRIEND: Final = b"\x77" * 20
SEND: Final = "eth_sendRawTransaction"


class Payer:
    """A new wallet with USDC and no ETH."""

    def __init__(self, setup: Setup, amount: int) -> None:
        """Mint the amount."""
        self._setup, self._account = setup, Account.create()
        self.address = bytes.fromhex(self._account.address[2:])
        setup.chain.do(0, setup.chain.usdc.functions.mint(self.address, amount))

    def sign(self, amount: int, to: bytes | None = None, seconds: int = 600) -> SendRequest:
        """Return a deposit, or a transfer to `to`, signed as a wallet app does."""
        terms = self._setup.relayer.terms(TermsRequest(self.address, "home"))
        ends, nonce = terms.time + seconds, secrets.token_bytes(32)
        one = Authorization(to is None, self.address, to or terms.vault, amount, ends, nonce)
        signed = self._account.sign_typed_data(full_message=one.typed_data(terms.token))
        return SendRequest(one, bytes(signed.signature), "home")


class Setup:
    """A relayer that the test restarts, with a clock that the test moves."""

    def __init__(self, chain: Development, folder: Path) -> None:
        """Start the relayer."""
        self.chain, self.folder, self.time = chain, folder, 0.0
        self.vault = VaultReader(chain.url, chain.web3, chain.deployed.address)
        self.relayer = self.start()

    def start(self, daily: int = ETH, account: int = 7, kept: int = 0) -> Relayer:
        """Return a new relayer with the files of the last one of that account."""
        budget = Budget(self.folder / f"{account}.json", daily)
        counts = RelayCounts(self.folder / f"{account}.counts", Limits(LEAST, 2, 3))
        relayer = Relayer(development_keys()[account], budget, counts, lambda: self.time, kept=kept)
        relayer.relay_due(self.vault)
        return relayer

    def relay(self, request: SendRequest, relayer: Relayer | None = None) -> Progress:
        """Submit a payment, let one round pass, and return how far it is."""
        relayer = relayer or self.relayer
        relayer.submit(request)
        self.time += RETRY_SECONDS
        relayer.relay_due(self.vault)
        return relayer.submit(request)

    def refusal(self, request: SendRequest) -> str:
        """Return the code with which a payment fails, and check that it has cost nothing."""
        before = self.transactions()
        progress = self.relay(request)
        assert (progress.state, self.transactions()) == ("failed", before)
        assert progress.obstacle is not None
        return progress.obstacle.code

    def transactions(self) -> int:
        """Return how many the relayer's account has sent."""
        return int(self.chain.web3.eth.get_transaction_count(self.chain.accounts[7].address))

    def holds(self, address: bytes) -> int:
        """Return the USDC at an address."""
        return int(self.chain.usdc.functions.balanceOf(address).call())


@pytest.fixture(scope="module")
def chain(chain_url: str) -> Development:
    """Return a chain with a vault of version 3."""
    return Development(chain_url, 3)


@pytest.fixture
def setup(chain: Development, tmp_path: Path) -> Setup:
    """Return a relayer that has sent nothing."""
    return Setup(chain, tmp_path)


def at_send(
    setup: Setup, monkeypatch: pytest.MonkeyPatch, act: Callable[[Callable[[], Any]], Any]
) -> None:
    """Have `act` answer in the node's place when a transaction is sent. It may ask the node."""
    provider: Any = setup.chain.web3.provider
    ask = provider.make_batch_request

    def answer(calls: list[tuple[str, Any]]) -> Any:
        return act(lambda: ask(calls)) if calls[0][0] == SEND else ask(calls)

    monkeypatch.setattr(provider, "make_batch_request", answer)


@pytest.mark.parametrize("version", [1, 2, 3])
def test_wallet_without_eth_deposits_and_transfers_once_however_often_it_asks(
    chain_url: str, tmp_path: Path, version: int
) -> None:
    setup = Setup(Development(chain_url, version), tmp_path)
    alice, eth = Payer(setup, 9_000), setup.chain.web3.eth
    before = setup.transactions(), eth.get_balance(setup.chain.accounts[7].address)
    requests = alice.sign(6_000), alice.sign(3_000, FRIEND)  # The rest may be below the minimum.

    deposit, transfer = map(setup.relay, requests)
    setup.relayer = setup.start()

    assert [setup.relay(one).state for one in requests] == ["done", "done"]
    assert (deposit.entry, transfer.entry) == (setup.vault.call("progress")[3], None)
    assert eth.get_transaction_receipt(transfer.transaction)["status"] == 1  # type: ignore[arg-type]
    vault = bytes.fromhex(setup.vault.vault[2:])
    assert [setup.holds(one) for one in (alice.address, vault, FRIEND)] == [0, 6_000, 3_000]
    assert setup.transactions() == before[0] + 2
    cost = before[1] - eth.get_balance(setup.chain.accounts[7].address)
    assert setup.relayer.budget.spent(0) == cost


def test_payment_that_cannot_or_should_not_succeed_costs_no_gas(setup: Setup) -> None:
    alice, chain = Payer(setup, 20_000), setup.chain
    good = alice.sign(LEAST)
    changed = replace(good, authorization=replace(good.authorization, amount=LEAST + 1))
    assert setup.refusal(changed) == "signature_invalid"
    assert setup.refusal(alice.sign(LEAST - 1)) == "below_relay_minimum"
    assert setup.refusal(alice.sign(20_001)) == "wallet_holds_less"
    assert setup.refusal(alice.sign(LEAST, seconds=-60)) == "authorization_expired"
    assert setup.refusal(alice.sign(LEAST, seconds=7_200)) == "authorization_invalid"
    assert setup.refusal(alice.sign(LEAST, FRIEND)) == "account_missing"
    for lost in (setup.vault.vault, chain.usdc.address, "0x" + "00" * 20):
        assert setup.refusal(alice.sign(LEAST, bytes.fromhex(lost[2:]))) == "recipient_invalid"
    chain.do(0, chain.usdc.functions.blacklist(alice.address, True))
    assert setup.refusal(good) == "relay_refused"
    assert setup.relayer.budget.spent(0) == 0


def test_limits_of_wallet_network_and_budget_hold_after_a_restart(
    setup: Setup, monkeypatch: pytest.MonkeyPatch
) -> None:
    now = time.time()
    monkeypatch.setattr(time, "time", lambda: now)  # No new day begins during the test.
    alice, bob = Payer(setup, 50_000), Payer(setup, 50_000)
    assert [setup.relay(alice.sign(LEAST)).state for _ in range(2)] == ["done", "done"]
    setup.relayer = setup.start()
    assert setup.refusal(replace(alice.sign(LEAST), network="work")) == "relay_limit_reached"

    assert setup.relay(bob.sign(LEAST)).state == "done"
    assert setup.refusal(bob.sign(LEAST)) == "relay_limit_reached"

    setup.relayer = setup.start(daily=setup.relayer.budget.spent(0) + 1)
    assert setup.refusal(replace(bob.sign(LEAST), network="work")) == "relay_budget_used"
    assert setup.relayer.status.relays_left == 0


def test_relayer_leaves_eth_for_claims_and_pays_no_unusual_gas(
    setup: Setup, monkeypatch: pytest.MonkeyPatch
) -> None:
    alice = Payer(setup, LEAST)
    balance = setup.chain.web3.eth.get_balance(setup.chain.accounts[7].address)
    setup.relayer = setup.start(kept=balance)
    assert setup.refusal(alice.sign(LEAST)) == "relay_budget_used"

    monkeypatch.setattr("quorumbook.cluster.services.settlement.claimer.relayer.RELAY_GAS", 2_000)
    setup.relayer = setup.start()
    assert setup.refusal(alice.sign(LEAST)) == "relay_refused"


def test_second_payment_of_a_wallet_waits_and_cannot_spend_the_same_usdc(setup: Setup) -> None:
    alice, before = Payer(setup, LEAST), setup.transactions()
    first, second = alice.sign(LEAST), alice.sign(LEAST)
    setup.relayer.submit(first)
    assert setup.relay(second).state == "waiting"
    assert setup.refusal(second) == "wallet_holds_less"
    assert (setup.relay(first).state, setup.transactions()) == ("done", before + 1)


def test_payment_that_somebody_else_sends_first_is_done(
    setup: Setup, monkeypatch: pytest.MonkeyPatch
) -> None:
    alice, other = Payer(setup, 2 * LEAST), setup.start(account=6)
    request = alice.sign(LEAST)

    def after_the_other(send: Callable[[], Any]) -> Any:
        monkeypatch.undo()
        assert setup.relay(request, other).state == "done"
        return send()

    at_send(setup, monkeypatch, after_the_other)
    progress = setup.relay(request)

    assert (progress.state, progress.transaction) == ("done", None)
    assert (setup.holds(alice.address), setup.relayer.status.relays["reverted"]) == (LEAST, 1)


@pytest.mark.parametrize("has_arrived", [True, False])
def test_node_that_fails_at_the_send_and_a_restart_pay_once(
    setup: Setup, monkeypatch: pytest.MonkeyPatch, *, has_arrived: bool
) -> None:
    alice, before = Payer(setup, 2 * LEAST), setup.transactions()
    request = alice.sign(LEAST)

    def fail(send: Callable[[], Any]) -> Any:
        if has_arrived:
            send()
        raise NodeError("does not answer")

    at_send(setup, monkeypatch, fail)
    with pytest.raises(NodeError):
        setup.relay(request)
    assert setup.relayer.submit(request).state == "sent"
    monkeypatch.undo()
    wait_until(lambda: setup.transactions() == before + has_arrived)
    setup.relayer = setup.start()

    assert setup.relay(request).state == "done"
    assert setup.holds(alice.address) == LEAST
    assert setup.transactions() == before + 1


def test_reverted_payment_is_not_sent_again_and_fails_only_when_nobody_can_send_it(
    setup: Setup, monkeypatch: pytest.MonkeyPatch
) -> None:
    alice, chain, before = Payer(setup, LEAST), setup.chain, setup.transactions()
    request = alice.sign(LEAST)

    def during_a_pause(send: Callable[[], Any]) -> Any:
        monkeypatch.undo()
        chain.do(GUARDIAN, chain.vault.functions.pause(3_600))
        return send()

    at_send(setup, monkeypatch, during_a_pause)
    assert setup.relay(request).state == "sent"
    chain.do(GUARDIAN, chain.vault.functions.unpause())
    assert setup.relay(request).state == "sent"
    wallet.pass_time(chain.web3, 700)

    assert setup.refusal(request) == "authorization_expired"
    assert (setup.holds(alice.address), setup.transactions()) == (LEAST, before + 1)


def test_relayer_is_unhealthy_while_its_node_is_down_and_then_sends_what_waits(
    setup: Setup,
) -> None:
    alice, stopped, is_down = Payer(setup, LEAST), threading.Event(), threading.Event()
    request, relayer, ask = alice.sign(LEAST), setup.relayer, setup.chain.web3.provider.make_request
    claimer = Claimer(development_keys()[7], Budget(setup.folder / "claims", ETH), LEAST)
    metrics = ClaimerMetrics(claimer.status, relayer.budget, relayer)

    def forward(method: Any, parameters: Any) -> Any:
        answer = ask(method, parameters)
        return answer.get("result", answer)

    def is_done() -> bool:
        setup.time += RETRY_SECONDS
        with suppress(NotReadyError):
            return relayer.submit(request).state == "done"
        return False

    outage = CannedResponse("down", 503)
    with Provider(forward, lambda _: outage if is_down.is_set() else None).running() as node:
        is_down.set()
        arguments = (stopped, claimer, node.url, setup.vault.vault, relayer)
        thread = threading.Thread(target=claim_until, args=arguments)
        thread.start()
        try:
            wait_until(lambda: bool(relayer.status.trouble))
            with pytest.raises(NotReadyError):
                relayer.submit(request)
            is_down.clear()
            wait_until(is_done)
            wait_until(lambda: not metrics.trouble())
        finally:
            stopped.set()
            thread.join()
    assert setup.holds(alice.address) == 0

"""The claimer, with real vaults on a development chain."""

import threading
from pathlib import Path
from typing import Any, Final

import pytest
from msgspec.structs import astuple

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import Payload, write
from quorumbook.cluster.runtime.chain.sender import InsufficientGasFundsError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.claimer import running
from quorumbook.cluster.services.settlement.claimer.budget import Budget
from quorumbook.cluster.services.settlement.claimer.claimer import CLAIM_GAS, PART_SECONDS, Claimer
from quorumbook.cluster.services.settlement.claimer.metrics import ClaimerMetrics
from quorumbook.cluster.services.settlement.claimer.sender import BudgetUsedError
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.free_ports import free_ports
from tests.support.settlement.development_chain import Development
from tests.support.settlement.root_vault import RootVault
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

ETH: Final = 10**18
LEAST: Final = 1_000
GUARDIAN: Final = 8
FIRST_OWNER: Final = 4
"""The development account that has the vault's account 2."""


class QueuedVault:
    """A vault with a withdrawal for each of some owners, and a clock that the test moves."""

    def __init__(self, url: str, folder: Path, version: int, *amounts: int) -> None:
        """Deposit the amounts, and queue their withdrawal."""
        self.chain = chain = RootVault(url) if version == 3 else Development(url, version)
        for owner, amount in enumerate(amounts, FIRST_OWNER):
            chain.deposit(owner, amount)
        payload = Payload(withdrawals=tuple(enumerate(amounts, 2)))
        if isinstance(chain, RootVault):
            chain.settle(payload)
        else:
            header, content = chain.next_header(), write(payload)
            signed = astuple(header), content, chain.sign(header, content)
            chain.do(0, chain.vault.functions.settle(*signed))
        self.vault = VaultReader(url, chain.web3, chain.deployed.address)
        self.folder, self.time, self._count = folder, 0.0, len(amounts)

    def claimer(self, account: int = 7, daily: int = ETH) -> Claimer:
        """Start a claimer that pays with a development account."""
        budget = Budget(self.folder / f"{account}.json", daily)
        return Claimer(development_keys()[account], budget, LEAST, lambda: self.time)

    def wait(self, seconds: int) -> None:
        """Move both clocks."""
        wallet.pass_time(self.chain.web3, seconds)
        self.time += seconds

    def received(self) -> list[int]:
        """Return the USDC in each owner's wallet."""
        owners = self.chain.accounts[FIRST_OWNER : FIRST_OWNER + self._count]
        return [self.chain.usdc.functions.balanceOf(one.address).call() for one in owners]


@pytest.mark.parametrize("version", [*(pytest.param(n, marks=pytest.mark.slow) for n in (1, 2)), 3])
def test_payable_withdrawals_arrive_except_small_and_blocked_ones(
    chain_url: str, tmp_path: Path, version: int
) -> None:
    queue = QueuedVault(chain_url, tmp_path, version, 7_000, LEAST - 1, 5_000)
    chain, claimer = queue.chain, queue.claimer()
    blocked = chain.accounts[FIRST_OWNER].address
    chain.do(0, chain.usdc.functions.blacklist(blocked, True))
    claimer.claim_due(queue.vault)
    assert queue.received() == [0, 0, 0]
    assert claimer.status.claims_open == 2
    cost = CLAIM_GAS * chain.web3.eth.gas_price  # It may have changed with a block.
    assert claimer.status.claims_left == pytest.approx(ETH / cost, rel=0.5)

    queue.wait(601)
    chain.do(GUARDIAN, chain.vault.functions.pause(3_600))
    claimer.claim_due(queue.vault)
    assert claimer.status.waiting == {"paused": 2, "too_small": 1}

    chain.do(GUARDIAN, chain.vault.functions.unpause())
    queue.wait(31)
    claimer.claim_due(queue.vault)
    assert queue.received() == [0, 0, 5_000]
    assert claimer.status.waiting == {"refused": 1, "too_small": 1}
    assert claimer.status.late_seconds == 0

    chain.do(0, chain.usdc.functions.blacklist(blocked, False))
    queue.wait(601)
    claimer.claim_due(queue.vault)
    assert queue.received() == [7_000, 0, 5_000]
    assert claimer.status.claims == {"paid": 2, "reverted": 0}


@pytest.mark.slow
def test_daily_limit_is_not_claimed_in_crumbs_and_a_small_rest_is_paid(
    chain_url: str, tmp_path: Path
) -> None:
    amount = 1_000_000 + LEAST // 2  # The vault pays 1,000,000 a day.
    queue = QueuedVault(chain_url, tmp_path, 1, amount)
    claimer = queue.claimer()
    queue.wait(601)
    for _ in range(2):
        claimer.claim_due(queue.vault)
        queue.time += 61
    assert queue.received() == [1_000_000]
    assert claimer.status.waiting == {"daily_limit": 1}
    assert claimer.status.claims["paid"] == 1

    queue.wait(24 * PART_SECONDS)
    queue.claimer().claim_due(queue.vault)  # after a restart
    assert queue.received() == [amount]


def test_claims_stop_without_budget_or_ether_and_a_lost_race_costs_one_transaction(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = QueuedVault(chain_url, tmp_path, 2, 5_000, 6_000)
    queue.wait(601)
    eth = queue.chain.web3.eth
    with pytest.raises(BudgetUsedError):
        queue.claimer(daily=1).claim_due(queue.vault)
    poor = Claimer(b"\x07" * 32, Budget(tmp_path / "poor.json", ETH), LEAST)
    with pytest.raises(InsufficientGasFundsError, match=poor.sender.address):
        poor.claim_due(queue.vault)
    assert poor.status.waiting == {"due": 2}
    assert (poor.status.claims_left, poor.status.claims_open) == (0, 2)

    provider: Any = queue.chain.web3.provider
    loser, ask = queue.claimer(), provider.make_batch_request
    before = eth.get_balance(loser.sender.address)

    def send_after_the_other_claimer(calls: list[tuple[str, Any]]) -> Any:
        if calls[0][0] == "eth_sendRawTransaction":
            monkeypatch.undo()
            queue.claimer(6).claim_due(queue.vault)
        return ask(calls)

    monkeypatch.setattr(provider, "make_batch_request", send_after_the_other_claimer)
    for _ in range(3):
        loser.claim_due(queue.vault)
        queue.wait(20)
    assert queue.received() == [5_000, 6_000]
    assert loser.status.claims == {"paid": 0, "reverted": 1}
    assert not loser.status.waiting
    spent = Budget(tmp_path / "7.json", ETH).spent(0)
    assert spent == before - eth.get_balance(loser.sender.address) > 0


@pytest.mark.slow
def test_claims_in_flight_double_while_they_succeed(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = QueuedVault(chain_url, tmp_path, 2, 5_000, 6_000, 7_000)
    queue.wait(601)
    claimer, groups = queue.claimer(), []
    send = claimer.sender.send

    def counted(vault: VaultReader, numbers: list[int]) -> dict[int, str]:
        groups.append(numbers)
        return send(vault, numbers)

    monkeypatch.setattr(claimer.sender, "send", counted)
    claimer.claim_due(queue.vault)

    assert groups == [[1], [2, 3]]
    assert queue.received() == [5_000, 6_000, 7_000]


def test_claimer_is_unhealthy_while_the_node_is_down(tmp_path: Path) -> None:
    budget, stopped = Budget(tmp_path / "budget.json", ETH), threading.Event()
    claimer = Claimer(b"\x07" * 32, budget, LEAST)
    metrics = ClaimerMetrics(claimer.status, budget)
    url = f"http://127.0.0.1:{free_ports(1)[0]}/secret"
    thread = threading.Thread(
        target=running.claim_until, args=(stopped, claimer, url, "0x" + "11" * 20)
    )
    thread.start()
    try:
        wait_until(lambda: "the node at 127.0.0.1" in metrics.trouble())
        assert thread.is_alive()
    finally:
        stopped.set()
        thread.join()
    assert "secret" not in metrics.trouble()
    assert next(metrics.collect()).samples[0].value == 0


def test_keys_with_power_over_money_are_refused(chain_url: str, tmp_path: Path) -> None:
    vault = Development(chain_url, 2).deployed.address
    for account, role in ((GUARDIAN, "guardian"), (1, "signs"), (9, "fees")):
        claimer = Claimer(development_keys()[account], Budget(tmp_path / "b", ETH), LEAST)
        with pytest.raises(DeploymentError, match=role):
            running.claim_until(threading.Event(), claimer, chain_url, vault)

"""One batch takes a theft from a vault of version 3 back, and the thief gains nothing by it."""

import asyncio
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.published.audit import Audit
from quorumbook.cluster.services.settlement.published.rebuilding import rebuilt
from tests.cluster.services.settlement.published.vaults import (
    ALICE,
    BOB,
    GUARDIAN,
    LATE,
    THIEF,
    A,
    B,
    Exchange,
    T,
    trade,
)
from tests.cluster.services.settlement.test_exits import DAY, USDC
from tests.cluster.services.settlement.test_settle_calldata import (
    ENCODINGS,
    calldata,
    deploy_relay,
    send,
)
from tests.cluster.services.settlement.test_theft_runbook import Responders, runbook
from tests.cluster.services.settlement.test_undo import take_back
from tests.cluster.services.settlement.test_vault_version_2 import balance

pytestmark = pytest.mark.integration


def cash(vault: Exchange) -> dict[int, int]:
    """Return each account's cash after the vault's last batch, with all its deposits."""
    accounts = vault.run(rebuilt).tree.state.accounts
    return {number: one[0] + vault.call("creditsOf", number) for number, one in accounts.items()}


def follow_runbook(vault: Exchange, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """Run the runbook's commands as written; return what `undo prepare` has printed."""
    monkeypatch.chdir(vault.folder)
    monkeypatch.setenv("QUORUMBOOK_RPC", vault.url)
    responders, printed = Responders(vault, vault.folder), dict[str, Any]()
    for line in runbook():
        if "rotate finish" in line:
            wallet.pass_time(vault.web3, DAY)
            assert vault.owner(THIEF)("undo return") == {"returned": 0}
        result = responders.run(line)
        printed = result if "undo prepare" in line else printed
    vault.signers = sorted(responders.signers, key=lambda one: one.address)
    return printed


def test_exchange_goes_on_with_its_next_batch_after_the_runbook(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    vault = Exchange(chain_url, tmp_path)
    first = vault.settle(trade(1), Payload(withdrawals=((B, USDC),)))
    waiting = vault.seal(trade(2))
    vault.deposit(LATE, 5 * USDC)
    vault.steal({A: -60 * USDC}, {T: 60 * USDC})
    vault.steal({}, {T: 100 * USDC}, chunks=[b"nonsense"])
    chain = Web3Chain(vault.settings())
    audit = Audit(chain)

    async def alarms() -> list[str]:
        try:
            await audit.update()
        finally:
            await chain.close()
        return [one.kind for one in audit.findings]

    assert asyncio.run(alarms()) == ["wrong_root"]

    assert follow_runbook(vault, monkeypatch)["exchange_goes_on"]

    assert (vault.call("root"), vault.call("lastBatch")) == (
        first.header.liabilities_root,
        first.digest,
    )
    vault.send(waiting)
    vault.settle(Payload(withdrawals=((A, 2 * USDC),)))
    assert (asyncio.run(alarms()), audit.checked) == ([], 3)
    assert vault.owner(ALICE).look("audit")["findings"] == []
    wallet.pass_time(vault.web3, 3 * DAY)
    for owner, paid in ((THIEF, 0), (ALICE, 2 * USDC), (BOB, USDC)):
        found = vault.owner(owner)("claim", vault.accounts[owner].address)
        assert found == {"paid": paid, "left": []}
    vault.freeze()
    assert vault.owner(THIEF)("escape") == {"paid": USDC}


@pytest.mark.slow
def test_thief_keeps_at_most_one_daily_limit_although_it_deposits_each_claim_again(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle()
    wallet.pass_time(vault.web3, 7 * DAY)
    limit = vault.call("available")
    vault.steal({A: -100 * USDC, B: -100 * USDC}, {T: 200 * USDC})
    wallet.pass_time(vault.web3, 600)
    vault.do(THIEF, vault.usdc.functions.approve(vault.deployed.address, 200 * USDC))
    for _ in range(3):
        if paid := vault.owner(THIEF)("claim", vault.accounts[THIEF].address)["paid"]:
            vault.do(THIEF, vault.vault.functions.deposit(vault.accounts[LATE].address, paid))

    printed = follow_runbook(vault, monkeypatch)

    after = cash(vault)
    assert not printed["exchange_goes_on"]
    assert (after[T], balance(vault, THIEF)) == (0, 0)
    assert after[T + 1] < printed["lost"] + USDC <= limit * 1.01
    assert after[A] == after[B] >= 100 * USDC - printed["lost"] / 2
    assert sum(after.values()) == 201 * USDC
    assert vault.owner(ALICE).look("audit", "--recent")["findings"] == []


@pytest.mark.slow
def test_undo_reads_a_hidden_batch_and_restores_prices(chain_url: str, tmp_path: Path) -> None:
    vault = Exchange(chain_url, tmp_path)
    root = vault.settle(trade(1)).header.liabilities_root
    batch = vault.seal(Payload(prices=((1, 0),), cash=((A, -USDC), (T, USDC))))
    vault.run(lambda chain: chain.publish(batch.chunks[0]), sender=THIEF)
    signatures = vault.sign(batch.header, batch.payload)
    data = calldata(batch.header, batch.payload, signatures, ENCODINGS["no padding"])
    long_call = "5f5f620400005f335afa50"  # The transaction's trace has 70 MiB.
    relay = deploy_relay(vault, "5f51195f52" + 140 * long_call)
    send(vault, relay, bytes(byte ^ 0xFF for byte in data[:32]) + data[32:])
    assert vault.call("root") != root

    assert take_back(vault, tmp_path, 1) == 0

    assert vault.call("root") == root


@pytest.mark.slow
def test_undo_without_new_keys_ignores_returned_withdrawals_of_the_thief(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.steal({}, chunks=[b"nonsense"], accounts=T, withdrawals={T: 150 * USDC})
    guardian, file = vault.owner(GUARDIAN), str(tmp_path / "no.json")
    assert "return them first" in guardian.look("undo prepare", file, "--after", "0", code=1)
    guardian("guardian pause")
    guardian("guardian return", "--after", "0")
    assert guardian("undo return") == {"returned": 1}

    assert take_back(vault, tmp_path, 0) == 0

    assert cash(vault) == {1: 0, A: 100 * USDC, B: 100 * USDC, T: USDC}


@pytest.mark.slow
def test_loss_above_all_cash_is_shared_at_named_prices_and_an_excluded_deposit_covers_it_first(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle(trade(*range(1, 11)))
    vault.steal({}, {T: 196 * USDC})
    vault.deposit(LATE, 4 * USDC)
    prepare = ("undo prepare", str(tmp_path / "no.json"), "--after", "1", "--without-queued")
    assert "--price: 1, 2, 3" in vault.owner(BOB).look(*prepare, code=1)

    prices = [word for market in range(1, 11) for word in ("--price", str(market), "0.4")]
    lost = take_back(vault, tmp_path, 1, "--without-queued", "--exclude-deposit", "4", *prices)

    assert lost == 191 * USDC
    assert cash(vault) == {1: 0, A: 4_500_000, B: 4_500_000, T: 0, T + 1: 0}
    assert vault.owner(BOB).look("audit", "--recent")["findings"] == []

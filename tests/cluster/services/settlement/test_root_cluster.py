"""`quorumbook up --chain dev` with version 3 of the vault, from a deposit to a claim."""

import json
import os
import shutil
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest
from nacl.signing import SigningKey

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import running
from quorumbook.cluster.services.settlement.bound_vault import await_settled
from tests.cluster.services.settlement.test_embedded_chain import reconcile
from tests.cluster.services.web.test_money import TestWallet, sign_withdrawal
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

pytestmark = pytest.mark.integration


@pytest.fixture
def qb(tmp_path: Path) -> Iterator[Terminal]:
    terminal = Terminal(tmp_path / "cluster")
    yield terminal
    if terminal.data.exists():
        stop_all(terminal.deployment)


def kill_and_lose_files(qb: Terminal, number: int) -> None:
    folder = qb.data / f"settler-{number}"
    process = running(folder)
    assert process is not None
    os.kill(process, signal.SIGKILL)
    wait_until(lambda: running(folder) is None)
    shutil.rmtree(folder / "batches", ignore_errors=True)


def deposit_withdraw_and_claim_on_the_web(url: str) -> None:
    browser = Browser(url)
    wallet, key = TestWallet(browser), SigningKey.generate()
    wallet.send(browser("POST", "/v1/deposits/prepare", {"amount": "500"}).json["transactions"])
    wait_until(lambda: browser("GET", "/v1/balances").json.get("cash") == "500", 120)
    public = {"public_key": bytes(key.verify_key).hex()}
    prepared = browser("POST", "/v1/withdrawal-keys/prepare", public).json
    signed = wallet("eth_signTypedData_v4", wallet.address, json.dumps(prepared["typed_data"]))
    registration = {"registration": prepared["registration"], "signature": signed}
    assert browser("POST", "/v1/withdrawal-keys", registration).json["status"] == "accepted"
    assert sign_withdrawal(browser, key, {"amount": "50", **public}).json["status"] == "accepted"

    def listed() -> list[dict[str, str]]:
        return list(browser("GET", "/v1/withdrawals").json["data"])

    wait_until(lambda: [one["state"] for one in listed()] == ["payable"], 120)
    claim = browser("POST", f"/v1/withdrawals/{listed()[0]['id']}/claim")
    wallet.send(claim.json["transactions"])
    assert listed() == []


@pytest.mark.slow
@pytest.mark.timeout(600)
def test_money_goes_from_deposit_to_claim_although_settlers_lose_their_files(qb: Terminal) -> None:
    place = ("--profile", "dev", "--base-port", str(free_base_port()), "--detach")
    qb("up", "--web", "--withdrawal-delay", "1", *place)
    qb("config", "limit", "batch_seconds", "1")
    qb("config", "limit", "batch_gas", "1")  # Every fill is a piece.
    for name in ("alice", "bob"):
        qb("account", "create", name, "--deposit", "50")
    event = qb("event", "create", "Does it rain?", "--independent")["event"]
    market = str(qb("market", "create", str(event), "Rain tomorrow", "--open")["market"])
    order = ("order", "place", "--market", market, "--shares")
    for price in ("0.6", "0.4"):
        qb(*order, "5", "alice", "--buy", "yes", "--price", price)
    qb(*order, "10", "bob", "--buy", "no", "--price", "0.6")
    await_settled(qb.data)

    for number in (1, 2):
        kill_and_lose_files(qb, number)
    qb("market", "close", market)
    qb("resolution", "propose", market, "1")
    wait_until(lambda: qb("account", "show", "alice")["cash_free"] == 55_000_000)
    qb("account", "withdraw", "alice", "55")
    qb("up", "--detach")
    deposit_withdraw_and_claim_on_the_web(qb("status")["web"][0]["url"])
    await_settled(qb.data)

    assert qb("settlement", "claim", "alice") == {"paid": 55_000_000, "left": []}
    assert qb("settlement", "status")["vault"]["disputes"] == 0
    assert reconcile(qb) == []


def test_option_of_a_new_vault_that_has_no_effect_is_refused(qb: Terminal) -> None:
    options = ("--withdrawal-delay", "5")
    assert "needs --chain dev" in qb(
        "up", *options, "--base-port", str(free_base_port()), "--detach", code=1
    )

"""All machines of an exchange with a vault are lost, and operators follow docs/on-call/restore.md.

QUORUMBOOK_LOSSES is the number of losses in a row, and QUORUMBOOK_LOSS_SEED chooses their moments.
"""

import json
import os
import random
import shutil
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import pytest

from quorumbook import Client, ClientError, SyncClient, usdc
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.chain.vault_reader import open_vault
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.local.deployment import holds_cluster
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.services.settlement.bound_vault import (
    await_settled,
    bound_vault,
    owner_address,
    settler_file,
)
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.settlement.published.test_running_cluster import run as settlement
from tests.support.backups import backup_command
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.web_process import is_ready, program

pytestmark = pytest.mark.soak
LOSSES = int(os.environ.get("QUORUMBOOK_LOSSES", "1"))
SEED = int(os.environ.get("QUORUMBOOK_LOSS_SEED", "1"))
WAIT_SECONDS = 300
ORDER = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.6", "shares": "10"}


class Site:
    """The clusters that follow each other, each with its own folder and store."""

    def __init__(self, root: Path) -> None:
        self.root, self.port, self.number = root, str(free_base_port()), 0

    @property
    def terminal(self) -> Terminal:
        return Terminal(self.root / f"cluster-{self.number}")

    @property
    def store(self) -> str:
        return str(self.root / f"store-{self.number}")

    def open(self, *options: str) -> None:
        """Start an exchange with two traders and a market."""
        cluster = self.terminal
        cluster("up", "--detach", "--chain", "dev", "--base-port", self.port, *options)
        cluster("account", "withdrawal-terms", "--per-day", "0")  # All losses are on one day.
        cluster("event", "create", "Weather", "--independent")
        cluster("market", "create", "1", "Rain", "--open")
        for name in ("alice", "bob"):
            cluster("account", "create", name, "--deposit", "100000")

    def lose_all_machines(self) -> Path:
        """Kill every process but the chain. Return a safe with only the keys and the chain."""
        old, safe = self.terminal, self.root / f"safe-{self.number}"

        def processes() -> list[int]:
            beside = [one for name, one in found(old.data, ["*"]).items() if name != "chain"]
            return [*filter(None, [*beside, *map(old.deployment.running, (1, 2, 3))])]

        for process in processes():
            os.kill(process, signal.SIGKILL)
        wait_until(lambda: not processes(), WAIT_SECONDS)
        stop_all(old.deployment)  # The chain keeps its blocks.
        shutil.copytree(old.data / "chain", safe / "chain")
        for file in [*old.data.rglob("*.key"), *old.data.glob("settler-*/settler.toml")]:
            copy = safe / file.relative_to(old.data)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, copy)
        shutil.rmtree(old.data)
        return safe

    def restore(self, safe: Path, *point: str) -> None:
        """Run the first two commands of the runbook."""
        store, self.number = self.store, self.number + 1
        new = self.terminal.data
        backup_command("restore", store, new, *point, "--secrets", safe, "--base-port", self.port)
        for folder in (safe / "chain", *safe.glob("settler-*")):
            shutil.copytree(folder, new / folder.name, dirs_exist_ok=True)

    def posted(self) -> int:
        return int(self.terminal("settlement", "status")["vault"]["posted"])

    def await_next_batch(self) -> None:
        before = self.posted()
        wait_until(lambda: self.posted() > before, WAIT_SECONDS)

    def reconcile(self, code: int = 0) -> Any:
        return settlement("reconcile", "--config", settler_file(self.terminal.data), code=code)


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    try:
        yield Site(tmp_path)
    finally:
        for folder in filter(holds_cluster, tmp_path.glob("cluster-*")):
            stop_all(Terminal(folder).deployment)


@contextmanager
def load(data: Path) -> Iterator[None]:
    """Trade and withdraw during the block, and as long as the cluster lives."""
    ended = threading.Event()

    def trade(name: str, intent: Intent, price: str) -> None:
        with suppress(ClientError), SyncClient(lambda: Client.local(data, key=name)) as trader:
            while not ended.is_set():
                for _ in range(20):
                    trader.orders.place(1, intent, price, shares="1")
                    time.sleep(0.05)
                trader.accounts.request_withdrawal(usdc("2"))

    traders = [("alice", Intent.BUY_YES, "0.6"), ("bob", Intent.BUY_NO, "0.4")]
    threads = [threading.Thread(target=trade, args=one) for one in traders]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        ended.set()
        for thread in threads:
            thread.join()


def place(cluster: Terminal, name: str, outcome: str, price: str) -> None:
    terms = ("--market", "1", "--shares", "10", "--buy", outcome, "--price", price)
    cluster("order", "place", name, *terms)


def check_that_it_goes_on(site: Site, key: dict[str, str]) -> None:
    cluster = site.terminal
    url = cluster("status")["web"][0]["url"]
    wait_until(lambda: is_ready(url), WAIT_SECONDS)
    assert program(url, key["id"], key["secret"])("POST", "/v1/orders", ORDER).status < 300
    place(cluster, "bob", "no", "0.4")
    before = site.posted()
    cluster("account", "withdraw", "alice", "5")
    index = max(one.commit_index for one in poll_status(cluster.deployment).values() if one)
    await_settled(cluster.data)

    assert site.posted() > before
    assert site.reconcile() == []
    wait_until(lambda: cluster("history", "status")["recorded_index"] >= index, WAIT_SECONDS)


@pytest.mark.timeout(900 + 300 * LOSSES)
def test_exchange_goes_on_after_each_loss_of_all_machines(site: Site) -> None:
    moments = random.Random(SEED)
    site.open("--web", "--backups", site.store)
    key = site.terminal("web", "key", "alice")
    wait_until(lambda: open_keys(site) == 1, WAIT_SECONDS)
    for _ in range(LOSSES):
        store = site.store
        with load(site.terminal.data):
            site.await_next_batch()
            # Half of the losses come just after a batch, the others anywhere between two copies.
            time.sleep(moments.choice([0, 12]) * moments.random())
            safe = site.lose_all_machines()

        site.restore(safe, "--latest")
        site.terminal("backup", "restore-database", store)
        site.terminal("up", "--detach", "--web", "--backups", site.store)
        assert "halted" in site.terminal("account", "withdraw", "alice", "5", code=1).lower()
        site.terminal("pause", "none")

        check_that_it_goes_on(site, key)


def open_keys(site: Site) -> int:
    """Return how many API keys the store has."""
    if not list(Path(site.store).glob("backups/*/manifest.json")):
        return 0
    time.sleep(2)
    return int(backup_command("try", site.store, "--data", site.terminal.data)["api_keys"] or 0)


def signed(site: Site, kind: str, file: Path) -> list[str]:
    """Return the options with the signatures of two operators."""
    words = []
    for number in (1, 2):
        key = f"file:{site.terminal.data}/settler-{number}/signer.key"
        words += ["--signature", settlement(kind, "sign", file, "--signer-key", key)["signature"]]
    return words


def start_next_exchange(site: Site) -> tuple[Terminal, str]:
    """Deploy another vault, and start a new cluster with it."""
    old, signers, files = bound_vault(site.terminal.data), [], []
    assert old is not None
    for number, key in enumerate(development_keys()[5:8]):
        file = site.root / f"signer-{number}.key"
        file.touch(0o600)
        file.write_text(key.hex())
        signers += ["--signer", f"0x{KeySigner(key).address.hex()}"]
        files += ["--signer", f"file:{file}"]
    with open_vault(old.url, old.vault) as reader:
        terms = ("--guardian", reader.call("guardian"), "--fee-owner", old.fee_owner)
    vault = settlement("deploy", "--rpc", old.url, *signers, *terms, "--usdc", old.usdc)["vault"]
    cluster, port = Terminal(site.root / "cluster-next"), str(free_base_port())
    cluster("up", "--detach", "--base-port", port, "--chain", old.url, "--vault", vault, *files)
    return cluster, vault


def cash_in(cluster: Terminal, owner: bytes) -> int:
    with SyncClient(lambda: Client.local(cluster.data)) as operator:
        return sum(one.cash for one in operator.vault.accounts() if one.owner == owner)


def test_exchange_that_is_behind_its_vault_stays_halted_and_its_money_moves(site: Site) -> None:
    site.open()
    old = site.terminal
    old("backup", "run", "1", site.store, "--once", "--no-database")
    place(old, "alice", "yes", "0.6")
    place(old, "bob", "no", "0.4")
    old("account", "create", "carol", "--deposit", "30")
    old("account", "withdraw", "alice", "1000")
    await_settled(old.data)
    last, owners = site.posted(), [owner_address(old.data, one) for one in ("alice", "carol")]
    cash = [cash_in(old, one) for one in owners]
    site.restore(site.lose_all_machines(), "--latest")
    halted = site.terminal
    halted("up", "--detach")

    assert "stays halted: the vault has batch" in " ".join(halted("pause", "none", code=1).split())
    assert "halted" in halted("account", "withdraw", "alice", "1000", code=1).lower()
    rows = {(one["account"], one["asset"]): one for one in json.loads(site.reconcile(code=1))}
    assert [rows[2, 0]["by_batches"], rows[4, 0]["by_batches"]] == cash
    assert (rows[2, 0]["found"], rows[2, 1]["by_batches"]) == (usdc("100000"), 1_000)

    cluster, vault = start_next_exchange(site)
    move, prices = site.root / "move.json", site.root / "prices.json"
    halted("settlement", "move", "prepare", str(move), "--to", vault)
    halted("settlement", "move", "announce", str(move), *signed(site, "move", move))
    halted("settlement", "move", "begin", "--last-batch", str(last), "--with-positions", "--now")
    assert halted("settlement", "move", "finish")["paid"] == usdc("1000")
    wait_until(lambda: [cash_in(cluster, one) for one in owners] == cash, WAIT_SECONDS)

    halted("settlement", "prices", "prepare", str(prices), "--price", "1", "1")
    halted("settlement", "prices", "settle", str(prices), *signed(site, "prices", prices))
    record = bound_vault(halted.data)
    assert record is not None
    with open_vault(record.url, record.vault) as reader:
        pass_time(reader.web3, 3 * 86_400 + 60)
    halted("settlement", "prices", "settle", str(prices))
    halted("settlement", "redeem", "--owner", f"0x{owners[0].hex()}")
    assert halted("settlement", "move", "finish")["moved"] == usdc("10")
    wait_until(lambda: cash_in(cluster, owners[0]) == cash[0] + usdc("10"), WAIT_SECONDS)

"""End to end: nodes, settlers and a chain, each in its own process."""

import json
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.client.commands.vault import Stage
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.settlement.development_chain import DEVCHAIN, Development, running
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

QUORUMBOOK = (sys.executable, "-c", "from quorumbook.cluster.cli.app import main; main()")
MOST_SECONDS = 150.0
"""Three processes must first import web3, which is slow on a busy machine."""
SETTLER = """
node = "node-{number}/node.toml"
key = "keys/settler-{number}.key"
signer = "file:signer-{number}.key"
sender = "file:signer-{number}.key"
ledger = "settler-{number}.ledger"
every_ms = 300
[chain]
urls = ["{url}"]
chain_id = {chain_id}
vault = "{vault}"
depth = "safe"
"""


@contextmanager
def settlers(qb: Terminal, chain: Development) -> Iterator[list[Path]]:
    """Run a settler beside each node; give their configurations."""
    files, processes = [], []
    for number in (1, 2, 3):
        qb("keys", "init", f"settler-{number}")
        qb("keys", "grant", f"settler-{number}", "replica")
        key = qb.data / f"signer-{number}.key"
        key.write_text(development_keys()[number].hex())
        key.chmod(0o600)
        files.append(qb.data / f"settler-{number}.toml")
        place = {"chain_id": chain.web3.eth.chain_id, "vault": chain.deployed.address}
        files[-1].write_text(SETTLER.format(number=number, url=chain.url, **place))
    try:
        for file in files:
            words = [*QUORUMBOOK, "settlement", "run", "--config", str(file), "--json"]
            with file.with_suffix(".log").open("wb") as log:
                processes.append(subprocess.Popen(words, stdout=log, stderr=subprocess.STDOUT))
        yield files
        for process in processes:
            process.send_signal(signal.SIGTERM)
        assert [process.wait(timeout=60) for process in processes] == [0, 0, 0]
    finally:
        for process in processes:
            process.kill()
            process.wait()


def ask(command: str, file: Path, *words: str) -> Any:
    """Run a settlement command with a settler's configuration, and return its JSON."""
    options = ["settlement", command, *words, "--config", str(file), "--json"]
    result = CliRunner().invoke(app, options)
    assert result.exit_code == 0, result.output
    return json.loads(result.stdout)


@pytest.mark.timeout(600)
def test_vault_deposits_are_traded_and_settled_end_to_end(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    with running(DEVCHAIN) as url:
        chain = Development(url, version=1)
        bound = ("--chain-id", str(chain.web3.eth.chain_id), "--vault", chain.deployed.address)
        qb("settlement", "bind", *bound, "--fee-owner", chain.terms.fee_owner)
        qb("config", "limit", "batch_seconds", "1")
        for account, name in ((4, "alice"), (5, "bob")):
            public = qb("keys", "init", name)["public_key"]
            chain.deposit(account, 50_000_000)
            chain.do(account, chain.vault.functions.bindKey(bytes.fromhex(public)))
        with settlers(qb, chain) as files:
            wait_until(
                lambda: qb("settlement", "status")["vault"]["inbox_cursor"] == 4, MOST_SECONDS
            )
            event = qb("event", "create", "Does it rain?", "--independent")["event"]
            market = str(qb("market", "create", str(event), "Rain", "--open")["market"])
            order = ("order", "place", "--market", market, "--shares", "10")
            qb(*order, "alice", "--buy", "yes", "--price", "0.6")
            filled = qb(*order, "bob", "--buy", "no", "--price", "0.4")["log_index"]
            wait_until(lambda: qb("settlement", "status")["vault"]["final"] >= 1, MOST_SECONDS)

            # The stage may be too low for a while.
            wait_until(
                lambda: read(qb.data, lambda one: one.vault.stage(filled), "bob") == Stage.FINAL
            )
            assert chain.vault.functions.positionOf(2, int(market)).call() == 1_000
            assert chain.vault.functions.positionOf(3, int(market)).call() == -1_000
            assert chain.vault.functions.cashOf(2).call() == 44_000_000
            assert ask("reconcile", files[0]) == []
            place = ("--vault", chain.deployed.address, "--rpc", chain.url)
            proof = qb("settlement", "proof", chain.accounts[4].address, *place)
            assert (proof["cash"], proof["owed"]) == (44_000_000, 90_000_000)

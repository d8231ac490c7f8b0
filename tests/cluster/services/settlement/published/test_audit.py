"""`settlement audit` finds what a stolen quorum signs, and never looks healthy without a node."""

import asyncio
import json
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace
from structlog.testing import capture_logs

from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.published.audit import Audit, SavedAudit
from quorumbook.cluster.services.settlement.published.following import Follower
from quorumbook.cluster.services.settlement.settler.checked_files import read_checked
from quorumbook.cluster.services.settlement.state_tree import root_ledger
from tests.cluster.services.settlement.published.vaults import ALICE, BOB, A, B, Exchange, T, trade
from tests.cluster.services.settlement.test_exits import USDC
from tests.support.free_ports import free_ports
from tests.support.settlement.rpc_provider import refused
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]

BAD_BATCHES: dict[str, tuple[dict[str, Any], set[str]]] = {
    "wrong root": ({"cash": {}, "root": bytes(32)}, {"wrong_root"}),
    "undecodable chunk": ({"cash": {}, "chunks": [b"nonsense" * 9]}, {"bad_data"}),
    "repeated chunk": ({"cash": {}, "chunks": [b"again"] * 2}, {"bad_data"}),
    "created money": ({"cash": {T: 1}}, {"not_conserved", "not_covered"}),
    "unfunded withdrawal": ({"cash": {}, "withdrawals": {T: 1}}, {"not_conserved", "not_covered"}),
    "negative cash": ({"cash": {A: -500 * USDC, T: 500 * USDC}}, {"not_conserved"}),
    "accounts left out": ({"cash": {}, "accounts": B}, {"not_conserved"}),
    "unpaid exit": ({"cash": {}, "withdrawals": {A: 0}, "ends_exit": True}, {"exit_not_paid"}),
}


@pytest.fixture(scope="module")
def honest(chain_url: str, tmp_path_factory: pytest.TempPathFactory) -> Exchange:
    vault = Exchange(chain_url, tmp_path_factory.mktemp("audit"))
    vault.settle(trade(1, 2))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(root_ledger, "is_whole_state_due", lambda *_: True)
        vault.settle(Payload(withdrawals=((B, 30 * USDC),)))
    vault.settle(Payload(prices=((1, 10_000),), withdrawals=((A, USDC),)))
    vault.deposit(BOB, 3 * USDC)
    return vault


@pytest.fixture
def vault(honest: Exchange) -> Iterator[Exchange]:
    """Return a vault with three honest batches, and remove all later blocks afterwards."""
    before = honest.ask("evm_snapshot")
    yield honest
    honest.ask("evm_revert", before)


def test_honest_vault_passes_from_batch_1_and_from_its_last_whole_state(vault: Exchange) -> None:
    for options, first in (((), 1), (("--recent",), 2)):
        found = vault.owner(ALICE).look("audit", *options)
        assert (found["first_batch"], found["last_batch"], found["findings"]) == (first, 3, [])
        assert found["held"] == found["owed"] == 204 * USDC


def test_audit_needs_only_the_state_of_the_newest_block(vault: Exchange) -> None:
    newest = vault.ask("eth_getBlockByNumber", "latest", False)

    def full_node(method: str, parameters: Any) -> Any:
        if method == "eth_getBlockByNumber" and parameters[0] == "latest":
            return newest  # The chain goes on making blocks.
        if method == "eth_call" and parameters[1] not in {"latest", newest["hash"]}:
            return refused(-32000, "missing trie node")
        if method == "eth_getLogs":
            first, last = (int(parameters[0][end], 16) for end in ("fromBlock", "toBlock"))
            return refused(-32005, "the range is too large") if last - first >= 3 else None
        return None

    with vault.through(full_node):
        found = vault.owner(ALICE).look("audit")

    assert (found["last_batch"], found["findings"]) == (3, [])


@pytest.mark.parametrize("fault", BAD_BATCHES)
def test_audit_fails_for_a_bad_batch_of_a_stolen_quorum(vault: Exchange, fault: str) -> None:
    batch, kinds = BAD_BATCHES[fault]
    vault.steal(**batch)

    found = json.loads(vault.owner(ALICE).look("audit", "--recent", code=1))

    assert {(one["kind"], one["batch"]) for one in found["findings"]} == {(one, 4) for one in kinds}


def test_audit_fails_if_the_vault_holds_too_little_usdc(vault: Exchange) -> None:
    usdc = vault.usdc.address.lower()

    def less_usdc(method: str, parameters: Any) -> Any:
        is_balance = method == "eth_call" and parameters[0]["to"] == usdc
        return f"0x{204 * USDC - 1:064x}" if is_balance else None

    with vault.through(less_usdc):
        assert "not_covered" in vault.owner(ALICE).look("audit", code=1)


def test_follower_is_unhealthy_during_an_alarm_and_while_its_node_fails(vault: Exchange) -> None:
    failing: list[str] = []

    async def work(chain: Web3Chain) -> None:
        follower = Follower(Audit(chain, recent=True))
        assert "catching up" in follower.trouble()
        await follower.step()
        assert follower.trouble() == ""

        before = vault.ask("evm_snapshot")
        await asyncio.to_thread(vault.steal, {}, root=bytes(32))
        failing.append("eth_getLogs")
        await follower.step()
        assert "out of order" in follower.trouble()
        failing.clear()
        await follower.step()
        assert follower.trouble() == "wrong_root"

        # A reorganisation replaces the batch with another one of the same number.
        height = vault.web3.eth.block_number
        vault.ask("evm_revert", before)
        await asyncio.to_thread(vault.steal, {A: -1, T: 1})
        while vault.web3.eth.block_number < height:
            vault.ask("evm_mine")
        await follower.step()
        assert follower.trouble() == ""

    def node(method: str, _: Any) -> Any:
        return refused(-32603, "out of order") if method in failing else None

    with capture_logs() as log, vault.through(node):
        vault.run(work)

    assert [one["event"] for one in log if one["event"] != "checked"] == [
        *("chain_unanswered", "chain_answers", "alarm", "alarm_ended")
    ]


def test_audit_goes_on_from_its_saved_state_if_the_chain_confirms_it(
    vault: Exchange, tmp_path: Path
) -> None:
    file = tmp_path / "state"

    async def checked_with(chain: Web3Chain, saved: SavedAudit) -> int:
        """Return how many batches a new audit checks, which must find the created money."""
        steps: list[str] = []
        audit = Audit(chain, show=steps.append, saved=saved)
        await Follower(audit, file).step()
        assert {one[:2] for one in audit.findings} == {("not_conserved", 4), ("not_covered", 4)}
        return sum("checking batch" in step for step in steps)

    async def work(chain: Web3Chain) -> None:
        await Follower(Audit(chain), tmp_path / "no folder" / "state").step()
        await Follower(Audit(chain), file).step()
        saved = read_checked(file, SavedAudit)
        assert saved is not None
        await asyncio.to_thread(vault.steal, {T: 1})
        assert await checked_with(chain, saved) == 1
        wrong = {"digest": bytes(32), "state": b"wrong", "first": 2, "sequence": 5}
        for field, value in wrong.items():
            assert await checked_with(chain, replace(saved, **{field: value})) == 4
        assert read_checked(file, SavedAudit) == saved  # Nothing after a finding is saved.

    with capture_logs() as log:
        vault.run(work)
    assert [one["event"] for one in log].count("state_not_saved") == 1


def test_other_file_is_refused_as_the_state_file(vault: Exchange, tmp_path: Path) -> None:
    key = tmp_path / "wallet.key"
    key.write_text("secret")
    refusal = vault.owner(ALICE).look("audit", "--follow", "--state-file", str(key), code=1)
    assert "is not a saved audit" in refusal
    assert key.read_text() == "secret"


def test_follower_is_unhealthy_if_its_node_shows_only_old_blocks(vault: Exchange) -> None:
    def stuck(method: str, _: Any) -> Any:
        return block | {"timestamp": "0x1"} if method == "eth_getBlockByNumber" else None

    async def work(chain: Web3Chain) -> str:
        follower = Follower(Audit(chain, recent=True))
        await follower.step()
        return follower.trouble()

    block = vault.ask("eth_getBlockByNumber", "latest", False)
    with capture_logs(), vault.through(stuck):
        assert "the last checked block is" in vault.run(work)


def test_audit_process_serves_its_alarm_and_ends_on_sigterm(vault: Exchange) -> None:
    (port,) = free_ports(1)

    def get(path: str) -> tuple[int, str]:
        with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
            try:
                connection.request("GET", path)
            except OSError:
                return 0, ""
            answer = connection.getresponse()
            return answer.status, answer.read().decode()

    place = ("--rpc", vault.url, "--vault", vault.deployed.address, "--data", str(vault.folder))
    words = ("settlement", "audit", *place, "--follow", "--metrics", f"127.0.0.1:{port}", "--json")
    program = Path(sys.executable).with_name("quorumbook")
    with subprocess.Popen([program, *words], stdout=subprocess.PIPE, text=True) as process:
        try:
            wait_until(lambda: get("/healthz") == (200, "ok\n"), 120)
            vault.steal({T: 1})
            wait_until(lambda: get("/healthz") == (503, "not_conserved, not_covered\n"), 120)
            assert 'quorumbook_vault_audit_alarm{alarm="not_conserved"} 1.0' in get("/metrics")[1]
        finally:
            process.send_signal(signal.SIGTERM)
        log = [json.loads(line) for line in process.communicate()[0].splitlines()]

    assert process.returncode == 0
    assert [one["batch"] for one in log if one["event"] == "alarm"] == [4, 4]

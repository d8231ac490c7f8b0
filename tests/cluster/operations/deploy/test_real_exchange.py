"""One exchange of the kind `real`: orders, money, a leader's crash, and a restore."""

import asyncio
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.services.settlement.account_check import compare_accounts
from quorumbook.cluster.services.settlement.bound_vault import await_settled, settler_file
from quorumbook.cluster.services.settlement.settler.running import opened
from quorumbook.config import load_settler
from tests.support.backups import backup_command
from tests.support.exchanges import Operators, running_exchange
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration
USDC = 1_000_000


@pytest.fixture(scope="module")
def qb(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Operators]:
    with running_exchange(tmp_path_factory.mktemp("real") / "cluster", Kind.REAL) as qb:
        qb("config", "limit", "batch_seconds", "1")
        for name in ("alice", "bob"):
            qb("account", "create", name, "--deposit", "100")
        qb("event", "create", "Weather", "--independent")
        qb("market", "create", "1", "Rain", "--open")
        yield qb


def trade(qb: Operators, market: int = 1) -> None:
    """Let alice pay 4 USDC for ten shares of YES."""
    order = ("--market", str(market), "--shares", "10")
    qb("order", "place", "alice", "--buy", "yes", "--price", "0.4", *order)
    qb("order", "place", "bob", "--buy", "no", "--price", "0.6", *order)


def settled_cash(qb: Operators) -> int:
    """Return the cash of alice, once the vault agrees about every account."""
    await_settled(qb.data)
    assert compare_accounts(qb.deployment).differences == []
    return int(qb("account", "show", "alice")["cash_free"])


def test_status_names_the_kind_and_up_does_not_pass_it_off_as_another(qb: Operators) -> None:
    assert qb("status")["kind"] == {"name": "real", "nearest": "real", "differences": []}
    assert "cannot become a trial" in qb("up", "--detach", "--kind", "trial", code=1)
    again = qb("up", "--detach", "--kind", "Real")
    assert (again["kind"]["name"], again["started"]) == ("real", [])


def test_winnings_and_a_withdrawal_reach_the_vault(qb: Operators) -> None:
    before = settled_cash(qb)
    market = qb("market", "create", "1", "Snow", "--open")["market"]
    trade(qb, market)
    qb("market", "close", str(market))
    qb("resolution", "propose", str(market), "1")
    qb("account", "withdraw", "alice", "20")

    assert settled_cash(qb) == before + (6 - 20) * USDC


def test_settler_finds_its_own_reports_at_its_node(qb: Operators) -> None:
    async def has_report() -> bool:
        async with opened(load_settler(settler_file(qb.data))) as (_, exchange):
            return await exchange.key() in {one.key for one in await exchange.replicas()}

    wait_until(lambda: asyncio.run(has_report()))


def test_trades_before_and_after_a_leaders_crash_are_settled(qb: Operators) -> None:
    before, leader = settled_cash(qb), str(qb("status")["leader"])
    trade(qb)
    qb("node", "kill", leader)
    trade(qb)
    qb("node", "start", leader)

    assert settled_cash(qb) == before - 8 * USDC


def test_node_is_not_ok_to_stop_while_the_settler_of_another_is_stopped(qb: Operators) -> None:
    """The vault needs the signatures of two settlers, so one alone would settle nothing."""
    assert stop_side_processes(qb.data, ["settler-2"]) == ["settler-2"]
    try:
        refusal = qb("node", "ok-to-stop", "1", "--timeout", "1", code=1)
        assert "do not stop node 1" in refusal
        assert "settler 2 does not answer" in refusal
        assert qb("node", "ok-to-stop", "2", "--timeout", "120")["ok_to_stop"]
    finally:
        qb("up", "--detach")


def test_restored_exchange_has_the_same_money_and_settles(qb: Operators, tmp_path: Path) -> None:
    """It is the last test, because it ends the first exchange."""
    trade(qb)
    before, store, new = settled_cash(qb), tmp_path / "store", Operators(tmp_path / "new")
    qb("backup", "run", "1", str(store), "--once", "--no-database")
    qb("down")

    options = ("--latest", "--secrets", qb.data, "--base-port", qb.deployment.base_port)
    unchecked = ("--latest", "--data", qb.data)
    assert "give --replicas" in backup_command("restore", store, new.data, *unchecked, code=1)
    point = backup_command("restore", store, new.data, *options)
    assert point["log_index"] == point["confirmed_index"]
    for folder in (qb.data / "chain", *qb.data.glob("settler-*")):
        shutil.copytree(folder, new.data / folder.name, dirs_exist_ok=True)
    try:
        assert new("up", "--detach")["kind"]["name"] == "real"
        new("pause", "none")
        trade(new)

        assert settled_cash(new) == before - 4 * USDC
    finally:
        stop_all(new.deployment)

"""A whole `real` exchange with fast deposits loses one that has traded, and is repaired."""

import asyncio
import json
import shutil
import time
from pathlib import Path
from typing import Any

import pytest

from quorumbook.client import Client
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.restored_data import confirmed_point, open_backups
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.settlement.alarms import CannotHaltAlarm
from quorumbook.cluster.services.settlement.settler.stopper import Stopper
from tests.support.arbitrum.chain import running_arbitrum
from tests.support.arbitrum.fast_exchange import FastExchange, running_fast_exchange
from tests.support.exchanges import Operators
from tests.support.waiting import wait_until

pytestmark = pytest.mark.soak
USDC = 1_000_000


def _open_account(exchange: FastExchange, name: str, key: int) -> None:
    site, count = exchange.site, exchange.state().inbox_cursor
    site.chain.deposit(site.vault, site.addresses[key], 100 * USDC)
    wait_until(lambda: exchange.state().inbox_cursor > count, 240, every=0.5)
    exchange.terminal("keys", "register", name, "--wallet", site.key(key))


def _trade_and_settle(exchange: FastExchange, buyer: str, seller: str) -> None:
    for name, side, price in ((buyer, "yes", "0.9"), (seller, "no", "0.1")):
        terms = ("--market", "1", "--buy", side, "--price", price, "--shares", "10")
        exchange.terminal("order", "place", name, *terms)
    wait_until(
        lambda: not (state := exchange.state()).gas and state.posted == state.sequence > 0,
        240,
        every=0.5,
    )


def _run(exchange: FastExchange, *words: str | Path) -> Any:
    result = exchange.terminal.invoke([*map(str, words), "--json"])
    assert result.stdout, (result.output, result.exception)
    return json.loads(result.stdout)


def _repair(exchange: FastExchange, *more: str) -> Any:
    return _run(
        exchange, "settlement", "repair", exchange.store, "--data", exchange.terminal.data, *more
    )


def _forget(exchange: FastExchange) -> set[int]:
    command = ("settlement", "forget", "--vault", exchange.site.vault, "--record")
    found = (_run(exchange, *command, one / "signed") for one in exchange.signers)
    return {batch for one in found for batch in one["forgotten"]}


def _trade_beside_a_liar(exchange: FastExchange) -> None:
    """One provider shows a final chain with another deposit, and another one lags."""
    site, liar = exchange.site, exchange.site.providers[0]
    with running_arbitrum(site.chain, block_ms=250) as fork:
        fork.deposit(site.vault, site.safe.address, 1_000_000 * USDC)
        held, liar.final_block, liar.chain = liar.final_block, None, fork.url
        site.providers[1].lags = (0, 4, 1)
        _open_account(exchange, "mallory", 6)
        _trade_and_settle(exchange, "mallory", "alice")
        treasury = read(exchange.terminal.data, lambda client: client.queries.treasury())
        assert treasury.deposits == 300 * USDC
        assert not exchange.is_paused()
        assert not _forget(exchange)
        assert _repair(exchange) == {"next": "nothing"}
        liar.final_block, liar.chain, site.providers[1].lags = held, site.chain.url, ()


def _check_point_of_launch(exchange: FastExchange, index: int) -> None:
    """`restore --to-index` reaches the same entry, and none that is not confirmed."""
    data = exchange.terminal.data
    store = open_backups(exchange.store, (data / "backup.key").read_text().strip(), {})
    place = (store, (data / "replicas.txt").read_bytes(), data, Person({}, print, str, data))
    assert confirmed_point(*place, index).log_index == index < confirmed_point(*place).log_index
    with pytest.raises(StoreError, match="only up to index"):
        confirmed_point(*place, 10**9)


def _restore(exchange: FastExchange, index: int) -> None:
    old, new = exchange.terminal.data, exchange.site.folder / "new"
    options = ("--to-index", str(index), "--secrets", str(old), "--base-port", exchange.port)
    exchange.terminal("backup", "restore", exchange.store, str(new), *options)
    for folder in (old / "chain", *old.glob("settler-*")):
        shutil.copytree(folder, new / folder.name, dirs_exist_ok=True)
    exchange.terminal = Operators(new)
    exchange.terminal("backup", "restore-database", exchange.store)
    exchange.terminal("up", "--detach", "--backups", f"{exchange.store}-new")
    exchange.terminal("pause", "cancel-only")
    exchange.terminal("pause", "none")


def _check_stoppers_keys(data: Path) -> None:
    """A missing key and one with another role are alarms, and the right one ends them."""
    names = ["stopper", "history", "missing"]
    stopper = Stopper(lambda: Client.local(data, names.pop()))
    while names[1:]:
        with pytest.raises(CannotHaltAlarm):
            asyncio.run(stopper.check())
    asyncio.run(stopper.check())
    assert stopper.is_ready


def test_exchange_halts_by_itself_and_the_repair_leaves_every_balance_right(
    tmp_path_factory: pytest.TempPathFactory,
) -> None:
    with running_fast_exchange(tmp_path_factory.mktemp("fast")) as exchange:
        site, chain = exchange.site, exchange.site.chain
        exchange.terminal("config", "limit", "batch_seconds", "2")
        exchange.terminal("event", "create", "Weather", "--independent")
        exchange.terminal("market", "create", "1", "Rain tomorrow", "--closes=never", "--open")
        _open_account(exchange, "alice", 4)
        _open_account(exchange, "bob", 5)
        _trade_and_settle(exchange, "alice", "bob")
        block = chain.do(chain.usdc.functions.transfer(site.addresses[7], USDC))["blockNumber"]
        exchange.hold_finality(block)
        snapshot, valid = chain.ask("evm_snapshot"), exchange.state().sequence
        _trade_beside_a_liar(exchange)

        height = chain.web3.eth.block_number
        chain.ask("evm_revert", snapshot)
        chain.ask("evm_setTime", int(time.time()))
        chain.ask("anvil_mine", height - block, 0)
        wait_until(exchange.is_paused, 240, every=0.5)
        assert exchange.settlers_metric("settler_alarm.*other_history")
        assert _repair(exchange) == {"next": "fill"}
        assert _repair(exchange, "--wallet", site.key(7)) == _repair(exchange) == {"next": "wait"}
        assert not _forget(exchange)
        exchange.hold_finality(None)
        wait_until(lambda: _repair(exchange)["next"] == "restore", 240, every=0.5)
        index = _repair(exchange)["to_index"]
        exchange.terminal("down")
        assert min(_forget(exchange)) == valid + 1
        _check_point_of_launch(exchange, index)
        _restore(exchange, index)

        wait_until(lambda: exchange.state().inbox_cursor == 3, 240, every=0.5)
        _trade_and_settle(exchange, "alice", "bob")
        assert exchange.state().posted > valid
        settings = exchange.terminal.data / "settler-1/settler.toml"
        assert _run(exchange, "settlement", "reconcile", "--config", settings) == []
        treasury = read(exchange.terminal.data, lambda client: client.queries.treasury())
        assert treasury.deposits == chain.usdc.functions.balanceOf(site.vault).call() == 201 * USDC
        accounts = read(exchange.terminal.data, lambda client: client.vault.accounts())
        # The fee account, Alice and Bob after two trades, and the wallet that filled the inbox.
        assert [one.cash for one in accounts] == [0, 82 * USDC, 98 * USDC, USDC]
        assert not exchange.is_paused()

        exchange.hold_finality(chain.web3.eth.block_number)
        _open_account(exchange, "carol", 6)  # The restored exchange is fast again.
        _check_stoppers_keys(exchange.terminal.data)

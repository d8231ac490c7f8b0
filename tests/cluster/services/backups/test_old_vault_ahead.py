"""Operators follow "If the vault is ahead" in docs/on-call/restore.md with vaults 1 and 2."""

import json

import pytest

from quorumbook import usdc
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.settlement import SettlementOptions
from quorumbook.cluster.operations.deploy.starting import start_exchange
from quorumbook.cluster.runtime.chain.vault_reader import open_vault
from quorumbook.cluster.runtime.chain.wallet import deposit, pass_time
from quorumbook.cluster.runtime.local.deployment import Plan
from quorumbook.cluster.services.settlement.bound_vault import (
    await_settled,
    bound_vault,
    owner_address,
)
from quorumbook.contracts.deploy import local_account
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.backups.test_lost_machines import (
    WAIT_SECONDS,
    Site,
    cash_in,
    place,
    signed,
    site,
    start_next_exchange,
)
from tests.support.waiting import wait_until

__all__ = ["site"]
pytestmark = pytest.mark.soak


def restore_behind_the_vault(site: Site, version: int) -> tuple[int, bytes, int]:
    """Lose a trade. Return the vault's last batch, and Alice's address and cash after it."""
    plan, vault = Plan(3, int(site.port), "default"), SettlementOptions("dev", version=version)
    start_exchange(site.terminal.data, Description(plan, settlement=vault))
    site.open()
    old = site.terminal
    old("backup", "run", "1", site.store, "--once", "--no-database")
    place(old, "alice", "yes", "0.6")
    place(old, "bob", "no", "0.4")
    await_settled(old.data)
    last, alice = site.posted(), owner_address(old.data, "alice")
    cash = cash_in(old, alice)
    site.restore(site.lose_all_machines(), "--latest")
    site.terminal("up", "--detach")

    refusal = " ".join(site.terminal("pause", "none", code=1).split())
    assert "stays halted: the vault has" in refusal
    rows = {(one["account"], one["asset"]): one for one in json.loads(site.reconcile(code=1))}
    assert (rows[2, 0]["by_batches"], rows[2, 0]["found"]) == (cash, usdc("100000"))
    return last, alice, cash


def pass_three_days(site: Site) -> None:
    record = bound_vault(site.terminal.data)
    assert record is not None
    with open_vault(record.url, record.vault) as reader:
        pass_time(reader.web3, 3 * 86_400 + 60)


def settle_prices(site: Site) -> str:
    """Give the frozen vault the result YES; return the file."""
    file = site.root / "prices.json"
    site.terminal("settlement", "prices", "prepare", str(file), "--price", "1", "1")
    site.terminal("settlement", "prices", "settle", str(file), *signed(site, "prices", file))
    return str(file)


def test_money_of_vault_2_moves_to_a_new_vault(site: Site) -> None:
    last, alice, cash = restore_behind_the_vault(site, 2)
    halted, (cluster, vault), move = site.terminal, start_next_exchange(site), site.root / "move"
    halted("settlement", "move", "prepare", str(move), "--to", vault)
    halted("settlement", "move", "announce", str(move), *signed(site, "move", move))
    halted("settlement", "move", "begin", "--last-batch", str(last), "--with-positions", "--now")
    assert halted("settlement", "move", "finish")["failed"] == []

    prices = settle_prices(site)
    pass_three_days(site)
    halted("settlement", "prices", "settle", prices)
    halted("settlement", "redeem", "--owner", f"0x{alice.hex()}")

    assert halted("settlement", "move", "finish")["moved"] == usdc("10")
    wait_until(lambda: cash_in(cluster, alice) == cash + usdc("10"), WAIT_SECONDS)


def test_vault_1_is_frozen_and_pays_the_owners(site: Site) -> None:
    _, alice, _ = restore_behind_the_vault(site, 1)
    halted, wallet = site.terminal, site.root / "wallet.key"
    wallet.touch(0o600)
    record = bound_vault(halted.data)
    assert record is not None
    keys = {local_account(key).address.lower(): key for key in development_keys()}
    wallet.write_text(keys[record.fee_owner.lower()].hex())
    own = bytes.fromhex(record.fee_owner[2:])
    deposit(record.url, (record.vault, record.usdc), [own], usdc("10"))  # An exit needs cash.
    halted("settlement", "exit", "--wallet", str(wallet))
    pass_three_days(site)
    halted("settlement", "freeze", "--wallet", str(wallet))
    first = halted("settlement", "move", "finish")

    settle_prices(site)
    halted("settlement", "redeem", "--owner", f"0x{alice.hex()}")

    assert first["paid"] + halted("settlement", "move", "finish")["paid"] == usdc("200010")

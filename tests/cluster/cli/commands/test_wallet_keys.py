"""Keys that a wallet registers, at the command line."""

from collections.abc import Callable
from pathlib import Path

import pytest

from tests.support.terminal import Terminal

pytestmark = pytest.mark.integration


def test_wallet_registers_upgrades_and_revokes_a_trading_key(
    make_cluster: Callable[[str], Terminal], tmp_path: Path
) -> None:
    qb = make_cluster("cluster")
    wallet = str(tmp_path / "alice-wallet.key")
    account = qb("account", "create", "alice", "--deposit", "100", "--wallet", wallet)["account"]
    event = qb("event", "create", "Does it rain?", "--independent")["event"]
    market = str(qb("market", "create", str(event), "Rain", "--open")["market"])
    register = ("keys", "register", "laptop", "--wallet", wallet)
    order = ("order", "place", "laptop", "--market", market, "--buy", "yes")
    terms = ("--price", "0.4", "--shares", "5")

    assert qb(*register, "--rights", "read")["account"] == account
    read_only = qb(*order, *terms, code=1)
    assert qb(*register)["rights"] == "trade"
    placed = qb(*order, *terms)
    unpaid = qb("account", "withdraw", "laptop", "1", code=1)
    listed = qb("account", "keys", "laptop")
    qb(*register, "--rights", "revoked")
    ended = qb(*order, *terms, code=1)
    qb("account", "create", "bob")
    stranger = ("--wallet", str(tmp_path / "nobody.key"))
    missing = qb("keys", "register", "phone", *stranger, code=1)

    assert placed["order"] == 1
    assert "SESSION_NOT_OPENED (NOT_PERMITTED)" in read_only
    assert "NOT_PERMITTED" in unpaid
    assert "KEY_REVOKED" in ended
    assert "there is no key file" in missing
    assert [one["rights"] for one in listed] == ["", "trade"]
    assert qb("verify")["ok"]

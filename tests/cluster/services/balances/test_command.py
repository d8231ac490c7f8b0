"""`quorumbook account import` on running exchanges."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

import pytest
from nacl.signing import SigningKey

from quorumbook.cluster.cli.commands import account_import
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.paying_wallet import PayingWallet
from quorumbook.cluster.runtime.chain.vault_interface import Interface
from quorumbook.cluster.runtime.local.deployment import write_key
from quorumbook.cluster.services.balances import importer
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys
from tests.benchmarks.balances import Import
from tests.support.exchanges import running_exchange
from tests.support.reference.exchange import reference_exchange
from tests.support.terminal import Terminal, running_cluster

pytestmark = [pytest.mark.integration, pytest.mark.slow]
ONE, TWO, THREE, BLOCKED = (f"0x{digits * 20}" for digits in ("11", "22", "33", "44"))
_KEY: Final = development_keys()[5]


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    folder = tmp_path_factory.mktemp("import")
    (folder / "blocked.txt").write_text(BLOCKED)
    (file := folder / "exchange.toml").write_text(
        'kind = "real"\n[access]\nblock_list = "blocked.txt"\n[hosts]\nweb = ["127.0.0.1"]'
    )
    with running_exchange(folder / "data", Kind.REAL, file=file) as terminal:
        write_key(folder / "treasury.key", SigningKey(_KEY))
        vault, payer = bound_vault(terminal.data), deploy.local_account(_KEY)
        assert vault is not None
        with deploy.connect(vault.url) as web3:
            mint = Interface("MockUsdc").call("mint", payer.address, 100 * 10**6)
            wallet.send(web3, payer, deploy.address(vault.usdc), [mint])
        yield terminal


def run(terminal: Terminal, rows: list[str], *options: str) -> Any:
    folder = terminal.data.parent
    (folder / "balances.csv").write_text("\n".join(["wallet,amount", *rows]))
    files = [folder / "balances.csv", "--wallet", folder / "treasury.key", "--data", terminal.data]
    return terminal.invoke(["account", "import", *map(str, files), *options])


def cash(terminal: Terminal, address: str) -> int:
    accounts = terminal("account", "list")
    return sum(one["cash_free"] for one in accounts if one["address"].endswith(address[2:]))


def test_wrong_rows_are_named_and_none_is_paid(exchange: Terminal) -> None:
    result = run(exchange, [f"{THREE},5", f"{BLOCKED},5", f"{TWO},-1"])
    assert result.exit_code == 1, result.output
    assert result.stdout.splitlines() == [
        f"line 3: {BLOCKED} is on the exchange's block list",
        "line 4: -1 is negative",
        "nothing was sent: correct this, and repeat the command",
    ]
    assert not cash(exchange, THREE)


def test_import_asks_says_what_is_open_and_credits_each_row_once(
    exchange: Terminal, monkeypatch: pytest.MonkeyPatch
) -> None:
    rows, pay = [f"{ONE},12.50", f"{TWO},7"], PayingWallet.pay
    checked = run(exchange, rows, "--dry-run")
    assert checked.exit_code == 0, checked.output
    assert "to deposit: 19.500000 USDC for 2 wallets" in checked.stderr
    with monkeypatch.context() as patch:
        patch.setattr(account_import, "is_asking", lambda: True)
        assert "Deposit them? This cannot be undone." in run(exchange, rows).stderr
    assert not cash(exchange, ONE)

    async def interrupted(self: PayingWallet, nonce: int, payments: Any) -> int:
        if payments[0].owner.hex() == TWO[2:]:
            raise KeyboardInterrupt
        return await pay(self, nonce, payments)

    with monkeypatch.context() as patch:
        patch.setattr(importer, "IN_FLIGHT_MAX", 1)
        patch.setattr(PayingWallet, "pay", interrupted)
        stopped = run(exchange, rows)
    assert stopped.exit_code == 1, stopped.output
    assert "not deposited yet: 7.000000 USDC for 1 wallet, in line 3" in stopped.stdout
    for left in (1, 0):
        result = json.loads(run(exchange, rows[::-1], "--json").stdout)
        assert (result["plan"]["count"], result["open"]) == (left, [])
        assert result["credited"] == {"count": 2, "amount": 19_500_000}
        assert (cash(exchange, ONE), cash(exchange, TWO)) == (12_500_000, 7_000_000)


def test_exchange_without_a_vault_refuses(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "data") as terminal:
        result = run(terminal, [f"{ONE},5"])
    assert result.exit_code == 1
    assert "this exchange has no vault, as with play money" in result.stderr


@pytest.mark.soak
def test_killed_import_credits_each_row_once_on_a_launched_exchange(tmp_path: Path) -> None:
    with reference_exchange(tmp_path) as launched:
        work = Import(launched, 120)
        work.run(kill_at=10)
        assert work.run()["open"] == []
        assert work.credited() == work.amounts

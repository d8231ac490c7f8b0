"""All revisions of vault 3 on a chain, and the commands for what the later ones correct."""

import json
from pathlib import Path
from typing import Any

import msgspec
import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.monitoring.vault_checks import check_vault
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.deployment import deploy_vault
from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.services.settlement.bound_vault import BoundVault, vault_file
from quorumbook.cluster.services.settlement.procedures import final_prices, signed_results
from quorumbook.contracts import deploy
from tests.cluster.services.settlement.published.vaults import (
    ALICE,
    BOB,
    GUARDIAN,
    A,
    Exchange,
    trade,
)
from tests.cluster.services.settlement.test_exits import DAY, USDC
from tests.cluster.services.settlement.test_vault_version_2 import signed

pytestmark = [pytest.mark.integration, pytest.mark.slow]


@pytest.fixture
def first(chain_url: str, tmp_path: Path) -> Exchange:
    """Return a vault with the released code of revision 1."""
    return Exchange(chain_url, tmp_path, revision=1)


def doctor(folder: Path) -> list[dict[str, Any]]:
    """Return what `doctor` finds about the vault."""
    output = CliRunner().invoke(app, ["doctor", "--data", str(folder), "--json"]).stdout
    return [one for one in json.loads(output)["checks"] if one["check"] == "vault"]


@pytest.mark.parametrize("older", [1, 2])
def test_all_revisions_count_as_version_3_and_balances_move_to_the_newest(
    chain_url: str, tmp_path: Path, older: int
) -> None:
    first = Exchange(chain_url, tmp_path, older)
    second = deploy_vault(first.web3, first.accounts[0], first.terms)
    for revision, vault in ((older, first.deployed), (3, second)):
        assert deploy.code_at(first.web3, vault.address) == (3, revision)
        findings = list(deploy.compare(first.web3, vault, first.terms))
        assert [one.what for one in findings if not one.holds] == []
        assert ("known limits" in str(findings[0].found)) == (revision == older)
    first.settle(Payload(withdrawals=((A, 3 * USDC),)))
    guardian, file = first.owner(GUARDIAN), str(tmp_path / "move.json")

    guardian.look("move prepare", file, "--to", second.address)
    guardian("move announce", file, *signed(file, "move", tmp_path))
    guardian("move begin", "--now", "--last-batch", "1")

    assert guardian("move finish") == {"moved": 198 * USDC, "paid": 3 * USDC, "failed": []}
    assert first.usdc.functions.balanceOf(second.address).call() == 198 * USDC


def test_doctor_names_the_limits_of_revision_1(first: Exchange, tmp_path: Path) -> None:
    record = BoundVault(first.url, first.web3.eth.chain_id, first.deployed.address, "")
    vault_file(tmp_path).parent.mkdir()
    vault_file(tmp_path).write_bytes(msgspec.json.encode(record))

    found = doctor(tmp_path)

    assert [one["status"] for one in found] == ["warning"] * 5
    for one, words in zip(
        found, ("revision 1", "freeze", "split", "daily limit", "half"), strict=True
    ):
        assert words in one["found"]


def test_doctor_reads_the_vault_from_a_settler_s_settings(chain_url: str, tmp_path: Path) -> None:
    vault, down = Exchange(chain_url, tmp_path), f"{chain_url.replace('http', 'https')}/secret"
    (tmp_path / "settler-2").mkdir()
    (tmp_path / "settler-2/settler.toml").write_text(
        'node = "node.toml"\nkey = "key"\nsigner = "file:signer.key"\n[chain]\nchain_id = 1\n'
        f'urls = ["{down}", "{chain_url}"]\nvault = "{vault.deployed.address}"\n'
    )

    ((status, found),) = [(one["status"], one["found"]) for one in doctor(tmp_path)]

    assert (status, found) == ("ok", "version 3, revision 3")
    (unchecked,) = check_vault([down], vault.deployed.address)
    assert unchecked.found.startswith("not checked")
    assert "secret" not in unchecked.found
    (unknown,) = check_vault([chain_url], vault.terms.usdc)
    assert "no code that this program knows" in unknown.found


def test_freeze_after_a_fresh_batch_stops_batches_and_says_when_to_repeat_it(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Exchange(chain_url, tmp_path)
    alice = vault.owner(ALICE)
    alice("exit")
    wallet.pass_time(vault.web3, 3 * DAY)
    vault.settle(trade(1))

    assert alice("freeze") == {"frozen": False, "freeze_at": vault.call("lastBatchAt") + 3 * DAY}
    with pytest.raises(RefusedError, match="ExitPending"):
        vault.settle(trade(2))
    wallet.pass_time(vault.web3, 3 * DAY)
    assert alice("freeze") == {"frozen": True}


def test_long_list_of_prices_is_split_and_a_settled_market_keeps_its_price(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(final_prices, "PRICES_MAX", 2)
    vault = Exchange(chain_url, tmp_path)
    vault.settle(trade(1, 2, 3))
    vault.freeze(wait_days=30)
    wallet.pass_time(vault.web3, 30 * DAY)
    bob, files = vault.owner(BOB), [str(tmp_path / one) for one in ("p.json", "p-2.json")]
    named = [word for market in "123" for word in ("--price", market, "1")]

    assert bob.look("prices prepare", files[0], *named)["further_files"] == files[1:]
    bob("redeem", "1")
    for file in files:
        bob("prices settle", file, *signed(file, "prices", tmp_path))
    wallet.pass_time(vault.web3, 3 * DAY)

    assert bob("prices settle", files[0]) == {"settled": [2], "settled_before": [1]}
    assert bob("prices settle", files[1]) == {"settled": [3]}
    assert [vault.call("markets", market)[2] for market in (1, 2, 3)] == [5_000, 10_000, 10_000]


def propose_yes_before_the_split(vault: Exchange, folder: Path) -> str:
    """Return the file of a price for market 1, which waits when markets 1 and 2 can be split."""
    vault.settle(trade(1, 2))
    vault.freeze(wait_days=30)
    wallet.pass_time(vault.web3, 29 * DAY)
    file = str(folder / "prices.json")
    vault.owner(BOB).look("prices prepare", file, "--price", "1", "1")
    vault.owner(BOB)("prices settle", file, *signed(file, "prices", folder))
    wallet.pass_time(vault.web3, DAY)
    return file


def show_no_events(*_: object) -> None:
    raise ChainError("the node has no events")


def test_redeem_does_not_split_a_market_of_revision_1_whose_price_waits(
    first: Exchange, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file, alice = propose_yes_before_the_split(first, tmp_path), first.owner(ALICE)
    with monkeypatch.context() as patch:
        patch.setattr(signed_results, "find_proposals", show_no_events)
        assert "a price may wait" in alice("redeem", code=1)

    found = alice("redeem")

    assert [(one["paid"], "price_at" in one) for one in found] == [(0, True), (USDC // 2, False)]
    wallet.pass_time(first.web3, 2 * DAY)
    assert alice("prices settle", file) == {"settled": [1]}
    assert [one["paid"] for one in alice("redeem")] == [USDC]


@pytest.mark.parametrize("revision", [2, 3])
def test_redeem_goes_on_when_the_vault_refuses_a_split_as_too_early(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, revision: int
) -> None:
    vault = Exchange(chain_url, tmp_path, revision)
    propose_yes_before_the_split(vault, tmp_path)
    # The proposal arrives after the command has looked for it.
    monkeypatch.setattr(signed_results, "find_proposals", lambda *_: [])

    found = vault.owner(ALICE)("redeem")

    assert [(one["paid"], one["open_until"] is None) for one in found] == [
        *((0, False), (USDC // 2, True))
    ]
    assert vault.call("positionOf", A, 1) != 0

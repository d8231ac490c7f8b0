"""Owners deposit to and withdraw from the vault by command, without the exchange."""

import json
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from msgspec.structs import astuple

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import (
    MarketMoved,
    Payload,
    PoolBegun,
    PoolMoved,
    write,
)
from quorumbook.cluster.runtime.chain.sender import InsufficientGasFundsError
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.services.settlement.procedures import exits
from quorumbook.contracts.deploy import DeploymentRefusedError, local_account
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration

USDC = 1_000_000
DAY = 86_400
EVENT = (7, 9)
SETTLED = 12


def settle(development: Development, payload: Payload) -> None:
    """Settle a batch that two replicas sign."""
    header, content = development.next_header(), write(payload)
    signatures = development.sign(header, content)
    call = development.vault.functions.settle(astuple(header), content, signatures)
    development.do(0, call)


def account_of(development: Development, owner: int) -> int:
    """Return an owner's number at the vault."""
    found: int = development.vault.functions.accountOf(development.accounts[owner].address).call()
    return found


class Owner:
    """Runs settlement commands with one wallet's key against a given vault."""

    def __init__(self, development: Development, number: int, folder: Path) -> None:
        """Keep a development account's key in a file."""
        file = folder / f"{number}.key"
        file.touch(mode=0o600)
        file.write_text(development_keys()[number].hex())
        place = ("--rpc", development.url, "--vault", development.deployed.address)
        self._place = (*place, "--data", str(folder / "nowhere"))
        self._key = ("--wallet", str(file))

    def __call__(self, *words: str, code: int = 0) -> Any:
        """Run a command that signs; return its JSON, or its error output."""
        return self.look(*words, *self._key, code=code)

    def look(self, *words: str, code: int = 0) -> Any:
        """Run a command that needs no key; return its JSON, or its error output."""
        name, *rest = words
        typed = ["settlement", *name.split(), *self._place, *rest, "--json"]
        result = CliRunner().invoke(app, typed)
        assert result.exit_code == code, (words, result.output)
        return result.output if code else json.loads(result.stdout)


def test_claim_above_the_daily_limit_pays_part_and_keeps_the_rest_queued(chain_url: str) -> None:
    development = Development(chain_url, version=1)
    development.deposit(4, 60_000 * USDC)
    for _ in range(3):
        payload = Payload(withdrawals=((account_of(development, 4), 9_000 * USDC),))
        settle(development, payload)

    with opened(chain_url, development.deployed.address, development_keys()[4]) as own:
        claimed = exits.claim(own, own.address, wait=False)

    assert 9_000 * USDC < claimed.paid < 18_000 * USDC
    assert claimed.paid + sum(one.amount for one in claimed.left) == 27_000 * USDC


def test_owners_recover_all_funds_when_the_exchange_is_gone(chain_url: str, tmp_path: Path) -> None:
    """Covers cash, queued withdrawals and positions in markets that are never resolved."""
    development = Development(chain_url, version=1)
    for owner in (4, 5):
        development.deposit(owner, 100 * USDC)
    alice, bob = account_of(development, 4), account_of(development, 5)
    traded = tuple(
        PoolMoved(pool, 0, (MarketMoved(pool, ((alice, 1_000), (bob, -1_000))),))
        for pool in (EVENT[0], SETTLED)
    )
    begun = (PoolBegun(0, EVENT), PoolBegun(0, (SETTLED,)))
    cash = ((alice, -10 * USDC), (bob, -10 * USDC))
    settle(development, Payload(begun=begun, moved=traded, cash=cash))
    settle(development, Payload(prices=((SETTLED, 2_000),), withdrawals=((bob, 30 * USDC),)))
    first, second = Owner(development, 4, tmp_path), Owner(development, 5, tmp_path)

    assert "settlement exit" in first("freeze", code=1)
    assert first("redeem", str(EVENT[0])) == [{"market": 7, "paid": 0, "open_until": 0}]
    asked = first("exit")
    assert first("exit") == asked
    assert "can be frozen" in second("freeze", "--owner", development.accounts[4].address, code=1)
    assert "the venue still pays" in first("escape", code=1)
    wallet.pass_time(development.web3, 3 * DAY)
    assert second("freeze", "--owner", development.accounts[4].address) == {"frozen": True}
    assert "it is frozen" in first("exit", code=1)
    assert first("escape") == {"paid": 90 * USDC}
    redeemed = first("redeem")
    assert [(one["market"], one["paid"]) for one in redeemed] == [(7, 0), (12, 2 * USDC)]
    wallet.pass_time(development.web3, 31 * DAY)
    assert [one["paid"] for one in first("redeem", "7")] == [5 * USDC]
    assert sum(one["paid"] for one in second("redeem")) == 13 * USDC
    assert [first("escape")["paid"], second("escape")["paid"]] == [7 * USDC, 103 * USDC]

    assert development.usdc.functions.balanceOf(development.deployed.address).call() == 0


def test_quorum_can_settle_prices_in_a_frozen_vault(chain_url: str, tmp_path: Path) -> None:
    """Winners are paid in full at once. Without prices they would get half, a month later."""
    development = Development(chain_url, version=1)
    for owner in (4, 5):
        development.deposit(owner, 100 * USDC)
    alice, bob = account_of(development, 4), account_of(development, 5)
    traded = PoolMoved(SETTLED, 0, (MarketMoved(SETTLED, ((alice, 1_000), (bob, -1_000))),))
    cash = ((alice, -5 * USDC), (bob, -5 * USDC))
    settle(development, Payload(begun=(PoolBegun(0, (SETTLED,)),), moved=(traded,), cash=cash))
    first = Owner(development, 4, tmp_path)
    file, named = (
        str(tmp_path / "prices.json"),
        ("--price", str(SETTLED), "1", "--price", "99", "0"),
    )
    assert first.look("prices prepare", file, *named)["prices"] == [[SETTLED, 10_000]]
    signatures = []
    for number in (1, 2):
        key = tmp_path / f"signer-{number}.key"
        key.touch(mode=0o600)
        key.write_text(development_keys()[number].hex())
        words = ["settlement", "prices", "sign", file, "--signer-key", f"file:{key}", "--json"]
        signature = json.loads(CliRunner().invoke(app, words).stdout)["signature"]
        signatures += ["--signature", signature]

    assert "not frozen" in first("prices settle", file, *signatures, code=1)
    first("exit")
    wallet.pass_time(development.web3, 3 * DAY)
    first("freeze")
    assert "only 1 current keys have signed; 2 are required" in first(
        "prices settle", file, *signatures[:2], code=1
    )
    assert first("prices settle", file, *signatures) == {"settled": [SETTLED]}

    assert "is open in the vault" in first.look("prices prepare", file, *named, code=1)
    assert [one["paid"] for one in first("redeem")] == [10 * USDC]
    assert first("escape") == {"paid": 105 * USDC}


@pytest.fixture
def known(development: Development) -> VaultRecord:
    """Return the vault as a venue knows it."""
    place = development.web3.eth.chain_id, bytes.fromhex(development.deployed.address[2:])
    return VaultRecord(*place, 0, bytes(32), *[0] * 11)


def test_wallet_deposits_for_another_owner_after_checking_balance_and_chain(
    development: Development, known: VaultRecord
) -> None:
    development.do(5, development.usdc.functions.mint(development.accounts[5].address, 25 * USDC))
    owner = bytes.fromhex(development.accounts[7].address[2:])

    with opened(development.url, development.deployed.address, development_keys()[5]) as own:
        own.deposit(known, owner, 25 * USDC)
        (*_, entry) = development.vault.events.Entered().get_logs(from_block=0)
        assert entry["args"]["owner"] == development.accounts[7].address
        assert int.from_bytes(entry["args"]["value"]) == 25 * USDC
        with pytest.raises(DeploymentRefusedError, match="has 0 micro-USDC"):
            own.deposit(known, owner, 1)
        with pytest.raises(DeploymentRefusedError, match="the vault is on chain 1,"):
            own.deposit(known._replace(chain_id=1), owner, 1)


def test_deposit_without_gas_money_reports_the_required_amount(
    development: Development, known: VaultRecord
) -> None:
    key = b"\x08" * 32
    poor = local_account(key)
    wallet.send(development.web3, development.accounts[0], poor.address, [b""], value=1)
    development.do(0, development.usdc.functions.mint(poor.address, USDC))

    with (
        opened(development.url, development.deployed.address, key) as own,
        pytest.raises(InsufficientGasFundsError, match=r"has 0\.0+1 ETH and the gas may cost"),
    ):
        own.deposit(known, own.address, USDC)


def test_missing_or_wrong_vault_address_is_reported(
    development: Development, tmp_path: Path
) -> None:
    owner = Owner(development, 4, tmp_path)

    result = CliRunner().invoke(app, ["settlement", "exit", "--data", str(tmp_path)])

    assert "its address with --vault" in result.output
    for other in (development.accounts[4].address, development.usdc.address):
        assert "has no vault at" in owner("exit", "--vault", other, code=1)


def test_non_http_rpc_url_is_refused_without_being_printed(development: Development) -> None:
    """The URL may contain an API key."""
    place = ("--vault", development.deployed.address, "--rpc", "wss://node.invalid/secret")
    result = CliRunner().invoke(app, ["settlement", "guardian", "show", *place])

    assert result.exit_code == 1
    assert "must begin with http:// or https://" in result.output
    assert "secret" not in result.output

"""`settlement undo` reverses the batches that stolen keys have settled."""

from collections import Counter
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import MarketMoved, Payload, PoolBegun, PoolMoved
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger, Totals
from quorumbook.cluster.services.settlement.ledger.loss_sharing import share
from quorumbook.cluster.services.settlement.old_vaults import undoing
from quorumbook.cluster.services.settlement.old_vaults.restoring import Restoration
from quorumbook.cluster.services.settlement.procedures.multisig_message import MessageFileError
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.settlement.test_exits import DAY, USDC, Owner, account_of, settle
from tests.cluster.services.settlement.test_guardian import rob
from tests.cluster.services.settlement.test_vault_version_2 import balance, signed
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.slow

ALICE, BOB, THIEF, GUARDIAN = 4, 5, 6, 8
SECOND_WALLET = 7
TRADED, THIEFS = 7, 99


def bought(market: int, buyer: int, seller: int, lots: int) -> Any:
    """Return the section of positions in which one account buys of another."""
    pair = tuple(sorted(((buyer, lots), (seller, -lots))))
    return (PoolMoved(market, 0, (MarketMoved(market, pair),)),)


def take_back(development: Development, folder: Path, after: int, *words: str) -> int:
    """Have two operators undo all later batches; return what is lost."""
    file = str(folder / "undo.json")
    anybody = Owner(development, BOB, folder)
    made = anybody.look("undo prepare", file, "--after", str(after), *words)
    signatures = signed(file, "undo", folder)
    assert anybody("undo send", file, *signatures) == {"sent": made["batches"]}
    assert anybody("undo send", file, *signatures) == {"sent": 0}
    lost: int = made["lost"]
    return lost


def cash(development: Development, owner: int) -> int:
    """Return an owner's cash in the vault."""
    found: int = development.vault.functions.cashOf(account_of(development, owner)).call()
    return found


@pytest.mark.parametrize("version", [1, 2])
def test_undo_restores_cash_and_positions_and_ends_the_thiefs_exit(
    chain_url: str, tmp_path: Path, version: int
) -> None:
    development = Development(chain_url, version=version)
    for owner in (ALICE, BOB, THIEF):
        development.deposit(owner, 100 * USDC)
    alice, bob, thief = (account_of(development, owner) for owner in (ALICE, BOB, THIEF))
    begun = (PoolBegun(0, (TRADED,)),)
    paid = ((alice, -5 * USDC), (bob, -5 * USDC))
    settle(development, Payload(begun=begun, moved=bought(TRADED, alice, bob, 1_000), cash=paid))

    # The thief takes cash and a position, hides money in a market, and asks for an exit.
    rob(development, alice, thief, 60 * USDC)
    stolen = bought(TRADED, thief, alice, 1_000)
    hidden = bought(THIEFS, thief, bob, 1_000)
    taken = ((bob, -10 * USDC),)
    begun = (PoolBegun(0, (THIEFS,)),)
    settle(development, Payload(begun=begun, moved=stolen + hidden, cash=taken))
    development.deposit(ALICE, 7 * USDC)
    Owner(development, THIEF, tmp_path)("exit")

    guardian, anybody = (Owner(development, who, tmp_path) for who in (GUARDIAN, BOB))
    guardian("guardian pause")
    refused = anybody.look("undo prepare", str(tmp_path / "no.json"), "--after", "1", code=1)
    assert "return them first" in refused
    guardian("guardian return", "--after", "1")
    assert anybody("undo return") == {"returned": version - 1}
    assert take_back(development, tmp_path, after=1) == 0

    assert [cash(development, one) for one in (ALICE, BOB, THIEF)] == [102 * USDC, 95 * USDC, 0]
    position = development.vault.functions.positionOf
    assert [position(one, TRADED).call() for one in (alice, bob, thief)] == [1_000, -1_000, 0]
    wallet.pass_time(development.web3, 4 * DAY)
    assert "there is no exit request" in Owner(development, THIEF, tmp_path)("freeze", code=1)


def test_undo_shares_a_paid_out_loss_among_owners_in_proportion(
    chain_url: str, tmp_path: Path
) -> None:
    development = Development(chain_url, version=1)
    for owner, amount in ((ALICE, 300), (BOB, 100), (THIEF, 1)):
        development.deposit(owner, amount * USDC)
    settle(development, Payload())
    rob(development, account_of(development, ALICE), account_of(development, THIEF), 40 * USDC)

    assert take_back(development, tmp_path, 1, "--without-queued") == 39 * USDC
    left = [cash(development, owner) for owner in (ALICE, BOB, THIEF)]
    assert sum(left) == 361 * USDC
    assert [round(amount / USDC, 2) for amount in left] == [270.75, 90.25, 0]


def test_undo_pays_cash_for_a_market_resolved_by_stolen_keys(
    chain_url: str, tmp_path: Path
) -> None:
    """The vault keeps the false price, so holders get cash at a price that operators give."""
    development = Development(chain_url, version=1)
    for owner in (ALICE, BOB, THIEF):
        development.deposit(owner, 100 * USDC)
    alice, bob = account_of(development, ALICE), account_of(development, BOB)
    begun = (PoolBegun(0, (TRADED,)),)
    paid = ((alice, -5 * USDC), (bob, -5 * USDC))
    settle(development, Payload(begun=begun, moved=bought(TRADED, alice, bob, 1_000), cash=paid))
    settle(development, Payload(prices=((TRADED, 0),)))

    anybody = Owner(development, BOB, tmp_path)
    refused = anybody.look("undo prepare", str(tmp_path / "no.json"), "--after", "1", code=1)
    assert "name with --price: 7" in refused
    assert take_back(development, tmp_path, 1, "--price", str(TRADED), "0.8") == 0
    assert [cash(development, one) for one in (ALICE, BOB)] == [103 * USDC, 97 * USDC]


def test_second_undo_does_not_pay_an_exited_owner_again(chain_url: str, tmp_path: Path) -> None:
    development = Development(chain_url, version=2)
    for owner in (ALICE, BOB, THIEF):
        development.deposit(owner, 100 * USDC)
    alice, thief = account_of(development, ALICE), account_of(development, THIEF)
    settle(development, Payload())
    settle(development, Payload(cash=((alice, -60 * USDC), (thief, 60 * USDC))))
    Owner(development, BOB, tmp_path)("exit")

    for _ in range(2):
        assert take_back(development, tmp_path, 1, "--without-queued") == 0
        left = [cash(development, one) for one in (ALICE, BOB, THIEF)]
        assert left == [100 * USDC, 0, 100 * USDC]


def test_undo_file_is_reproducible_while_the_inbox_grows(chain_url: str, tmp_path: Path) -> None:
    """Anybody can add inbox entries, so operators fix the last one with `--inbox`."""
    development = Development(chain_url, version=2)
    for owner in (ALICE, THIEF):
        development.deposit(owner, 100 * USDC)
    alice, thief = account_of(development, ALICE), account_of(development, THIEF)
    settle(development, Payload(cash=((alice, -60 * USDC), (thief, 60 * USDC))))
    anybody = Owner(development, BOB, tmp_path)
    words = ("undo prepare", str(tmp_path / "first.json"), "--after", "0")
    first = anybody.look(*words)
    development.deposit(ALICE, 7 * USDC)
    Owner(development, THIEF, tmp_path)("exit")

    assert anybody.look(*words) != first
    assert anybody.look(*words, "--inbox", str(first["inbox"])) == first
    assert "--inbox must be from" in anybody.look(*words, "--inbox", "99", code=1)
    assert take_back(development, tmp_path, 0, "--inbox", str(first["inbox"])) == 0
    assert [cash(development, one) for one in (ALICE, THIEF)] == [107 * USDC, 100 * USDC]


def test_undo_pays_cash_for_an_event_with_one_falsely_resolved_outcome(
    chain_url: str, tmp_path: Path
) -> None:
    # The thief creates complete sets, resolves one outcome, and spends the payout.
    development = Development(chain_url, version=2)
    for owner in (ALICE, BOB, THIEF):
        development.deposit(owner, 100 * USDC)
    alice, bob, thief = (account_of(development, owner) for owner in (ALICE, BOB, THIEF))

    def complete_sets(*holders: int) -> tuple[PoolMoved, ...]:
        markets = (MarketMoved(7 + n, ((holder, 1_000),)) for n, holder in enumerate(holders))
        return (PoolMoved(7, 1_000, tuple(markets)),)

    begun, paid = (PoolBegun(0, (7, 8, 9)),), ((alice, -5 * USDC), (bob, -5 * USDC))
    settle(development, Payload(begun=begun, moved=complete_sets(alice, bob, bob), cash=paid))
    stolen = complete_sets(thief, thief, thief)
    settle(development, Payload(moved=stolen, cash=((bob, -10 * USDC),), prices=((7, 5_000),)))
    with opened(chain_url, development.deployed.address, development_keys()[THIEF]) as own:
        own.transact("redeem", thief, 7)
    settle(development, Payload(cash=((alice, 105 * USDC), (thief, -105 * USDC))))

    anybody = Owner(development, BOB, tmp_path)
    refused = anybody.look("undo prepare", str(tmp_path / "no.json"), "--after", "1", code=1)
    assert "name with --price: 7, 8, 9" in refused
    prices = ("--price", "7", "0.2", "--price", "8", "0.7", "--price", "9", "0.1")
    words = ("undo prepare", str(tmp_path / "no.json"), "--after", "1", *prices[:-1])
    assert "must add up to 1" in anybody.look(*words, "0.2", code=1)
    assert "9 has two prices" in anybody.look(*words, "0.1", "--price", "9", "1", code=2)
    assert "market 5 was not open" in anybody.look(*words, "0.1", "--price", "5", "1", code=1)
    assert take_back(development, tmp_path, 1, *prices) == 0
    left = [cash(development, one) for one in (ALICE, BOB, THIEF)]
    assert left == [97 * USDC, 103 * USDC, 100 * USDC]
    assert development.vault.functions.positionOf(thief, 8).call() == 0


def test_undo_takes_a_loss_that_exceeds_all_cash_from_positions(
    chain_url: str, tmp_path: Path
) -> None:
    # The thief has closed the positions, and was paid from their collateral.
    development = Development(chain_url, version=1)
    for owner, amount in ((ALICE, 50), (BOB, 50), (THIEF, 1)):
        development.deposit(owner, amount * USDC)
    alice, bob, thief = (account_of(development, owner) for owner in (ALICE, BOB, THIEF))
    begun, paid = (PoolBegun(0, (TRADED,)),), ((alice, -50 * USDC), (bob, -50 * USDC))
    settle(development, Payload(begun=begun, moved=bought(TRADED, alice, bob, 10_000), cash=paid))
    closed, taken = bought(TRADED, bob, alice, 10_000), ((thief, 100 * USDC),)
    settle(development, Payload(moved=closed, cash=taken, withdrawals=((thief, 21 * USDC),)))

    words = ("undo prepare", str(tmp_path / "no.json"), "--after", "1", "--without-queued")
    assert "with --price: 7" in Owner(development, BOB, tmp_path).look(*words, code=1)
    lost = take_back(development, tmp_path, 1, "--without-queued", "--price", "7", "0.5")
    assert lost == 20 * USDC
    assert [cash(development, one) for one in (ALICE, BOB, THIEF)] == [40 * USDC, 40 * USDC, 0]


@pytest.mark.parametrize("is_thiefs", [False, True])
def test_thief_cannot_make_an_undo_batch_too_large(*, is_thiefs: bool) -> None:
    """An event's complete sets change in one step. If that is too large, the event becomes cash."""
    accounts, markets = range(2, 102), tuple(range(1, 101))

    def batches(prices: dict[int, int]) -> list[bytes]:
        ledger = Ledger(1, bytes(20), bytes(20), version=2)
        for account in accounts:
            ledger.balances.change(0, ledger.open(account.to_bytes(20)), 100 * USDC)
        ledger.totals = Totals(cash=100 * 100 * USDC)
        lots = tuple((account, 1) for account in accounts)
        moved = (PoolMoved(1, 100, tuple(MarketMoved(market, lots) for market in markets)),)
        begun, theft = (
            Payload(begun=(PoolBegun(0, markets),)),
            Payload((), moved, cash=((2, -USDC),)),
        )
        correct, later = ([], [begun, theft]) if is_thiefs else ([begun], [theft])
        restoration = Restoration(ledger, correct, later, prices)
        made = undoing._batches(restoration.now, restoration.changes(Counter(), ())[1])
        assert {amount for _, amount in restoration.now.balances.items(0)} == {100 * USDC}
        return [payload for _, payload in made]

    if not is_thiefs:
        with pytest.raises(MessageFileError, match="with --price: 1, 2, 3"):
            batches({})
    assert max(map(len, batches({} if is_thiefs else {1: 0}))) < 90_000


amounts = st.dictionaries(st.integers(2, 6), st.integers(1, 10**9)).map(Counter)


@given(available=st.integers(0, 10**10), owed=amounts, received=amounts)
def test_undo_distributes_all_cash_and_overpays_nobody(
    available: int, owed: Counter[int], received: Counter[int]
) -> None:
    """The fee account gets only what rounding leaves, or what nobody is owed."""
    shares = share(available, owed, received)
    assert shares.total() == available
    assert 0 <= shares.pop(1) <= max(len(owed), available - (owed - received).total())
    assert all(0 <= shares[one] <= (owed - received)[one] for one in shares)


def deposit_stolen_money(development: Development, folder: Path) -> int:
    """Let a thief claim 1,000 USDC by depositing each claim again; return the daily limit.

    A deposit refills the limit. The guardian pauses only afterwards.
    """
    vault, usdc = development.vault.functions, development.usdc.functions
    development.deposit(ALICE, 1_000 * USDC)
    development.deposit(THIEF, 1)
    alice, thief = account_of(development, ALICE), account_of(development, THIEF)
    settle(development, Payload())
    wallet.pass_time(development.web3, 7 * DAY)
    limit: int = vault.available().call()
    rob(development, alice, thief, 1_000 * USDC)
    wallet.pass_time(development.web3, 600)
    second = development.accounts[SECOND_WALLET].address
    development.do(THIEF, usdc.approve(development.deployed.address, 1_000 * USDC))
    development.do(THIEF, vault.claim(1))
    while vault.withdrawals(1).call()[1]:  # A contract does all this in one transaction.
        development.do(THIEF, vault.deposit(second, balance(development, THIEF)))
        development.do(THIEF, vault.claim(1))
    Owner(development, GUARDIAN, folder)("guardian pause")
    return limit


@pytest.mark.xfail(
    raises=AssertionError,
    reason="in version 2, a deposit refills the daily limit; published/test_undo.py has version 3",
)
def test_thief_keeps_at_most_one_daily_withdrawal_limit_after_an_undo(
    chain_url: str, tmp_path: Path
) -> None:
    development = Development(chain_url, version=2)
    limit = deposit_stolen_money(development, tmp_path)

    take_back(development, tmp_path, 1)

    assert 1_000 * USDC - cash(development, ALICE) <= limit * 1.01


def test_undo_that_excludes_the_thiefs_deposits_loses_only_the_withdrawn_amount(
    chain_url: str, tmp_path: Path
) -> None:
    development = Development(chain_url, version=2)
    limit = deposit_stolen_money(development, tmp_path)
    anybody = Owner(development, BOB, tmp_path)
    prepare = ("undo prepare", str(tmp_path / "undo.json"), "--after", "1")

    deposits = anybody.look(*prepare)["deposits"]
    second = development.accounts[SECOND_WALLET].address.lower()
    assert {one["owner"] for one in deposits} == {second}
    assert sum(one["amount"] for one in deposits) == cash(development, SECOND_WALLET)
    assert "is not a deposit since" in anybody.look(*prepare, "--exclude-deposit", "1", code=1)
    excluded = [f"--exclude-deposit={one['entry']}" for one in deposits]
    lost = take_back(development, tmp_path, 1, *excluded)

    assert lost == balance(development, THIEF) - 1 <= limit
    assert cash(development, ALICE) == 1_000 * USDC - lost
    assert cash(development, SECOND_WALLET) == 0


def test_undo_takes_only_the_shortfall_from_an_excluded_deposit(
    chain_url: str, tmp_path: Path
) -> None:
    # The signatures come from files here, as they must for more than 1,008 batches.
    development = Development(chain_url, version=2)
    development.deposit(ALICE, 100 * USDC)
    settle(development, Payload())
    development.deposit(BOB, 50 * USDC)
    rob(development, account_of(development, ALICE), 1, 20 * USDC)
    anybody, file = Owner(development, BOB, tmp_path), str(tmp_path / "undo.json")

    choices = ("--after", "1", "--without-queued", "--exclude-deposit", "2")
    assert anybody.look("undo prepare", file, *choices)["lost"] == 0
    options = []
    for number, signature in enumerate(signed(file, "undo", tmp_path)[1::2]):
        (tmp_path / f"{number}.sig").write_text(f"{signature}\n")
        options.append(f"--signature-file={tmp_path}/{number}.sig")
    anybody("undo send", file, *options)

    assert [cash(development, one) for one in (ALICE, BOB)] == [100 * USDC, 30 * USDC]

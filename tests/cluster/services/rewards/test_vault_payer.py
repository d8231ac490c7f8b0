"""Payments into a real vault on a development chain."""

import asyncio
import secrets
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any, Final

import pytest

from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.runtime.catalogue import reward_terms
from quorumbook.cluster.runtime.catalogue.migrations import migrate
from quorumbook.cluster.runtime.catalogue.reward_earnings import Earning, save_day, total_due
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.chain.http_provider import HttpProvider
from quorumbook.cluster.runtime.chain.paying_wallet import PayingWallet
from quorumbook.cluster.runtime.chain.sender import UnknownOutcomeError
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.services.rewards import dues, vault_payer
from quorumbook.cluster.services.rewards.status import PayerStatus
from quorumbook.cluster.services.rewards.vault_payer import MARK, VaultPayer
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.settlement.test_web3_chain import authorised
from tests.support.rewarded_exchange import DAY, FIRST_DAY, USDC
from tests.support.settlement.development_chain import Development
from tests.support.settlement.rpc_provider import Provider, refused

pytestmark = [pytest.mark.integration, pytest.mark.slow]
SIGNER, FIRST, SECOND, POOR, OWNER, GUARDIAN = 3, 4, 5, 6, 7, 8
"""Development accounts."""
_PLENTY: Final = 10**6 * USDC


class Killed(BaseException):
    """Nothing of the payer catches it, so nothing of it runs any more."""


class Rewards:
    """A database with earnings, and payers for it."""

    def __init__(self, chain: Development, address: str | Path) -> None:
        self.chain, self.address, self._days = chain, str(address), count(FIRST_DAY, DAY)
        self.database = open_database(address)
        migrate(self.database)
        vault, entries = chain.deployed.address, chain.vault.functions.progress().call()[3]
        with self.database.transaction() as transaction:
            reward_terms.begin(transaction, FIRST_DAY, bytes.fromhex(vault[2:]), entries)

    def earn(self, amounts: dict[bytes, int]) -> None:
        day, rows = next(self._days), [Earning(a, "referral", 0, n) for a, n in amounts.items()]
        with self.database.transaction() as transaction:
            save_day(transaction, day, day + DAY, rows)

    def is_done(self) -> bool:
        with self.database.transaction(read_only=True) as transaction:
            return not dues.largest_due(transaction) and not dues.all_pending(transaction)

    async def pay(self, account: int = FIRST, fee_max: int | None = None, rounds: int = -1) -> None:
        """Run a new payer until nothing is due."""
        place = self.chain.url, self.chain.deployed.address, development_keys()[account], fee_max
        with closing(Store(open_database(self.address))) as store:
            payer = VaultPayer(partial(PayingWallet, *place), store, PayerStatus())
            try:
                while rounds and not self.is_done():
                    rounds -= 1
                    try:
                        await payer.pay_due()
                    except ChainError as error:
                        # With SENDING_NS at 0, a block can take a payment while the payer withdraws
                        # it. The program tries again then, too.
                        is_unknown = isinstance(error.__cause__, UnknownOutcomeError)
                        if vault_payer.SENDING_NS or not is_unknown:
                            raise
            finally:
                await payer.close()

    def credited(self, owners: dict[bytes, int]) -> dict[bytes, int]:
        vault = self.chain.vault.functions
        return {one: vault.creditsOf(vault.accountOf(one).call()).call() for one in owners}


def new_owners(*amounts: int) -> dict[bytes, int]:
    return {secrets.token_bytes(20): amount for amount in amounts}


@pytest.fixture(scope="module")
def chain(chain_url: str) -> Development:
    found = Development(chain_url, version=3)
    for account, amount in ((FIRST, _PLENTY), (SECOND, _PLENTY), (POOR, 3 * USDC)):
        found.do(0, found.usdc.functions.mint(found.accounts[account].address, amount))
    return found


@pytest.fixture
def rewards(
    chain: Development, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Rewards]:
    monkeypatch.setattr(vault_payer, "SENDING_NS", 0)
    found = Rewards(chain, tmp_path / "history.db")
    with closing(found.database):
        yield found


def test_small_amounts_wait_without_gas_until_they_reach_a_dollar(rewards: Rewards) -> None:
    web3, address = rewards.chain.web3, rewards.chain.accounts[FIRST].address
    rewards.earn(new_owners(USDC))
    asyncio.run(rewards.pay())
    nonce, growing = web3.eth.get_transaction_count(address), new_owners(USDC - 1)
    rewards.earn(new_owners(*[1_000] * 5_000) | growing)
    rewards.earn(growing)
    asyncio.run(rewards.pay())
    assert list(rewards.credited(growing).values()) == [2 * USDC - 2]
    assert web3.eth.get_transaction_count(address) == nonce + 1


def test_payer_that_is_killed_at_any_step_pays_once(
    rewards: Rewards, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The steps are before and after each request to the chain, and each write to the database."""
    left, ask, transaction = -1, HttpProvider.ask, Database.transaction

    def step() -> None:
        nonlocal left
        left -= 1
        if left == 0:
            raise Killed

    async def asking(self: HttpProvider, calls: Any) -> Any:
        if any(name == "eth_sendRawTransaction" for name, _ in calls):
            step()
        answers = await ask(self, calls)
        step()
        return answers

    @contextmanager
    def writing(self: Database, *, read_only: bool = False, **rest: Any) -> Iterator[Any]:
        with transaction(self, read_only=read_only, **rest) as one:
            yield one
            if not read_only:
                step()
        if not read_only:
            step()

    monkeypatch.setattr(HttpProvider, "ask", asking)
    monkeypatch.setattr(Database, "transaction", writing)
    for steps in count(1):
        owners = new_owners(USDC + steps)
        rewards.earn(owners)
        left = steps
        with suppress(Killed):
            asyncio.run(rewards.pay())
        was_killed, left = left <= 0, -1
        asyncio.run(rewards.pay())
        assert rewards.credited(owners) == owners, steps
        if not was_killed:
            break
    assert steps > 20


@pytest.mark.parametrize("reached_the_chain", [False, True])
def test_process_that_gets_sigkill_while_it_sends_is_not_repeated_by_another_wallet(
    rewards: Rewards, tmp_path: Path, *, reached_the_chain: bool
) -> None:
    chain, key = rewards.chain, tmp_path / "wallet.key"
    rewards.earn(new_owners(USDC))
    asyncio.run(rewards.pay())
    owners = new_owners(2 * USDC, 3 * USDC, 4 * USDC)
    rewards.earn(owners)
    key.touch(0o600)
    key.write_text(development_keys()[FIRST].hex())

    def answer(method: str, parameters: Any) -> Any:
        if method == "eth_sendRawTransaction":
            process.kill()
            if not reached_the_chain:
                return refused(-1, "lost")
        found = chain.web3.provider.make_request(method, parameters)  # type: ignore[arg-type]
        return found if "error" in found else found["result"]

    with Provider(answer).running() as provider:
        words = ("rewards", "run", "--wallet", str(key), "--vault", chain.deployed.address)
        process = subprocess.Popen(
            [sys.executable, "-m", "quorumbook.cluster", *words, "--rpc", provider.url],
            env={"QUORUMBOOK_HISTORY": rewards.address},
            cwd=tmp_path,
        )
        assert process.wait() == -9
    asyncio.run(rewards.pay(SECOND, rounds=5))
    assert reached_the_chain or not any(rewards.credited(owners).values())
    asyncio.run(rewards.pay())
    assert rewards.credited(owners) == owners


@pytest.mark.parametrize("wallets", [(FIRST, FIRST), (FIRST, SECOND)], ids=["same", "different"])
def test_two_payers_at_once_pay_once(
    chain: Development,
    empty_address: str,
    wallets: tuple[int, int],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(vault_payer, "IN_FLIGHT_MAX", 3)
    monkeypatch.setattr(vault_payer, "SENDING_NS", 10**9)
    rewards, owners = Rewards(chain, empty_address), new_owners(*range(USDC, USDC + 8))

    async def pay(account: int) -> None:
        while not rewards.is_done():
            with suppress(ChainError):  # The program tries again, too.
                await rewards.pay(account)

    async def both() -> None:
        await asyncio.gather(*map(pay, wallets))

    with closing(rewards.database):
        rewards.earn(owners)
        asyncio.run(both())
    assert rewards.credited(owners) == owners


@pytest.mark.parametrize("is_final", [True, False])
def test_older_database_with_another_wallet_pays_nothing_again(
    rewards: Rewards, tmp_path: Path, *, is_final: bool
) -> None:
    chain, owners = rewards.chain, new_owners(2 * USDC, 3 * USDC)
    older = Rewards(chain, tmp_path / "older.db")
    with closing(older.database):
        rewards.earn(owners)
        older.earn(owners)
        if is_final:
            asyncio.run(rewards.pay())
        else:
            with blocks_only_for_transactions(chain):
                while rewards.credited(owners) != owners:
                    asyncio.run(rewards.pay(rounds=1))
                asyncio.run(older.pay(SECOND, rounds=3))
        asyncio.run(older.pay(SECOND))
        assert older.credited(owners) == owners
        older.earn(owners)
        asyncio.run(older.pay(SECOND))
        assert older.credited(owners) == {one: 2 * amount for one, amount in owners.items()}


@contextmanager
def blocks_only_for_transactions(chain: Development) -> Iterator[None]:
    chain.ask("evm_setAutomine", True)
    chain.ask("evm_setIntervalMining", 0)
    try:
        yield
    finally:
        chain.ask("evm_setIntervalMining", 1)
        chain.ask("evm_setAutomine", False)


def test_own_deposit_is_no_payment_and_an_owner_who_leaves_holds_nobody_up(
    rewards: Rewards,
) -> None:
    chain, others = rewards.chain, new_owners(USDC)
    owner = {bytes.fromhex(chain.accounts[OWNER].address[2:]): 5 * USDC}
    chain.deposit(OWNER, 5 * USDC)
    rewards.earn(owner)
    asyncio.run(rewards.pay())
    assert list(rewards.credited(owner).values()) == [10 * USDC]
    chain.do(OWNER, chain.vault.functions.requestExit())
    rewards.earn(owner | others)
    asyncio.run(rewards.pay())
    assert rewards.credited(others) == others
    with rewards.database.transaction() as transaction:
        assert total_due(transaction) == (1, 5 * USDC)


def test_mark_behind_an_owners_signed_deposit_is_no_payment(rewards: Rewards) -> None:
    chain, relayer = rewards.chain, rewards.chain.accounts[0]
    owner = {bytes.fromhex(chain.accounts[SIGNER].address[2:]): 5 * USDC}
    chain.give(SIGNER, 5 * USDC)
    nonce = chain.web3.eth.get_transaction_count(relayer.address)
    deposit = authorised(chain, SIGNER, 5 * USDC).build_transaction(
        {"from": relayer.address, "nonce": nonce, "gas": 500_000}
    )
    signed = relayer.sign_transaction(deposit | {"data": deposit["data"] + MARK.hex()})
    sent = chain.web3.eth.send_raw_transaction(signed.raw_transaction)
    assert chain.web3.eth.wait_for_transaction_receipt(sent, poll_latency=0.01)["status"] == 1
    rewards.earn(owner)
    asyncio.run(rewards.pay())
    assert list(rewards.credited(owner).values()) == [10 * USDC]


def test_payer_says_why_it_cannot_pay_and_pays_later(rewards: Rewards) -> None:
    chain, owners = rewards.chain, new_owners(2 * USDC, 50 * USDC)
    rewards.earn(owners)
    with pytest.raises(ChainError, match=r"has 1\.0+ USDC, and one owner is due 50\.0+: send it"):
        asyncio.run(rewards.pay(POOR))
    with pytest.raises(ChainError, match="1 is the most to be offered"):
        asyncio.run(rewards.pay(fee_max=1))
    chain.do(GUARDIAN, chain.vault.functions.pause(3_600))
    with pytest.raises(ChainError, match="the vault refuses"):
        asyncio.run(rewards.pay())
    chain.do(GUARDIAN, chain.vault.functions.unpause())
    asyncio.run(rewards.pay())
    assert rewards.credited(owners) == owners

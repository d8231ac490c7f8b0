"""A batch too large for one transaction settles in parts, with the same result."""

import asyncio
from contextlib import AsyncExitStack
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from msgspec.structs import astuple, replace

from quorumbook.cluster.runtime.chain.payload import (
    MarketMoved,
    Payload,
    Payout,
    PoolBegun,
    PoolMoved,
    read,
    write,
)
from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.alarms import (
    Alarm,
    BatchInPartsAlarm,
    ForeignPartsAlarm,
)
from quorumbook.cluster.services.settlement.ledger.history import next_entries
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger, Totals
from quorumbook.cluster.services.settlement.old_vaults import splitting
from quorumbook.cluster.services.settlement.old_vaults.batch_parts import divide
from quorumbook.cluster.services.settlement.old_vaults.remainder import NotInBatchError, remainder
from quorumbook.cluster.services.settlement.procedures.multisig_message import (
    MessageFileError,
    write_message,
)
from quorumbook.cluster.services.settlement.reconciling import reconcile_vault
from quorumbook.cluster.services.settlement.settler.settler import Settler
from quorumbook.cluster.services.settlement.settler.verifier import header_of
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.settlement.test_batch_gas import CASH, OWNERS, MeteredVenue, steps
from tests.cluster.services.settlement.test_exits import USDC, Owner, account_of, settle
from tests.cluster.services.settlement.test_key_rotation import Operators
from tests.cluster.services.settlement.test_settlers_on_chain import DEADLINE_S, PACE
from tests.cluster.services.settlement.test_undo import GUARDIAN, cash, take_back
from tests.cluster.services.settlement.test_vault_version_2 import signed
from tests.support.engine.venue_driver import address_of
from tests.support.example_counts import FEWER
from tests.support.reference_model.settlement import ModelExchange, ModelVenue
from tests.support.settlement.development_chain import Development
from tests.support.settlement.plain_settler import plain_settler
from tests.support.waiting import eventually

pytestmark = pytest.mark.slow


class DividingVault:
    """A ledger that settles each batch whole and in parts, and compares."""

    def __init__(self) -> None:
        """Open the accounts that the venue has."""
        self.ledger = Ledger(1, bytes(20), address_of(OWNERS[0]), version=2)
        for account, owner in enumerate(OWNERS, 1):
            assert self.ledger.open(address_of(owner)) == account
            self.ledger.balances.change(0, account, CASH)
        self.ledger.totals = Totals(cash=CASH * len(OWNERS))

    def settle(self, payload: bytes) -> int:
        """Settle a batch; a ledger needs no gas."""
        number, last = self.ledger.sequence + 1, self.ledger.last_batch
        before = deepcopy(self.ledger)
        header = Header(number, number, 0, bytes(32), last, bytes(32), bytes(32))
        self.ledger.settle(header, payload)
        for gas_max in (0, 500_000, 1_000_000):
            divided = deepcopy(before)
            parts = divide(divided, read(payload), gas_max)
            assert remainder(read(payload), parts) == Payload()
            half, resumed = parts[: len(parts) // 2], deepcopy(before)
            for part in half:
                resumed.settle_part(part)
            divide(resumed, remainder(read(payload), half), gas_max)
            assert resumed.contents() == self.ledger.contents()
            assert divided.contents() == self.ledger.contents()
        return 0


@settings(max_examples=FEWER, suppress_health_check=list(HealthCheck), deadline=None)
@given(flow=st.lists(steps, min_size=5, max_size=40))
def test_batch_settled_in_parts_gives_the_same_ledger(flow: list[Any]) -> None:
    """The vault accepts each part by itself, however small the parts are."""
    venue = MeteredVenue(DividingVault())
    for what, *subjects in (*flow, ("seal",)):
        getattr(venue, what)(*subjects)


def test_payout_is_ordered_before_the_part_that_spends_it() -> None:
    """An owner without cash wins one market and buys in another, in the same batch."""
    poor, rich = 2, 3
    ledger = Ledger(1, bytes(20), address_of(1), version=2)
    for owner in (poor, rich):
        ledger.balances.change(0, ledger.open(address_of(owner)), CASH)
    ledger.totals = Totals(cash=2 * CASH)
    lots = CASH // 5_000

    def bought(market: int) -> tuple[PoolMoved, ...]:
        return (PoolMoved(market, 0, (MarketMoved(market, ((poor, lots), (rich, -lots))),)),)

    paid = ((poor, -CASH), (rich, -CASH))
    begun = (PoolBegun(0, (7,)), PoolBegun(0, (9,)))
    ledger.settle_part(Payload(begun=begun, moved=bought(9), cash=paid))
    batch = Payload(
        moved=bought(7),
        prices=((9, 10_000),),
        payouts=(Payout(9, (poor, rich)),),
        cash=((poor, -2 * CASH),),  # at a price of 1
        withdrawals=((poor, 0),),
    )
    parts = divide(ledger, batch, gas_max=0)

    assert len(parts) == 5
    assert ledger.balances.get(7, poor) == lots
    assert ledger.totals == Totals(locked=2 * CASH)


def test_withdrawal_part_must_follow_all_cash_changes_of_its_account() -> None:
    """One borrowed micro-USDC would keep an exit open, and allow a freeze."""
    batch = Payload(withdrawals=((2, CASH),))
    with pytest.raises(NotInBatchError, match="before the cash of account 2 is final"):
        remainder(batch, [replace(batch, cash=((2, 1), (3, -1)))])


ALICE, BOB = 4, 5


async def seal(development: Development) -> ModelVenue:
    """Have a venue consume the vault's inbox and seal a batch."""
    chain = Web3Chain(development.settings())
    try:
        venue = ModelVenue(3, await chain.terms())
        exchanges = [ModelExchange(venue, number) for number in range(2)]
        for entry in await next_entries(chain, venue.ledger, 2):
            seen = (entry.kind, entry.account, entry.owner, entry.value, entry.hash)
            for exchange in exchanges:
                await exchange.report_inbox_entry(entry.index, *seen)
        venue.seal_batch()
        return venue
    finally:
        await chain.close()


def prepare(development: Development, venue: ModelVenue, file: Path) -> splitting.Split:
    """Write the smallest parts of the batch to a file."""

    async def work(chain: Web3Chain) -> splitting.Split:
        return await splitting.prepare(chain, ModelExchange(venue, 0), 0)

    split = development.run(work)
    write_message(file, split)
    return split


async def finish(development: Development, venue: ModelVenue) -> None:
    """Have two settlers sign and send what the venue has sealed, until it is final."""
    async with AsyncExitStack() as ending, asyncio.timeout(DEADLINE_S):
        tasks, chains, settlers = [], [], list[Settler]()
        for number in range(2):
            chains.append(Web3Chain(development.settings(), development_keys()[number]))
            ending.push_async_callback(chains[-1].close)
            exchange, signer = ModelExchange(venue, number), development.signers[number]
            settlers.append(plain_settler(chains[-1], exchange, [signer], pace=PACE))
            tasks.append(asyncio.create_task(settlers[-1].run()))
        await eventually(lambda: venue.settled() == (1, 1, 1), every=0.02)
        assert await reconcile_vault(chains[0]) == []
        assert [settler.alarms for settler in settlers] == [{}, {}]
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


def alarm_of(development: Development, venue: ModelVenue) -> Alarm | None:
    """Return the alarm of a settler that starts now."""

    async def work(chain: Web3Chain) -> Alarm | None:
        settler = plain_settler(chain, ModelExchange(venue, 0), development.signers[:1])
        await settler.signer.step(withheld=True)
        try:
            await settler.watcher.step()
        except Alarm as alarm:
            return alarm
        return None

    return development.run(work)


def settle_part(development: Development, batch: bytes, part: Payload, *, is_last: bool) -> None:
    """Settle a part that two replicas' keys sign."""
    with opened(development.url, development.deployed.address, development_keys()[ALICE]) as own:
        content = write(part)
        digest = own.call("partDigest", batch, own.call("lastBatch"), is_last, content)
        keys = [KeySigner(key).address for key in development_keys()[1:3]]
        signatures = [
            development.accounts[number].unsafe_sign_hash(digest).signature
            for _, number in sorted(zip(keys, (1, 2), strict=True))
        ]
        own.transact("settlePart", batch, is_last, content, b"".join(signatures))


@pytest.fixture
def sealed(chain_url: str) -> tuple[Development, ModelVenue]:
    """Return a vault of version 2 with two owners, and a venue that has sealed a batch for it."""
    development = Development(chain_url, version=2)
    for owner in (ALICE, BOB):
        development.deposit(owner, 100 * USDC)
    return development, asyncio.run(seal(development))


def test_settlers_continue_after_a_batch_settled_in_parts(
    sealed: tuple[Development, ModelVenue], tmp_path: Path
) -> None:
    """Operators prepare, sign and send the parts. Settlers then send the batch itself."""
    development, venue = sealed
    file = tmp_path / "parts.json"
    operators = Operators(development, tmp_path)

    def send(*options: str, code: int = 0) -> Any:
        return operators.type("send", str(file), *options, code=code, group="split")

    whole = rest = prepare(development, venue, file)
    assert "only 1 current keys" in send(*signed(str(file), "split", tmp_path)[:2], code=1)
    for part in (Payload(cash=((2, -1), (3, 1))), read(whole.messages[0].payload)):
        settle_part(development, venue.ledger.last_batch, part, is_last=False)
        assert isinstance(alarm_of(development, venue), BatchInPartsAlarm)
        rest = prepare(development, venue, file)
    signatures = signed(str(file), "split", tmp_path)
    assert send(*signatures) == {"sent": len(rest.payloads)}
    assert send(*signatures) == {"sent": 0}
    assert alarm_of(development, venue) is None
    with pytest.raises(MessageFileError, match="all parts of batch 1 have settled"):
        prepare(development, venue, file)
    assert development.vault.functions.progress().call()[0] == 0
    asyncio.run(finish(development, venue))
    assert development.vault.functions.withdrawalCount().call() == 1


@pytest.mark.parametrize("is_finished", [False, True])
def test_theft_through_partial_batches_raises_an_alarm_and_is_undone(
    sealed: tuple[Development, ModelVenue], tmp_path: Path, *, is_finished: bool
) -> None:
    """The theft is detected even if the real batch settles afterwards and all digests match."""
    development, venue = sealed
    alice, bob = account_of(development, ALICE), account_of(development, BOB)
    theft = Payload(cash=((alice, -60 * USDC), (bob, 60 * USDC)), withdrawals=((bob, 60 * USDC),))
    settle_part(development, venue.ledger.last_batch, theft, is_last=is_finished)
    if is_finished:
        batch = venue.batches[1]
        root = venue.ledger.liabilities().root
        header = replace(header_of(batch.record, bytes(32)), liabilities_root=root)
        signatures = development.sign(header, batch.payload)
        settled = development.vault.functions.settle(astuple(header), batch.payload, signatures)
        development.do(0, settled)
        assert development.vault.functions.lastBatch().call() == venue.ledger.last_batch

    alarm = alarm_of(development, venue)
    assert alarm is not None
    assert (alarm.name, alarm.withholds) == ("foreign_batch", True)
    assert "a withdrawal that the batch does not have" in str(alarm)
    assert venue.progress[0] == (0, 0, 0)
    guardian, anybody = (Owner(development, who, tmp_path) for who in (GUARDIAN, BOB))
    guardian("guardian pause")
    guardian("guardian return", "--after", "0")
    assert anybody("undo return") == {"returned": 1}
    assert take_back(development, tmp_path, after=0) == 0
    assert [cash(development, one) for one in (ALICE, BOB)] == [100 * USDC, 100 * USDC]


@pytest.mark.parametrize("reason", ["do not add up", "name another batch", "follow another batch"])
def test_parts_that_do_not_match_the_sealed_batch_raise_an_alarm(
    sealed: tuple[Development, ModelVenue], reason: str
) -> None:
    """A last part also replaces the digest of a foreign batch before it."""
    development, venue = sealed
    if reason == "follow another batch":
        settle(development, Payload())
        venue.seal_batch()
    batch = bytes(32) if reason == "name another batch" else venue.ledger.last_batch
    payload = read(venue.batches[venue.ledger.sequence].payload)
    part = replace(payload, withdrawals=()) if reason == "do not add up" else payload
    settle_part(development, batch, part, is_last=True)

    alarm = alarm_of(development, venue)
    assert isinstance(alarm, ForeignPartsAlarm)
    assert reason in str(alarm)


def test_early_payouts_are_not_paid_again_by_the_batch(chain_url: str) -> None:
    """Paying out early makes the batch cheaper. This also works with vault version 1."""
    development = Development(chain_url, version=1)
    for owner in (ALICE, BOB):
        development.deposit(owner, 100 * USDC)
    alice, bob = account_of(development, ALICE), account_of(development, BOB)
    moved = PoolMoved(7, 0, (MarketMoved(7, ((alice, 1_000), (bob, -1_000))),))
    begun = (PoolBegun(0, (7,)), PoolBegun(0, (9,)))
    cash = ((alice, -5 * USDC), (bob, -5 * USDC))
    settle(development, Payload(begun=begun, moved=(moved,), cash=cash, prices=((7, 10_000),)))
    payouts = (Payout(7, (alice, bob)), Payout(9, (alice,)))
    with opened(chain_url, development.deployed.address, development_keys()[ALICE]) as own:
        assert [splitting.pay_out(own, payouts) for _ in range(2)] == [2, 0]

    settle(development, Payload(payouts=payouts[:1]))
    assert development.vault.functions.cashOf(alice).call() == 105 * USDC

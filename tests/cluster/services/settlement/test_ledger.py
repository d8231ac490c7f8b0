"""The Python ledger and the committed contract agree on valid and invalid batches."""

import random
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest

from quorumbook.cluster.runtime.chain.payload import (
    MarketMoved,
    Payload,
    Payout,
    PoolBegun,
    PoolMoved,
    read,
    write,
)
from quorumbook.cluster.runtime.chain.typed_data import batch_digest
from quorumbook.cluster.runtime.chain.vault_chain import Header, RefusedError
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.signers.signatures import (
    SIGNATURE_SIZE,
    address,
    check_quorum,
    sign,
)
from tests.support.settlement.contract_and_ledger import KEYS, THRESHOLD, VaultTwin

pytestmark = pytest.mark.integration

DATE = 2 * 10**9
DEPOSIT = 10**9
USERS = 5
SINGLE = 7
EVENT = (10, 11, 12)


@pytest.fixture
def twin() -> Iterator[VaultTwin]:
    """Return both vaults with five users who have cash, a market and an event of three."""
    twin = VaultTwin()
    for owner in range(1, USERS + 1):
        twin.deposit(owner, DEPOSIT)
    begun = (PoolBegun(DATE, (SINGLE,)), PoolBegun(DATE, EVENT))
    assert twin.settle(Payload(begun=begun)) == ""
    yield twin
    twin.compare()


def trade(market: int = SINGLE, lots: int = 100, price: int = 6000, **other: Any) -> Payload:
    """Return a batch in which account 2 buys YES from account 3."""
    pool = SINGLE if market == SINGLE else EVENT[0]
    moved = PoolMoved(pool, 0, (MarketMoved(market, ((2, lots), (3, -lots))),))
    cash = ((2, -lots * price), (3, -lots * (10_000 - price)))
    return msgspec.structs.replace(Payload(moved=(moved,), cash=cash), **other)


def moved(pool: int, sets: int, *markets: tuple[int, tuple[tuple[int, int], ...]]) -> Any:
    """Return a section with one pool."""
    return (PoolMoved(pool, sets, tuple(MarketMoved(*market) for market in markets)),)


PAIR = ((2, 5), (3, -5))
BAD: list[tuple[str, Payload]] = [
    ("BadMarket", Payload(begun=(PoolBegun(DATE, ()),))),
    ("BadMarket", Payload(begun=(PoolBegun(DATE, (SINGLE,)),))),
    ("BadMarket", Payload(begun=(PoolBegun(DATE, (21, 20)),))),
    ("BadMarket", Payload(begun=(PoolBegun(DATE, (21,)), PoolBegun(DATE, (20,))))),
    ("BadSets", Payload(moved=moved(SINGLE, 0))),
    ("BadSets", Payload(moved=moved(SINGLE, 5, (SINGLE, ((2, 5),))))),
    ("BadSets", Payload(moved=moved(10, 5, (10, ((2, 5),))))),
    ("BadMarket", Payload(moved=moved(10, 0, (SINGLE, PAIR)))),
    ("BadMarket", Payload(moved=moved(10, 0, (11, PAIR), (10, PAIR)))),
    ("BadMarket", Payload(moved=moved(SINGLE, 0, (SINGLE, ())))),
    ("BadMarket", Payload(moved=moved(99, 0, (99, PAIR)))),
    ("PositionsUnbalanced", Payload(moved=moved(SINGLE, 0, (SINGLE, ((2, 5), (3, -4)))))),
    ("NotCanonical", Payload(moved=moved(SINGLE, 0, (SINGLE, ((3, -5), (2, 5)))))),
    ("NotCanonical", Payload(moved=moved(SINGLE, 0, (SINGLE, ((2, 0), (3, 0)))))),
    ("UnknownAccount", Payload(moved=moved(SINGLE, 0, (SINGLE, ((2, 5), (77, -5)))))),
    ("LaneOverflow", Payload(cash=((2, 2**63 - 1),))),
    ("HeldTooMuch", Payload(moved=moved(SINGLE, 0, (SINGLE, ((2, 2**62), (3, -(2**62))))))),
    ("BadMarket", Payload(prices=((99, 1),))),
    ("BadMarket", Payload(prices=((SINGLE, 1), (SINGLE, 1)))),
    ("BadPrice", Payload(prices=((SINGLE, 10_001),))),
    ("BadPrice", Payload(prices=((10, 5000), (11, 4000), (12, 999)))),
    ("BadPrice", Payload(prices=((10, 5000), (11, 5001)))),
    ("MarketNotSettled", Payload(payouts=(Payout(SINGLE, (2,)),))),
    ("BadMarket", Payload(payouts=(Payout(SINGLE, ()),))),
    ("NotConserved", Payload(cash=((2, 1),))),
    ("NotConserved", trade(cash=((2, -600_000), (3, -399_999)))),
    ("NotCanonical", Payload(cash=((3, 1), (2, -1)))),
    ("CashBelowZero", Payload(cash=((2, -DEPOSIT - 1), (3, DEPOSIT + 1)))),
    ("UnknownAccount", Payload(cash=((2, -1), (77, 1)))),
    ("CashBelowZero", Payload(withdrawals=((2, DEPOSIT + 1),))),
    ("LaneOverflow", Payload(withdrawals=((2, 2**64 - 1),))),
    ("NotCanonical", Payload(withdrawals=((2, 1), (2, 1)))),
    ("UnknownAccount", Payload(withdrawals=((77, 0),))),
]


def test_ledger_and_contract_refuse_invalid_batches_with_the_same_error(twin: VaultTwin) -> None:
    for name, payload in BAD:
        assert twin.settle(payload) == name
    assert twin.settle(write(trade()) + b"\0") == "Trailing"
    assert twin.settle(write(trade())[:-1]) == "Trailing"
    assert twin.settle(trade()) == ""


def test_ledger_and_contract_refuse_a_header_that_does_not_follow_the_last(twin: VaultTwin) -> None:
    ledger = twin.ledger
    assert twin.settle(trade(), sequence=ledger.sequence) == "BadSequence"
    assert twin.settle(trade(), sequence=ledger.sequence + 2) == "BadSequence"
    assert twin.settle(trade(), previous=bytes(32)) == "BadPrevious"
    assert twin.settle(trade(), log_index=ledger.log_index - 1) == "BadLogIndex"
    assert twin.settle(trade(), inbox_hash=bytes(32)) == "BadInbox"
    assert twin.settle(trade(), inbox_cursor=ledger.inbox_cursor - 1) == "BadInbox"
    assert twin.settle(trade(), inbox_cursor=ledger.inbox_count + 1) == "BadInbox"
    assert twin.settle(trade()) == ""


def test_ledger_and_contract_agree_over_the_lifecycle_of_an_event(twin: VaultTwin) -> None:
    sets = moved(10, 50, *((market, ((2, 50),)) for market in EVENT))
    assert twin.settle(Payload(moved=sets, cash=((2, -500_000),))) == ""
    assert twin.settle(trade(market=11)) == ""
    assert twin.settle(Payload(prices=((10, 0),))) == ""
    assert twin.settle(trade(market=10)) == "MarketSettled"
    assert twin.settle(Payload(prices=((10, 0),))) == "MarketSettled"
    assert twin.settle(Payload(moved=sets)) == "BadSets"
    final = Payload(prices=((11, 10_000), (12, 0)), payouts=(Payout(11, (2, 3)), Payout(12, (2,))))
    assert twin.settle(final) == ""
    assert twin.settle(final) == "MarketSettled"
    assert twin.settle(Payload(payouts=(Payout(11, (2, 3)),))) == ""  # paid already: pays nothing
    assert twin.settle(Payload(withdrawals=((2, 1000), (4, DEPOSIT), (5, 0)))) == ""
    twin.do(1, "requestExit")
    twin.do(2, "bindKey", b"k" * 32)
    assert twin.settle(Payload()) == ""
    assert twin.ledger.pools.pools[10].locked == 0


def random_batch(ledger: Ledger, chance: random.Random) -> Payload:
    """Return a batch that trades, converts or withdraws, as far as it may."""
    first, second = sorted(chance.sample(range(2, USERS + 2), 2))
    lots, price = chance.randint(1, 10**5), chance.randint(1, 9999)
    if chance.random() < 0.2:
        return Payload(withdrawals=((first, chance.randint(0, ledger.balances.get(0, first))),))
    market = chance.choice((SINGLE, *EVENT))
    pool = SINGLE if market == SINGLE else EVENT[0]
    before = [ledger.balances.get(market, account) for account in (first, second)]
    after = [before[0] + lots, before[1] - lots]
    freed = sum(min(new, 0) - min(old, 0) for old, new in zip(before, after, strict=True))
    paid = lots * price
    change = moved(pool, 0, (market, ((first, lots), (second, -lots))))
    cash = ((first, -paid), (second, paid + freed * 10_000))
    return Payload(moved=change, cash=tuple(row for row in cash if row[1]))


def test_ledger_and_contract_agree_on_random_and_corrupted_batches(twin: VaultTwin) -> None:
    chance = random.Random(21)
    settled = refused = 0
    for _ in range(60):
        payload = write(random_batch(twin.ledger, chance))
        if chance.random() < 0.5:
            place = chance.randrange(len(payload))
            payload = payload[:place] + chance.randbytes(1) + payload[place + 1 :]
        if twin.settle(payload):
            refused += 1
        else:
            settled += 1
    assert settled > 10
    assert refused > 10


def test_ledger_and_contract_accept_the_same_signature_sets(twin: VaultTwin) -> None:
    """Valid means: exactly the threshold, in ascending order, by signers, with low `s`."""
    header, payload, call = twin.header(), write(trade()), twin.vault.functions
    digest = batch_digest(twin.ledger.domain, header, payload)
    assert digest == call.batchDigest(msgspec.structs.astuple(header), payload).call()
    signed = [sign(key, digest) for key in KEYS]
    order = 0xFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFEBAAEDCE6AF48A03BBFD25E8CD0364141
    high = order - int.from_bytes(signed[0][32:64], "big")
    twisted = signed[0][:32] + high.to_bytes(32, "big") + bytes([55 - signed[0][64]])
    signers = tuple(address(key) for key in KEYS)
    for signatures in (
        signed[0],
        signed[0] + signed[0],
        signed[1] + signed[0],
        signed[0] + signed[1] + signed[2],
        twisted + signed[1],
        signed[0] + bytes(SIGNATURE_SIZE),
        signed[0] + sign(KEYS[1], b"x" * 32),
    ):
        with pytest.raises(Exception, match="BadQuorum"):
            check_quorum(digest, signatures, THRESHOLD, signers)
        assert twin.send(header, payload, signatures)
    check_quorum(digest, signed[0] + signed[2], THRESHOLD, signers)
    assert twin.send(header, payload, signed[0] + signed[2]) == ""
    twin.ledger.settle(header, payload)


def test_payload_round_trips_to_the_same_bytes() -> None:
    content = write(trade(prices=((3, 4),), payouts=(Payout(3, (1, 2)),), withdrawals=((1, 2),)))
    assert write(read(content)) == content


def test_only_a_version_2_ledger_accepts_later_pool_dates() -> None:
    """As the contracts do: an earlier date changes nothing, and version 1 refuses the section."""
    owner, begun = bytes(19) + b"o", Payload(begun=(PoolBegun(DATE, EVENT),))
    for version, dates, found in (
        (2, ((10, DATE + 5),), DATE + 5),
        (2, ((10, DATE - 5),), DATE),
        (2, ((11, DATE + 5),), "BadMarket"),
        (1, ((10, DATE + 5),), "Trailing"),
    ):
        ledger = Ledger(1, bytes(20), owner, version)
        header = Header(1, 1, 0, *[bytes(32)] * 4)
        later = write(Payload(dates=dates))
        assert read(later) == Payload(dates=dates)
        previous = ledger.settle(header, write(begun))
        following = msgspec.structs.replace(header, sequence=2, previous=previous)
        if isinstance(found, str):
            with pytest.raises(RefusedError, match=found):
                ledger.settle(following, later)
            continue
        ledger.settle(following, later)
        assert ledger.pools.pools[10].resolve_by == found

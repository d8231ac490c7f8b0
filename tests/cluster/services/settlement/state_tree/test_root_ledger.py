"""Every settler signs the same bytes, wherever it got the earlier batches from."""

from collections.abc import Callable
from typing import Any

import pytest
from msgspec.structs import replace

from quorumbook.cluster.runtime.chain.payload import Payload, read
from quorumbook.cluster.runtime.chain.typed_data import entry_hash
from quorumbook.cluster.runtime.chain.vault_chain import (
    DEPOSITED,
    Entry,
    Header,
    RefusedError,
    VaultSettings,
)
from quorumbook.cluster.services.settlement.state_tree import root_payload
from quorumbook.cluster.services.settlement.state_tree.difference import DataError, Difference
from quorumbook.cluster.services.settlement.state_tree.encoding import decode
from quorumbook.cluster.services.settlement.state_tree.root_ledger import (
    RootLedger,
    SealedBatch,
    is_whole_state_due,
)
from quorumbook.cluster.services.settlement.state_tree.root_payload import (
    Payment,
    RootPayload,
    Undo,
)
from quorumbook.cluster.services.settlement.state_tree.solvency import Solvency, check_solvency
from quorumbook.cluster.services.settlement.state_tree.state import State
from quorumbook.node.domain.limits import Limit
from tests.cluster.services.settlement.state_tree.test_against_ledger import Exchange
from tests.support.commands import basic as c
from tests.support.commands.lifecycle import EventResolve

TERMS = VaultSettings(1, bytes(20), (1).to_bytes(20, "big"), 1, (), 1, version=3)


def enter(books: RootLedger, account: int, value: bytes, kind: int = DEPOSITED) -> None:
    fields = (books.ledger.inbox_count + 1, kind, account, account.to_bytes(20, "big"), value)
    books.apply_entry(Entry(*fields, entry_hash(books.ledger.inbox_hash, *fields)))


def seal(books: RootLedger, *pieces: Payload) -> SealedBatch:
    ledger = books.ledger
    cursor = (ledger.inbox_count, ledger.inbox_hash)
    header = Header(ledger.sequence + 1, 0, *cursor, ledger.last_batch, bytes(32), bytes(32))
    return books.seal(header, pieces)


def funded() -> RootLedger:
    books = RootLedger(TERMS)
    for account in (2, 3):
        enter(books, account, (100).to_bytes(32, "big"))
    return books


class Settled(Exchange):
    """One settler seals every batch. Another takes two of three from it, and starts anew."""

    def __init__(self, seed: int) -> None:
        self.first, self.second = RootLedger(TERMS), RootLedger(TERMS)
        self.whole_states = self.withdrawn = 0
        self.solvency = Solvency()
        super().__init__(seed)
        self.execute(c.Configure(Limit.BATCH_GAS, 20_000))

    def bind(self, fee_owner: bytes = b"", version: int = 3, revision: int = 3) -> int:
        return super().bind(fee_owner, max(version, 3), revision)

    def settle(self, sequence: int) -> None:
        super(Exchange, self).settle(sequence)
        state: Any = self.venue.state
        record = state.vault.batches[sequence]
        assert self.vault is not None
        for entry in self.vault.inbox[self.first.ledger.inbox_count : record.inbox_cursor]:
            for books in (self.first, self.second):
                enter(books, entry.account, entry.value, entry.kind)
        pieces = [read(one) for one in (*self.pieces(sequence), record.payload.payload)]
        batch = seal(self.first, *pieces)
        self.withdrawn += sum(amount for _, amount in pieces[-1].withdrawals)
        after = (self.first.tree.state, self.first.credited, self.withdrawn)
        assert self.solvency.check(*after, decode(batch.chunks)) == check_solvency(*after)
        if root_payload.read(batch.payload).is_whole:
            self.whole_states += 1
            self.second = RootLedger(TERMS, self.first.inbox())
            self.second.take(batch)
        elif sequence % 5 == 0:
            self.second = RootLedger(TERMS, self.first.inbox())
            self.second.resume(batch, self.first.tree.state.dump())
            assert +self.second.tree.state.holders == +self.first.tree.state.holders
        elif sequence % 3:
            self.second.take(batch)
        else:
            assert seal(self.second, *pieces) == batch
        assert self.second.ledger.contents().lanes == self.first.ledger.contents().lanes
        assert self.second.ledger.totals.cash == self.first.ledger.totals.cash
        assert self.second.ledger.pools.markets == self.first.ledger.pools.markets


@pytest.mark.parametrize("seed", range(3))
def test_ledger_that_takes_batches_seals_the_same_as_one_that_sealed_all(seed: int) -> None:
    exchange = Settled(seed)
    for step in range(20):
        exchange.act(4)
        if step == 8:
            exchange.resolve(4, 3_333)
            exchange.resolve(2, 0)
        exchange.flush()
    exchange.apply_commands([c.MarketClose(1), c.MarketClose(3)])
    exchange.execute(EventResolve(1, 3))
    exchange.flush()
    assert exchange.whole_states > 0
    assert not {1, 2, 3, 4} & exchange.second.ledger.pools.markets.keys()


def test_dump_of_another_state_is_refused() -> None:
    books, other = funded(), funded()
    batch = seal(books, Payload(cash=((2, 1), (3, -1))))
    seal(other, Payload())
    dumps = {"another root": other.tree.state.dump(), "cannot be read": b"nonsense"}
    seal(books, Payload())
    for problem, dumped in (dumps | {"another batch": books.tree.state.dump()}).items():
        with pytest.raises(DataError, match=problem):
            RootLedger(TERMS, books.inbox()).resume(batch, dumped)


def test_only_a_withdrawal_that_leaves_no_cash_ends_an_exit() -> None:
    batch = seal(funded(), Payload(withdrawals=((1, 0), (2, 99), (3, 100))))
    payments = root_payload.read(batch.payload).payments
    assert [one.ends_exit for one in payments] == [True, False, True]


def test_piece_that_creates_money_is_refused_although_the_next_one_destroys_it() -> None:
    with pytest.raises(RefusedError, match="NotConserved"):
        seal(funded(), Payload(cash=((2, 1),)), Payload(cash=((2, -1),)))


def test_withdrawal_before_the_last_piece_is_refused() -> None:
    with pytest.raises(DataError, match="before the last one"):
        seal(funded(), Payload(withdrawals=((2, 1),)), Payload())


def signed_with(batch: SealedBatch, **fields: Any) -> SealedBatch:
    header = replace(batch.header, **fields)
    return replace(batch, header=header, digest=funded().ledger.digest(header, batch.payload))


@pytest.mark.parametrize(
    ("damage", "reason"),
    [
        (lambda batch: replace(batch, digest=bytes(32)), "another digest"),
        (lambda batch: replace(batch, chunks=(b"other",)), "other chunks"),
        (lambda batch: signed_with(batch, liabilities_root=bytes(32)), "another root"),
    ],
)
def test_batch_that_does_not_match_its_data_is_not_taken(
    damage: Callable[[SealedBatch], SealedBatch], reason: str
) -> None:
    with pytest.raises(DataError, match=reason):
        funded().take(damage(seal(funded())))


@pytest.mark.parametrize("size", [100, 40_000, 1_200_000])
def test_whole_states_add_at_most_a_tenth_at_a_steady_rate(size: int) -> None:
    state = State()
    state.apply(Difference(sequence=1, new_accounts=(0,) * 100_000))
    due = []
    for state.sequence in range(1, 5_000):
        due += [state.sequence] if is_whole_state_due(state, size) else []
    assert due == list(range(due[0], 5_000, due[0]))
    assert 10 < due[0] * (size + 3_000) / 403_000 <= 20


@pytest.mark.parametrize("undo", [None, Undo(1, 2, 3, b"r" * 32)])
def test_payload_is_read_as_written_and_only_to_its_last_byte(undo: Undo | None) -> None:
    payments = (Payment(2, 7, ends_exit=True),)
    payload = RootPayload(undo is not None, 3, (b"h" * 32,), payments, undo)
    content = root_payload.write(payload)
    assert root_payload.read(content) == payload
    for wrong in (content[:-1], content + b"\0", b"\2" + content[1:], b""):
        with pytest.raises(DataError):
            root_payload.read(wrong)

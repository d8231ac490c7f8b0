"""After an elimination, settlers accept the engine's conversions and merges, and no false one."""

from collections import Counter
from random import Random
from typing import Any

import pytest
from msgspec.structs import replace

from quorumbook.cluster.runtime.chain.payload import Payload, PoolMoved, read
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.state_tree.root_ledger import RootLedger
from quorumbook.cluster.services.settlement.state_tree.solvency import check_solvency
from quorumbook.node.domain.codes import Code
from tests.cluster.services.settlement.state_tree.test_root_ledger import TERMS, enter, seal
from tests.support.commands import lifecycle as life
from tests.support.commands import staff as s
from tests.support.engine.staffed_venue import StaffedVenue
from tests.support.engine.venue_driver import USDC

CUP, TEAMS = 2, (2, 3, 4, 5, 6)
YES_HOLDER, NO_HOLDER = 2, 3


class Cup(StaffedVenue):
    """One settler seals every batch. The other is started anew from it before each batch."""

    def __init__(self) -> None:
        self.books, self.restarted = RootLedger(TERMS), RootLedger(TERMS)
        self.last_pieces: list[Payload] = []
        self.before = self.books.ledger.contents()
        super().__init__()
        assert self.agree(s.StaffLimitsSet(10_000 * USDC, 0)) == Code.OK
        assert self.list_event(len(TEAMS)) == (CUP, list(TEAMS))
        for market in TEAMS:
            self.bet(market, 10)

    def settle(self, sequence: int) -> None:
        super().settle(sequence)
        state: Any = self.venue.state
        record = state.vault.batches[sequence]
        assert self.vault is not None
        for entry in self.vault.inbox[self.books.ledger.inbox_count : record.inbox_cursor]:
            for books in (self.books, self.restarted):
                enter(books, entry.account, entry.value, entry.kind)
        self.before = self.books.ledger.contents()
        self.last_pieces = [*map(read, (*self.pieces(sequence), record.payload.payload))]
        batch = seal(self.books, *self.last_pieces)
        assert seal(self.restarted, *self.last_pieces) == batch
        check_solvency(self.books.tree.state, self.books.credited, 0)
        self.restarted = RootLedger(TERMS, self.books.inbox())
        self.restarted.resume(batch, self.books.tree.state.dump())

    def eliminate(self, market: int) -> None:
        assert self.together(s.MarketsPropose(CUP, (market,))) == Code.OK
        self.pass_window()
        assert self.is_paid(market)

    def convert(self, lots: int, *places: int) -> Code:
        return self.code_of(life.Convert(NO_HOLDER, CUP, lots, places), self.traders[NO_HOLDER])

    def merge(self, lots: int) -> Code:
        return self.code_of(life.MergeOutcomes(YES_HOLDER, CUP, lots), self.traders[YES_HOLDER])


@pytest.mark.parametrize("seed", range(8))
def test_settlers_follow_wherever_the_batches_end(seed: int) -> None:
    random, cup, alive = Random(seed), Cup(), list(TEAMS)
    codes: Counter[Code] = Counter()
    while len(alive) > 2:
        if random.random() < 0.5:
            cup.flush()
        cup.eliminate(alive.pop(random.randrange(len(alive))))
        for _ in range(4):
            if random.random() < 0.3:
                cup.flush()
            places = sorted(map(TEAMS.index, random.sample(alive, random.randrange(1, len(alive)))))
            codes[cup.convert(random.randrange(1, 50), *places)] += 1
            codes[cup.merge(random.randrange(1, 50))] += 1
    assert codes == {Code.OK: 24}

    winner = life.EventPropose(CUP, alive[-1], len(alive), (0,))
    assert cup.together(winner) == Code.OK
    cup.pass_window()
    cup.flush()
    assert cup.books.ledger.totals.locked == 0
    assert cup.books.ledger.totals.cash == cup.books.credited.total()


def test_merge_must_take_a_share_of_every_remaining_team() -> None:
    cup = Cup()
    cup.eliminate(TEAMS[1])
    cup.flush()
    assert cup.merge(100) == Code.OK
    cup.flush()
    (piece,) = cup.last_pieces
    (merge,) = piece.moved
    assert (merge.sets, [moved.market for moved in merge.markets]) == (-100, [2, 4, 5, 6])

    def check(moved: PoolMoved, **changes: Any) -> None:
        ledger = Ledger.of(TERMS)
        for owner in cup.books.ledger.owners:
            ledger.open(owner)
        ledger.restore(cup.before)
        ledger.settle_part(replace(piece, moved=(moved,), **changes))

    check(merge)
    first, *others = merge.markets
    with pytest.raises(RefusedError, match="BadSets"):
        check(replace(merge, markets=tuple(others)))
    with pytest.raises(RefusedError, match="BadSets"):  # The eliminated team cannot stand in.
        check(replace(merge, markets=(replace(first, market=TEAMS[1]), *others)))
    with pytest.raises(RefusedError, match="PositionsUnbalanced"):
        check(replace(merge, markets=(replace(first, lots=((YES_HOLDER, -99),)), *others)))
    with pytest.raises(RefusedError, match="NotConserved"):
        check(merge, cash=tuple((account, amount + 1) for account, amount in piece.cash))

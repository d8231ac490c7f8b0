"""Since rules 3 and with version 3 of the vault, batches consist of pieces."""

from itertools import count
from typing import Any

import pytest

from quorumbook.client.record_types.vault_records import parse_vault
from quorumbook.node.domain import vault_records
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Intent
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.settlement.pieces import PAYMENTS_A_BATCH, PIECE_BYTES, WIDEST_EVENT
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.node.engine.test_vault_rules_2 import bound
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands.rules import RulesSet
from tests.support.commands.vault import BatchSign, VaultBind, VaultSeen
from tests.support.engine.venue_driver import SECOND_NS, USDC, VenueDriver, address_of, genesis

ORDER_IDS = count(1)


def with_markets(
    markets: int = 1, accounts: int = 2, *, rules: int = NEWEST_RULES, **limits: int
) -> Any:
    venue = bound(accounts, rules=rules, version=3, challenge_seconds=0, **limits)
    venue.apply_commands(c.EventCreate(b"event %d" % number) for number in range(4))
    venue.apply_commands(c.MarketCreate(1 + number % 4) for number in range(markets))
    venue.apply_commands(c.MarketOpen(market) for market in range(1, markets + 1))
    return venue


def fill(market: int = 1) -> list[c.Command]:
    return [
        c.Place(1, market, Intent.BUY_YES, 5_000, 1, next(ORDER_IDS)),
        c.Place(2, market, Intent.BUY_NO, 5_000, 1, next(ORDER_IDS)),
    ]


def wait(venue: Any, seconds: int) -> None:
    venue.apply_group(c.group([], venue.venue.stamp_ns + seconds * SECOND_NS))


def report(venue: Any, posted: int, final: int = 0) -> None:
    for session in venue.replicas[:2]:
        venue.execute(VaultSeen(posted, final, final), session)


def vault_of(venue: Any) -> Any:
    return venue.venue.state.vault


def test_full_piece_is_sealed_and_only_the_timer_closes_the_batch() -> None:
    venue = with_markets(batch_gas=1)
    venue.execute(a.WithdrawRequest(2, USDC))
    venue.apply_commands(fill() + fill())
    assert (vault_of(venue).sequence, len(venue.pieces(1))) == (0, 2)
    assert venue.vault.queued == []
    wait(venue, 60)
    assert vault_of(venue).sequence == 1
    assert venue.vault.queued == [(2, USDC)]


def test_piece_is_full_at_45_000_bytes() -> None:
    venue = with_markets(900)
    for first in range(1, 901, 300):
        markets = range(first, first + 300)
        venue.apply_commands(place for market in markets for place in fill(market))
    (piece,) = venue.pieces(1)
    assert PIECE_BYTES - 100 < len(piece) < PIECE_BYTES + 100


def test_vault_record_shows_changes_that_wait_in_pieces() -> None:
    """Otherwise clients would report the stage of the last batch for such a fill."""
    venue = with_markets(batch_gas=1)
    venue.apply_commands(fill())
    record = parse_vault(record_bytes(vault_of(venue)))
    assert (record.lanes, record.gas) == (2, len(venue.pieces(1)[0]))
    wait(venue, 60)
    record = parse_vault(record_bytes(vault_of(venue)))
    assert (record.lanes, record.gas) == (0, 0)


def test_batch_stays_open_until_the_one_before_is_posted() -> None:
    venue = with_markets()
    for _ in range(3):
        venue.apply_commands(fill())
        wait(venue, 100)
    assert vault_of(venue).sequence == 1
    report(venue, 1)
    wait(venue, 1)
    assert vault_of(venue).sequence == 2


def test_posting_does_not_close_the_next_batch_early() -> None:
    venue = with_markets()
    venue.apply_commands(fill())
    wait(venue, 60)
    venue.apply_commands(fill())
    report(venue, 1)
    report(venue, 1, final=1)
    wait(venue, 59)
    assert vault_of(venue).sequence == 1
    wait(venue, 1)
    assert vault_of(venue).sequence == 2


def test_batch_stays_open_while_too_many_are_not_final() -> None:
    venue = with_markets(batches_pending=1)
    venue.apply_commands(fill())
    wait(venue, 60)
    report(venue, 1)
    venue.apply_commands(fill())
    wait(venue, 100)
    assert vault_of(venue).sequence == 1
    report(venue, 1, final=1)
    wait(venue, 1)
    assert vault_of(venue).sequence == 2


def test_pieces_are_deleted_when_their_batch_is_posted() -> None:
    venue = with_markets(batch_gas=1)
    venue.apply_commands(fill())
    wait(venue, 60)
    venue.apply_commands(fill())
    report(venue, 1)
    assert (len(venue.pieces(1)), len(venue.pieces(2))) == (0, 1)
    report(venue, 0)  # A reorganisation does not bring them back.
    assert vault_of(venue).pieces[1].is_deleted
    report(venue, 1)
    wait(venue, 60)
    report(venue, 2, final=2)
    assert (list(vault_of(venue).pieces), vault_of(venue).piece_bytes) == ([2], 0)


def test_settlement_is_behind_by_the_bytes_of_pieces() -> None:
    venue = with_markets(batch_gas=1, batches_pending=1)
    venue.apply_commands([place for _ in range(256) for place in fill()])  # Each piece takes 1 KiB.
    assert not vault_of(venue).is_behind
    venue.apply_commands(fill())
    assert venue.try_execute(fill()[0])[0].code == Code.SETTLEMENT_BEHIND
    assert vault_of(venue.restored()).is_behind
    wait(venue, 60)
    report(venue, 1)
    venue.execute(fill()[0])


def test_prices_payouts_and_dates_go_into_pieces() -> None:
    venue = with_markets(2, batch_gas=1)
    venue.apply_commands(fill(1) + fill(2))
    closes_at = venue.venue.stamp_ns // SECOND_NS + 400 * 86_400
    venue.execute(life.MarketTimes(2, closes_at_ns=closes_at * SECOND_NS))
    venue.execute(c.MarketClose(1))
    venue.execute(c.MarketResolve(1, 10_000))
    wait(venue, 1)
    assert vault_of(venue).sequence == 0
    assert (venue.vault.prices, venue.vault.pools[1].locked) == ({1: 10_000}, 0)
    assert venue.vault.pools[2].resolve_by == closes_at


def test_conversion_is_not_divided_between_pieces() -> None:
    venue = bound(version=3, batch_gas=1)
    venue.execute(c.EventCreate(exclusive=1))
    venue.apply_commands([*(c.MarketCreate(1) for _ in range(3)), *map(c.MarketOpen, (1, 2, 3))])
    venue.apply_commands(fill())
    venue.execute(life.Convert(2, 1, 1, (0,)))
    assert len(venue.pieces(1)) == 2
    assert venue.vault.pools[1].sets == 1


def test_long_queue_of_withdrawals_is_paid_every_ten_seconds() -> None:
    accounts = PAYMENTS_A_BATCH + 70
    venue = bound(1, version=3)
    entries = [venue.vault.deposit(address_of(n), USDC) for n in range(2, accounts + 1)]
    model, venue.vault = venue.vault, None  # Comparing after each entry would take long.
    for entry in entries:
        venue.report_entry(entry)
    venue.vault = model
    venue.apply_commands(a.WithdrawRequest(number, USDC) for number in range(1, accounts + 1))
    wait(venue, 60)
    assert len(model.queued) == PAYMENTS_A_BATCH
    wait(venue, 11)
    report(venue, 1)
    wait(venue, 1)
    assert len(model.queued) == accounts


def test_restored_venue_continues_with_the_same_pieces() -> None:
    venue = with_markets(3, batch_gas=86 * 160)
    for posted in range(3):
        venue.apply_commands(fill(1) + fill(2) + fill(3))
        twin = venue.restored()
        assert vault_of(twin).gas == vault_of(venue).gas > 0
        group = c.group([], venue.venue.stamp_ns + 60 * SECOND_NS)
        assert twin.apply_group(group) == venue.apply_group(group)
        assert twin.checkpoint() == venue.checkpoint()
        report(venue, posted + 1)


@pytest.mark.parametrize("kind", [vault_records.PIECES, vault_records.PIECE])
def test_snapshot_without_a_page_of_pieces_is_refused(kind: int) -> None:
    venue = with_markets(batch_gas=1)
    venue.apply_commands(fill())
    pages = [
        page for page in venue.checkpoint().values.items() if page[0][:2] != kind.to_bytes(2, "big")
    ]
    with pytest.raises(SnapshotError):
        restore(venue.genesis, pages)


def test_version_is_learned_from_signatures_if_the_binding_lacks_it() -> None:
    venue = bound(version=2, batch_gas=1)
    venue.vault.version = 3
    venue.apply_commands([c.EventCreate(), c.MarketCreate(1), c.MarketOpen(1), *fill()])
    assert vault_of(venue).sequence == 1
    venue.report()
    venue.apply_commands(fill())
    assert (vault_of(venue).sequence, len(venue.pieces(2))) == (1, 1)


def test_switch_to_rules_3_begins_pieces_and_ends_the_backlog_of_batches() -> None:
    venue = with_markets(rules=2, batch_gas=1, batches_pending=1)
    venue.apply_commands(fill() + fill())
    for session in venue.replicas[:2]:
        venue.execute(BatchSign(1, vault_version=3), session)
    assert (vault_of(venue).sequence, vault_of(venue).is_behind) == (2, True)
    venue.execute(RulesSet(3))
    assert not vault_of(venue).is_behind
    venue.apply_commands(fill())
    assert (vault_of(venue).sequence, len(venue.pieces(3))) == (2, 1)


def test_only_the_width_of_events_is_limited() -> None:
    venue = with_markets()
    venue.execute(c.Configure(Limit.BATCH_GAS, 20_000_000))
    venue.execute(c.Configure(Limit.MARKETS_PER_EVENT, WIDEST_EVENT))
    reply, _ = venue.try_execute(c.Configure(Limit.MARKETS_PER_EVENT, WIDEST_EVENT + 1))
    assert reply.code == Code.BATCH_TOO_LARGE


@pytest.mark.parametrize(
    ("version", "widest", "code"),
    [
        (-1, 1, Code.VAULT_INVALID),
        (4, 1, Code.VAULT_INVALID),
        (3, WIDEST_EVENT + 1, Code.BATCH_TOO_LARGE),
        (3, WIDEST_EVENT, Code.OK),
    ],
)
def test_binding_checks_version_and_width(version: int, widest: int, code: Code) -> None:
    venue = VenueDriver(genesis(markets_per_event=widest))
    assert venue.try_execute(VaultBind(version=version))[0].code == code

"""Looking ahead changes no result and never raises, whatever an entry contains."""

from random import Random

import pytest

from quorumbook.node._pure import build_form
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.domain.limits import RECENT_IDS_PER_ACCOUNT
from quorumbook.node.engine.records import pages
from quorumbook.node.engine.snapshot import load_ahead
from quorumbook.node.engine.venue import Venue, restore
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_session_open
from tests.support.commands.frames import records_of

KEY = bytes(range(32))
ACCOUNTS = 3
MARKETS = (1, 2, 17)
"""Two of them share a slot of an account's recent positions."""
EXTREMES = (0, 1, -1, 9_999, 10_000, 65_535, 2**31 - 1, -(2**31))


def opened(recent_ids: int) -> Venue:
    """Return a venue with a session, markets and funded accounts."""
    venue = Venue(Genesis(bytes(16), 0, KEY, default_limits(), NEWEST_RULES))
    venue.state.limits[RECENT_IDS_PER_ACCOUNT] = recent_ids
    out = CommandFrames(1)
    out.event_create(False, "event")
    for number in range(1, max(MARKETS) + 1):
        out.market_create(1, 1, 0, 0, f"market {number}")
        out.lifecycle(commands.MARKET_OPEN, number, 0)
    for number in range(1, ACCOUNTS + 1):
        out.account_open(terms.NET, bytes([number]) * 20, bytes([number]) * 32)
        out.deposit(number, 10**12, number)
    records = [encode_session_open(KEY, 100, bytes(32), bytes(64)), *records_of(1, out.take())]
    venue.apply(1, build_entry(records, len(records), 1))
    assert not any(venue.rejections)
    return venue


def random_group(random: Random, sequence: int) -> bytes:
    """Return orders and cancels. Some have extreme fields, and the last any length or type."""
    out = CommandFrames(sequence)
    for _ in range(60):
        account, market = random.randint(1, ACCOUNTS), random.choice(MARKETS)
        if random.random() < 0.6:
            intent = random.choice((terms.BUY_YES, terms.BUY_NO, terms.SELL_YES, terms.SELL_NO))
            price = random.randrange(4_800, 5_100, 20)
            out.place(account, market, random.randint(1, 60), price, intent, terms.GTC, 10)
        else:
            out.cancel(
                account, 0, random.choice((0, 0, random.randint(1, 200))), random.randint(1, 60)
            )
    records = [bytearray(one) for one in records_of(1, out.take())]
    fields = [(random.choice(records), random.randrange(24, 48, 4)) for _ in range(20)]
    for record, at in (*fields, (records[-1], random.choice((8, 12)))):
        record[at : at + 4] = random.choice(EXTREMES).to_bytes(4, "little", signed=True)
    return build_entry([*map(bytes, records), random.randbytes(random.randrange(80))], 60, 2)


@pytest.mark.parametrize("recent_ids", [0, 1, 8])
def test_replies_and_events_are_the_same_without_it(recent_ids: int) -> None:
    random, looking, plain = Random(recent_ids), opened(recent_ids), opened(recent_ids)
    looking.look_ahead.is_on, plain.look_ahead.is_on = True, False
    session = plain.session(1)
    assert session is not None
    for index in range(2, 1_000 if build_form() == "compiled" else 30):
        looking.look_ahead.large_orders = random.choice((0, 10**9))
        group = random_group(random, session.next_sequence)
        looking.apply(index, group)
        plain.apply(index, group)
        assert (looking.replies, looking.digest) == (plain.replies, plain.digest)
    assert plain.state.treasury.fills > 0


def test_snapshot_is_the_same_without_it(monkeypatch: pytest.MonkeyPatch) -> None:
    if build_form() == "compiled":
        pytest.skip("compiled pages always prefetch: `make coverage` runs this")

    def saved_pages() -> list[tuple[bytes, bytes]]:
        venue = opened(8)
        session = venue.session(1)
        assert session is not None
        venue.apply(2, random_group(Random(8), session.next_sequence))
        checkpoint = venue.freeze()
        venue.apply(3, random_group(Random(9), session.next_sequence))  # It changes frozen pages.
        assert checkpoint.step(10_000)
        return checkpoint.changes

    plain = saved_pages()
    monkeypatch.setattr(pages, "can_prefetch", lambda: True)
    assert saved_pages() == plain


def test_frozen_and_loaded_states_go_on_alike(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(load_ahead, "can_prefetch", lambda: True)
    random, venue = Random(3), opened(8)
    venue.look_ahead.is_on, venue.look_ahead.large_orders = True, 0
    session = venue.session(1)
    assert session is not None
    groups = {}
    for index in range(2, 12):
        venue.apply(index, random_group(random, session.next_sequence))
    checkpoint = venue.freeze()
    for index in range(12, 24):
        groups[index] = random_group(random, session.next_sequence)
        venue.apply(index, groups[index])
    assert checkpoint.step(10_000)

    loaded = restore(venue.genesis, sorted(one for one in checkpoint.changes if one[1]))
    assert loaded.state.orders.table.count > 0
    for index in range(12, 24):
        loaded.apply(index, groups[index])
    assert loaded.digest == venue.digest


def test_only_the_compiled_form_looks_ahead() -> None:
    assert opened(1).look_ahead.is_on == (build_form() == "compiled")

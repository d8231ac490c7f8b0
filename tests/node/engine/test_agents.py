"""Agents that are over: what is left of them in sweeps, snapshots and previews."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.rights import Rights
from quorumbook.node.domain.terms import Intent, Scope
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import (
    SECOND_NS,
    Pages,
    VenueDriver,
    address_of,
    genesis,
    key_of,
)

ONE, TWO, THREE = (name.ljust(32, b".") for name in (b"one", b"two", b"three"))


def driver_with_agent() -> tuple[VenueDriver, int]:
    """Return a venue whose account 1 has agent ONE, and place for no other; and its own session."""
    driver = VenueDriver(genesis(agents_per_account=1))
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    driver.execute(c.Deposit(1, 10**9, 1))
    driver.execute(c.EventCreate())
    driver.execute(c.MarketCreate(1))
    driver.execute(c.MarketOpen(1))
    owner = driver.open_session(key_of(1))
    driver.execute(a.AgentSet(1, ONE), owner)
    return driver, owner


def test_a_sweep_of_a_key_that_is_forgotten_meanwhile_has_nothing_to_do() -> None:
    """Its orders were cancelled before the sweep came to them, and its place was taken."""
    driver, _ = driver_with_agent()
    bot = driver.open_session(ONE)
    driver.execute(c.Place(1, 1, Intent.BUY_YES, 4_000, 10, 1), bot)
    commands = [
        a.Stop(1, Scope.KEY, 2),
        c.CancelAll(1),
        a.AgentRevoke(1, ONE),
        a.AgentSet(1, TWO),
    ]
    applied = driver.apply_commands(commands)
    assert [reply.code for reply in applied.replies] == [Code.OK] * 4
    assert driver.venue.key_by_public(ONE) is None
    assert not driver.venue.work_pending
    assert driver.restored().checkpoint() == driver.checkpoint()


def test_a_group_ends_no_more_keys_than_it_has_a_budget_for() -> None:
    """With a key end the agents that it has granted, and many keys may end at one time."""
    driver = VenueDriver(genesis(sweep_items_per_group=16))
    ends = driver.venue.stamp_ns + 3_600 * SECOND_NS
    for owner in (1, 2, 3):
        driver.execute(c.AccountOpen(address_of(owner), key_of(owner)))
        key = bytes([owner]) * 32
        word = a.KeyRegister(address_of(owner), key, 1, expiry_ns=ends)
        driver.apply_records([c.record(0, word.frame(0))])
        session = driver.open_session(key)
        for number in range(16):
            driver.execute(a.AgentSet(owner, bytes([owner, 16 + number]) * 16), session)
    driver.step_ns = 3_600 * SECOND_NS
    ended = []
    for _ in range(4):
        events = driver.apply_records([]).events
        ended.append(sum(event.kind == EventType.KEY_REVOKED for event in events))
        driver.step_ns = 1
    assert ended == [17, 17, 17, 0]


def test_what_is_left_of_an_owner_s_agents_survives_a_snapshot() -> None:
    """Numbers of forgotten keys stay free, and agents still stop with the key that granted them."""
    driver, owner = driver_with_agent()
    driver.execute(a.AgentRevoke(1, ONE))
    driver.execute(a.AgentSet(1, TWO), owner)
    bot = driver.open_session(TWO)
    driver.execute(c.Place(1, 1, Intent.BUY_YES, 4_000, 10, 1), bot)
    driver.execute(a.Stop(1, Scope.KEY, 2))
    twin = driver.restored()
    codes = []
    for command, session in (
        (c.Place(1, 1, Intent.BUY_YES, 4_000, 10, 2), bot),
        (a.AgentSet(1, THREE), None),
        (a.StopLift(1, Scope.KEY, 2), None),
        (c.Place(1, 1, Intent.BUY_YES, 4_000, 10, 3), bot),
        (c.KeyRevoke(key_of(1)), None),
        (a.AgentSet(1, THREE), None),
    ):
        reply, applied = driver.try_execute(command, session)
        assert twin.try_execute(command, session) == (reply, applied)
        codes.append(reply.code)
    assert codes == [Code.KEY_STOPPED, Code.TOO_MANY_AGENTS, Code.OK, Code.OK, Code.OK, codes[1]]
    assert twin.checkpoint() == driver.checkpoint()


def test_an_agent_that_has_expired_is_revoked_when_its_place_is_taken() -> None:
    """Whoever follows the venue's stream knows which keys there are, and which sessions."""
    driver, _ = driver_with_agent()
    driver.execute(a.AgentSet(1, ONE, expiry_ns=driver.venue.stamp_ns + 2 * driver.step_ns))
    bot = driver.open_session(ONE)
    _, applied = driver.try_execute(a.AgentSet(1, TWO))
    kinds = [event.kind for event in applied.events]
    assert kinds == [
        EventType.KEY_REVOKED,
        EventType.SESSION_EVICTED,
        EventType.KEY_GRANTED,
        EventType.AGENT_CHANGED,
    ]
    assert driver.venue.session(bot) is None


def test_a_forgotten_key_has_no_previews() -> None:
    """A connection that only asks outlives the key that it has shown."""
    driver, _ = driver_with_agent()
    frame = c.PlaceWithTerms(1, 1, Intent.BUY_YES, 4_000, 10, 1).frame(0)
    assert driver.venue.preview(frame, 0, 3).code == Code.OK
    driver.execute(a.AgentRevoke(1, ONE))
    driver.execute(a.AgentSet(1, TWO))
    assert driver.venue.preview(frame, 0, 3).code == Code.KEY_REVOKED


def without(pages: Pages, kind: int, number: int, size: int) -> dict[bytes, bytes]:
    """Return a snapshot's pages without one record, counted from 0, of the kind's first page."""
    key = kind.to_bytes(2, "big") + bytes(8)
    value = pages.values[key]
    return {**pages.values, key: value[: number * size] + value[(number + 1) * size :]}


def test_a_snapshot_without_the_key_that_granted_an_agent_is_refused() -> None:
    """Nobody could say when the agent stops."""
    driver, _ = driver_with_agent()
    with pytest.raises(SnapshotError, match="granted an agent"):
        restore(driver.genesis, without_sessions(without(driver.checkpoint(), 8, 1, 64)).items())


def without_sessions(pages: dict[bytes, bytes]) -> dict[bytes, bytes]:
    """Return pages without sessions and their replies."""
    return {key: value for key, value in pages.items() if key[1] not in (9, 10)}


def test_a_snapshot_with_keys_out_of_order_is_refused() -> None:
    """Their numbers rise, and none is above the last that was granted."""
    driver, _ = driver_with_agent()
    pages = driver.checkpoint().values
    key = (8).to_bytes(2, "big") + bytes(8)
    for number in (1, 99):
        wrong = pages[key][:64] + number.to_bytes(4, "little") + pages[key][68:]
        with pytest.raises(SnapshotError, match="out of order"):
            restore(driver.genesis, {**pages, key: wrong}.items())


def test_an_owner_exchanges_agents_no_faster_than_keys_last() -> None:
    """Each takes a number that is never given again: 16 at once, then one a second."""
    driver, owner = driver_with_agent()
    driver.step_ns = 1
    codes = []
    for number in range(1, 67):
        driver.execute(a.AgentRevoke(1, ONE if number == 1 else key_of(100 + number)), owner)
        codes.append(driver.try_execute(a.AgentSet(1, key_of(101 + number)), owner)[0].code)
        if codes[-1] != Code.OK:
            break
    assert codes == [Code.OK] * 16 + [Code.RATE_EXCEEDED]
    driver.execute(a.AgentSet(1, key_of(999)))
    driver.execute(a.AgentRevoke(1, key_of(999)), owner)
    driver.step_ns = 10**9
    driver.execute(a.AgentSet(1, key_of(1_000)), owner)
    assert driver.restored().checkpoint() == driver.checkpoint()


def test_a_wallet_exchanges_keys_no_faster_than_they_last() -> None:
    """16 at once, as with agents."""
    driver = VenueDriver(genesis(wallet_keys_per_owner=1))
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    driver.step_ns = 1
    taken = 0
    for number in range(1, 20):
        key, nonce = key_of(100 + number), 2 * number
        for word in (a.KeyRegister(address_of(1), key, nonce), ending(key, nonce + 1)):
            driver.apply_records([c.record(0, word.frame(0))])
        taken += driver.venue.key_by_public(key) is not None
    assert taken == 1 + 16
    assert driver.restored().checkpoint() == driver.checkpoint()


def ending(key: bytes, nonce: int) -> a.KeyRegister:
    """Return a wallet's word that a key may do nothing any more."""
    return a.KeyRegister(address_of(1), key, nonce, Rights.REVOKED)

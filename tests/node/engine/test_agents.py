"""Revoked and expired agent keys in background jobs, snapshots and previews."""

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
    """Return a venue where account 1 has agent ONE and may have no more, and its session."""
    driver = VenueDriver(genesis(agents_per_account=1))
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    driver.execute(c.Deposit(1, 10**9, 1))
    driver.execute(c.EventCreate())
    driver.execute(c.MarketCreate(1))
    driver.execute(c.MarketOpen(1))
    owner = driver.open_session(key_of(1))
    driver.execute(a.AgentSet(1, ONE), owner)
    return driver, owner


def test_kill_switch_job_ends_if_its_key_was_deleted() -> None:
    # The key's orders are cancelled and a new agent replaces it before the job starts.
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


def test_key_expiry_is_limited_per_log_entry() -> None:
    # Three keys expire at once. Each is revoked together with the 16 agents that it granted.
    driver = VenueDriver(genesis(sweep_items_per_group=16))
    ends = driver.venue.stamp_ns + 3_600 * SECOND_NS
    for owner in (1, 2, 3):
        driver.execute(c.AccountOpen(address_of(owner), key_of(owner)))
        key = bytes([owner]) * 32
        registration = a.KeyRegister(address_of(owner), key, 1, expiry_ns=ends)
        driver.apply_records([c.record(0, registration.frame(0))])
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


def test_agent_state_survives_a_snapshot() -> None:
    """Numbers of deleted keys are not reused, and agents stop with the key that granted them."""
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


def test_expired_agent_is_revoked_when_a_new_agent_replaces_it() -> None:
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


def test_preview_is_rejected_for_a_deleted_key() -> None:
    """A read-only connection can outlive the key that it authenticated with."""
    driver, _ = driver_with_agent()
    frame = c.PlaceWithTerms(1, 1, Intent.BUY_YES, 4_000, 10, 1).frame(0)
    assert driver.venue.preview(frame, 0, 3).code == Code.OK
    driver.execute(a.AgentRevoke(1, ONE))
    driver.execute(a.AgentSet(1, TWO))
    assert driver.venue.preview(frame, 0, 3).code == Code.KEY_REVOKED


def without(pages: Pages, kind: int, number: int, size: int) -> dict[bytes, bytes]:
    """Return a snapshot's pages with record `number` removed from the first page of `kind`."""
    key = kind.to_bytes(2, "big") + bytes(8)
    value = pages.values[key]
    return {**pages.values, key: value[: number * size] + value[(number + 1) * size :]}


def test_snapshot_without_the_key_that_granted_an_agent_is_refused() -> None:
    driver, _ = driver_with_agent()
    with pytest.raises(SnapshotError, match="granted an agent"):
        restore(driver.genesis, without_sessions(without(driver.checkpoint(), 8, 1, 64)).items())


def without_sessions(pages: dict[bytes, bytes]) -> dict[bytes, bytes]:
    """Return pages without sessions and their replies."""
    return {key: value for key, value in pages.items() if key[1] not in (9, 10)}


def test_snapshot_with_key_numbers_out_of_order_is_refused() -> None:
    driver, _ = driver_with_agent()
    pages = driver.checkpoint().values
    key = (8).to_bytes(2, "big") + bytes(8)
    for number in (1, 99):
        wrong = pages[key][:64] + number.to_bytes(4, "little") + pages[key][68:]
        with pytest.raises(SnapshotError, match="out of order"):
            restore(driver.genesis, {**pages, key: wrong}.items())


def test_creating_agents_is_rate_limited_per_owner() -> None:
    """An owner may create 16 agents at once, then one per second: key numbers are not reused."""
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


def test_registering_wallet_keys_is_rate_limited_per_owner() -> None:
    driver = VenueDriver(genesis(wallet_keys_per_owner=1))
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    driver.step_ns = 1
    taken = 0
    for number in range(1, 20):
        key, nonce = key_of(100 + number), 2 * number
        for registration in (a.KeyRegister(address_of(1), key, nonce), revocation(key, nonce + 1)):
            driver.apply_records([c.record(0, registration.frame(0))])
        taken += driver.venue.key_by_public(key) is not None
    assert taken == 1 + 16
    assert driver.restored().checkpoint() == driver.checkpoint()


def revocation(key: bytes, nonce: int) -> a.KeyRegister:
    """Return the registration with which a wallet revokes a key."""
    return a.KeyRegister(address_of(1), key, nonce, Rights.REVOKED)

"""What the table of stolen keys in docs/auditors/security.md says about owners and resolvers."""

from typing import Any

import pytest

from quorumbook.client.record_types.life_records import parse_resolution
from quorumbook.node.domain import rights
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, MarketState, Role
from quorumbook.node.protocol.messages import Subject
from tests.node.engine.test_approvals import BROKER, THIEF, USDC, VICTIM, Approving
from tests.support.commands import accounts as a
from tests.support.commands import approvals as p
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.engine.protected_venue import CASH, KEYS, ProtectedVenue, protected
from tests.support.engine.venue_driver import SECOND_NS, address_of
from tests.support.node.parts import reads_of

BUDGET, PERIODS, SUBACCOUNT = 50 * USDC, 10, 4
WINDOW, YES, NO = 3_600, 10_000, 0
RESOLVERS = (KEYS[Role.RESOLVER], b"second resolver".ljust(32, b"."))


def wait(venue: ProtectedVenue, seconds: int) -> None:
    venue.run_until(venue.venue.stamp_ns + seconds * SECOND_NS)


@pytest.mark.parametrize("has_subaccount", [False, True])
def test_sales_are_limited_by_the_budget_or_else_by_the_subaccount(has_subaccount: bool) -> None:
    venue, lots = Approving(), BUDGET // 5_000
    venue.protect()
    account, deposit = (SUBACCOUNT, PERIODS * BUDGET) if has_subaccount else (VICTIM, 0)
    terms = p.Terms(BROKER, 1, 1, own_account=int(has_subaccount), amount=deposit, spend=BUDGET)
    assert venue.approve(terms) == Code.OK
    venue.execute(c.Place(THIEF, 1, Intent.BUY_NO, 5_000, PERIODS * lots, 1), venue.thief)
    for period in range(1, PERIODS + 1):
        order = c.Place(account, 1, Intent.BUY_YES, 5_000, lots, period)
        venue.execute(p.InSlot(1, order), venue.broker)
        wait(venue, 4_000)
    key: Any = venue.venue.state.keys[-1]
    venue.execute(p.ApprovalTighten(account, key.number, order_value=0, spend=BUDGET), venue.broker)
    venue.execute(c.Place(THIEF, 1, Intent.BUY_YES, 100, PERIODS * lots, 2), venue.thief)

    sale = c.Place(account, 1, Intent.SELL_YES, 100, PERIODS * lots, PERIODS + 1)
    is_sold = venue.code_of(p.InSlot(1, sale), venue.broker) == Code.OK

    assert is_sold == has_subaccount
    gain = sum(venue.cash(THIEF)) - CASH
    assert BUDGET < gain <= deposit if has_subaccount else gain <= BUDGET


def test_trading_key_ends_when_it_is_revoked_and_not_when_another_is_registered() -> None:
    venue = protected()
    vault: Any = venue.venue.state.vault
    stolen, new = b"stolen".ljust(32, b"."), b"new".ljust(32, b".")

    def register(key: bytes, nonce: int, wanted: int) -> None:
        domain: dict[str, Any] = {"chain_id": vault.chain_id, "vault": vault.address}
        command = a.KeyRegister(address_of(VICTIM), key, nonce, wanted, **domain)
        assert venue.apply_records([c.record(0, command.frame(0))]).replies[0].code == Code.OK

    register(stolen, 1, rights.TRADE)
    thief = venue.open_session(stolen)
    register(new, 2, rights.TRADE)
    assert venue.code_of(c.Place(VICTIM, 1, Intent.BUY_YES, 9_900, 100, 1), thief) == Code.OK
    register(stolen, 3, rights.REVOKED)
    assert venue.code_of(c.Place(VICTIM, 1, Intent.BUY_YES, 9_900, 100, 2), thief) != Code.OK


def attested(price: int) -> ProtectedVenue:
    """Return a protected venue in the last second of a result's window."""
    venue = protected(challenge_seconds=WINDOW)
    venue.agree(c.KeyGrant(RESOLVERS[1], Role.RESOLVER))
    venue.agree(c.MarketClose(1))
    assert attest(venue, price, 0) == {Code.OK}
    wait(venue, WINDOW - 1)
    return venue


def attest(venue: ProtectedVenue, price: int, turn: int) -> set[Code]:
    return {
        venue.code_of(life.Attest(1, price, key, turn), venue.open_session(key))
        for key in RESOLVERS
    }


def test_result_that_resolvers_change_has_a_full_window() -> None:
    venue = attested(YES)
    venue.execute(life.Dispute(1), venue.open_session(RESOLVERS[0]))
    wait(venue, 2)
    assert attest(venue, NO, 1) == {Code.OK}
    wait(venue, WINDOW - 1)
    assert venue.state_of(1) == MarketState.CLOSED
    wait(venue, 2)
    assert venue.state_of(1) == MarketState.RESOLVED


def test_resolvers_do_not_overrule_a_stoppers_dispute() -> None:
    venue = attested(NO)
    venue.execute(life.Dispute(1), venue.open_session(KEYS[Role.STOPPER]))
    wait(venue, 2 * WINDOW)
    assert attest(venue, NO, 1) == {Code.RESOLUTION_DISPUTED}
    answer = reads_of(venue.restored().venue).find(Subject.RESOLUTION, 1, 0, 0, 1_000)
    assert answer is not None
    found = parse_resolution(answer.records)
    assert (found.held_by, found.attestations) == (venue.number_of(KEYS[Role.STOPPER]), ())

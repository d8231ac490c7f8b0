"""Which entries a node vouches for without a closer look."""

import pytest

from quorumbook.node.confirmation.lateness import TIME_LIMIT_NS, is_in_time
from quorumbook.node.domain.terms import Intent
from tests.support.commands import basic as c
from tests.support.commands.vault import InboxSeen, VaultSeen
from tests.support.engine.protected_venue import KEYS, ProtectedVenue
from tests.support.engine.venue_driver import Applied, address_of, key_of


class Driver(ProtectedVenue):
    """Keeps the last entry."""

    last_group = b""

    def apply_group(self, group: bytes) -> Applied:
        self.last_group = group
        return super().apply_group(group)

    def is_in_time(self, late_ns: int = TIME_LIMIT_NS + 1) -> bool:
        return is_in_time(self.venue, self.last_group, self.venue.stamp_ns + late_ns)


@pytest.mark.parametrize(
    ("late_ns", "in_time"),
    [(TIME_LIMIT_NS, True), (TIME_LIMIT_NS + 1, False), (-TIME_LIMIT_NS - 1, False)],
)
def test_order_is_in_time_within_five_seconds(late_ns: int, *, in_time: bool) -> None:
    driver = Driver()
    driver.execute(c.Place(2, 1, Intent.BUY_YES, 5_000, 1, 1), driver.open_session(key_of(2)))
    assert driver.is_in_time(late_ns) == in_time


def test_settlers_report_may_be_late_but_not_early() -> None:
    driver = Driver()
    driver.execute(VaultSeen(0, 0, 0), driver.replicas[0])
    assert driver.is_in_time()
    assert not driver.is_in_time(-TIME_LIMIT_NS - 1)


def test_settlers_report_that_changes_an_account_is_examined_if_late() -> None:
    driver = Driver()
    assert driver.vault is not None
    entry = driver.vault.deposit(address_of(2), 5)
    for session in driver.replicas[:2]:
        driver.execute(InboxSeen(*entry), session)
    assert not driver.is_in_time()


def test_login_is_examined_if_late() -> None:
    """It can end another session, and so cancel its orders."""
    driver = Driver()
    driver.open_session(next(iter(KEYS.values())))
    assert not driver.is_in_time()

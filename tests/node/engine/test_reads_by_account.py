"""Queries that find what one account has without visiting other accounts."""

from itertools import count

from quorumbook.client.record_types.key_records import parse_keys
from quorumbook.client.record_types.owner_records import parse_withdrawals
from quorumbook.client.record_types.records import parse_accounts
from quorumbook.client.record_types.vault_records import parse_vault_accounts
from quorumbook.node.domain import records
from quorumbook.node.domain.terms import Role, Scope
from quorumbook.node.gateway.queries.restriction_reads import SUBJECTS_A_STEP
from quorumbook.node.protocol import messages
from quorumbook.node.telemetry.limit_use import limits_in_use
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.engine.protected_venue import ProtectedVenue
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, address_of, genesis, key_of
from tests.support.node.parts import reads_of


def pages(
    driver: VenueDriver, subject: int, number: int, identifier: int = 0, size: int = 65_536
) -> list[bytes]:
    """Return the records of each answer to a query."""
    reads, cursor, found = reads_of(driver.venue), 0, list[bytes]()
    while cursor or not found:
        answer = reads.find(subject, number, identifier, cursor, size)
        assert answer is not None
        found.append(answer.records)
        cursor = answer.cursor
    return found


def with_accounts(accounts: int, **limits: int) -> VenueDriver:
    """Return a venue whose accounts have a key each."""
    driver = VenueDriver(genesis(**limits))
    for number in range(1, accounts + 1):
        driver.execute(c.AccountOpen(address_of(number), key_of(number)))
    return driver


def test_one_answer_has_an_accounts_keys_and_restrictions_among_many_accounts() -> None:
    last = SUBJECTS_A_STEP + 1
    driver = with_accounts(last)
    driver.execute(a.Stop(0, Scope.ACCOUNT, last))

    (keys,) = pages(driver, messages.KEYS, last)
    assert [one.public_key for one in parse_keys(keys)] == [key_of(last)]
    for subject, size in ((messages.STOPS, records.STOP_SIZE), (messages.PAUSES, 0)):
        assert [len(one) for one in pages(driver, subject, last)] == [size]
    assert pages(driver, messages.BOUNDS, 0) == [b""]


def test_keys_are_listed_by_account_page_by_page_also_after_a_restart() -> None:
    driver = with_accounts(2)
    for number, role, account in ((11, Role.TRADER, 1), (12, Role.BROKER, 0), (13, Role.TRADER, 1)):
        driver.execute(c.KeyGrant(key_of(number), role, account))
    side = driver.execute(a.SubaccountOpen(1)).result

    for venue in (driver, driver.restored()):
        numbers = {
            account: [
                [one.number for one in parse_keys(page)]
                for page in pages(venue, messages.KEYS, account, size=2 * records.KEY_SIZE)
            ]
            for account in (0, 1, 2, side)
        }
        assert numbers == {0: [[1, 5]], 1: [[2, 4], [6]], 2: [[3]], side: [[]]}


def test_deleted_key_is_no_longer_listed() -> None:
    venue = ProtectedVenue(accounts=2)
    assert venue.vault is not None
    venue.report_entry(venue.vault.bind_key(address_of(2), key_of(99)))

    (keys,) = pages(venue, messages.KEYS, 2)
    assert [one.public_key for one in parse_keys(keys)] == [key_of(99)]


def test_open_withdrawals_are_listed_by_account_also_after_a_restart() -> None:
    driver = with_accounts(2)
    for account in (1, 2):
        driver.execute(c.Deposit(account, 10**9, account))
    for account in (1, 2, 1, 1, 1):
        driver.execute(a.WithdrawRequest(account, 10**6))
    driver.execute(a.WithdrawConfirm(3))
    driver.execute(a.WithdrawReject(2))

    for venue in (driver, driver.restored()):
        numbers = {
            account: [
                [one.number for one in parse_withdrawals(page)]
                for page in pages(
                    venue, messages.WITHDRAWALS, account, 0, 2 * records.WITHDRAWAL_SIZE
                )
            ]
            for account in (0, 1, 2)
        }
        assert numbers == {0: [[1, 4], [5]], 1: [[1, 4], [5]], 2: [[]]}


def test_vault_account_is_found_by_the_number_of_its_account() -> None:
    venue = ProtectedVenue(accounts=2)
    side = venue.execute(a.SubaccountOpen(2)).result
    venue.deposit(address_of(9), 10**6)

    found = {
        account: [
            one.number for one in parse_vault_accounts(*pages(venue, messages.HOLDERS, account))
        ]
        for account in (0, 2, side, side + 1, 99)
    }
    assert found == {0: [1, 2, 3], 2: [2], side: [], side + 1: [3], 99: []}


def test_accounts_are_found_by_the_end_of_their_address() -> None:
    driver, keys = VenueDriver(), map(key_of, count(1))
    end = b"\xfe" * 8
    for address in (b"b" * 12 + end, b"b" * 13 + end[1:], b"a" * 12 + end):
        driver.execute(c.AccountOpen(address, next(keys)))

    ending = int.from_bytes(end, "little", signed=True)
    found = pages(driver, messages.ACCOUNTS, 0, ending, records.ACCOUNT_SIZE)
    assert [[one.number for one in parse_accounts(page)] for page in found] == [[1], [3]]
    assert pages(driver, messages.ACCOUNTS, 0, 7) == [b""]


def test_use_of_limits_leaves_out_idle_sessions_and_their_accounts() -> None:
    driver = with_accounts(2, keys=5, session_idle_seconds=60)
    for command in (c.Deposit(1, 10**9, 1), c.EventCreate(), c.MarketCreate(1), c.MarketOpen(1)):
        driver.execute(command)
    session = driver.open_session(key_of(1))
    for order in (1, 2, 3):
        driver.execute(c.buy_yes(1, 1, 100, 1, order), session)

    busy = limits_in_use(driver.venue.state)
    driver.apply_group(c.group([], driver.venue.stamp_ns + 60 * SECOND_NS))
    idle = limits_in_use(driver.venue.state)

    assert busy["keys"] == idle["keys"] == (3, 5)
    assert {name: (busy[name][0], idle[name][0]) for name in busy.keys() - {"keys"}} == {
        "accounts": (2, 2),
        "sessions": (2, 0),
        "events": (1, 1),
        "markets": (1, 1),
        "schedules": (1, 1),
        "batches_pending": (0, 0),
        "open_orders_per_account": (3, 0),
        "positions_per_account": (1, 0),
    }

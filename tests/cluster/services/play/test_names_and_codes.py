"""Names of currencies, invitations and their backups, without a cluster."""

import asyncio
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.runtime.catalogue import play_tables
from quorumbook.cluster.runtime.catalogue.play_tables import PlaySettings
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.runtime.venue.play_money import currency_in, mark_address, read_currency
from quorumbook.cluster.services.backups.web_tables import copy_tables, load_tables
from quorumbook.cluster.services.web.settings.web_settings import RateSettings
from quorumbook.cluster.services.web.transport.fairness.shares import UNINVITED_AN_HOUR, Shares
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.play import Play, admit
from tests.support.terminal import Terminal


@pytest.fixture
def database(tmp_path: Path) -> Iterator[Database]:
    with closing(Store(open_database(tmp_path / "web.db"))) as store:
        store.migrate()
        with store.database.transaction() as transaction:
            play_tables.change_settings(transaction, grant=7, invitation_only=False)
        yield store.database


def wallet(number: int) -> bytes:
    return number.to_bytes(20, "big")


def invite(database: Database, places: int = 1, expires_at: int = 0) -> str:
    with database.transaction() as transaction:
        play_tables.change_settings(transaction, invitation_only=True)
        return play_tables.add_invitation(transaction, "", places, expires_at)


def outcome(database: Database, number: int, code: str) -> str:
    try:
        with database.transaction() as transaction:
            admit(transaction, wallet(number), code)
    except Problem as problem:
        return problem.code
    return "admitted"


@pytest.mark.parametrize("name", ["points", "Acme Coins", "Taler", "баллы", "点数", "अंक"])
def test_first_account_keeps_the_name_of_the_currency(name: str) -> None:
    address = mark_address(read_currency(f" {name} "))

    assert (len(address), currency_in(address)) == (20, name)


@pytest.mark.parametrize(
    ("name", "reason"),
    [
        *((one, "real money") for one in ("USDC", "play usd", "U S D", "Dollars", "euros")),
        ("\uff35\uff33\uff24", "real money"),
        *((one, "letters and spaces") for one in ("$", "", "<b>", "M$", "100")),
        ("a very long name", "up to 15 bytes"),
    ],
)
def test_name_that_could_mislead_is_refused(name: str, reason: str) -> None:
    with pytest.raises(ValueError, match=reason):
        read_currency(name)


@pytest.mark.parametrize("address", [bytes(20), b"play:" + bytes(15), b"play:" + b"\xff" * 15])
def test_other_addresses_are_no_mark(address: bytes) -> None:
    assert currency_in(address) == ""


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        (("--chain", "dev"), "--play runs without a chain"),
        (("--signed-commands",), "--play runs without a chain"),
        (("--claimer",), "--play runs without a chain"),
        (("USDC",), "real money"),
        (("--url", "http://play.example"), "with TLS"),
    ],
)
def test_up_starts_nothing_with_options_that_cannot_work(
    options: tuple[str, ...], reason: str, tmp_path: Path
) -> None:
    assert reason in Terminal(tmp_path / "new")("up", "--play", *options, code=2)
    assert not (tmp_path / "new").exists()


@pytest.mark.parametrize(
    "written",
    ["7K3Q0-M1XWA", " 7k3qo mlxwa ", "7K3Q0M1XWA", "https://a.example/?invitation=7K3Q0-M1XWA&b=c"],
)
def test_code_is_read_as_people_write_it(written: str) -> None:
    assert play_tables.read_code(written) == "7K3Q0-M1XWA"


def test_invitation_admits_as_many_wallets_as_it_has_places(database: Database) -> None:
    assert outcome(database, 9, "") == "admitted"
    code = invite(database, places=2)

    assert [outcome(database, number, code) for number in (1, 1, 9, 2, 3, 2)] == [
        *("admitted", "admitted", "admitted", "admitted", "invitation_used", "admitted")
    ]
    assert outcome(database, 3, "") == "invitation_required"
    assert outcome(database, 3, "?") == "invitation_unknown"
    assert outcome(database, 3, invite(database, expires_at=now_ms() - 1)) == "invitation_ended"
    assert outcome(database, 3, invite(database, expires_at=now_ms() + 10**8)) == "admitted"


def test_database_that_has_lost_its_settings_admits_nobody(database: Database) -> None:
    with database.transaction() as transaction:
        transaction.execute("DELETE FROM web_play_settings")

    assert outcome(database, 1, "") == "invitation_required"


@pytest.mark.integration
def test_many_networks_open_few_accounts_without_an_invitation(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorumbook.cluster.services.web.users.play.ALL_UNINVITED_AN_HOUR", 1)
    with closing(Store(database)) as store:
        play = Play(store, Shares(RateSettings(), bytes, float))
        asyncio.run(play.join(wallet(1), "", "2001:db8:1::1"))
        with pytest.raises(Problem, match="too many people"):
            asyncio.run(play.join(wallet(2), "", "2001:db8:2::1"))


@pytest.mark.integration
def test_one_network_opens_few_accounts_without_an_invitation(database: Database) -> None:
    now = [0.0]

    async def work(play: Play) -> None:
        for number in range(UNINVITED_AN_HOUR):
            await play.join(wallet(number), "", f"2001:db8::{number}")
        with pytest.raises(Problem, match="too many people"):
            await play.join(wallet(500), "", "2001:db8::ffff")
        await play.join(wallet(0), "", "2001:db8::1")  # It has joined before.
        await play.join(wallet(501), "", "192.0.2.1")
        now[0] += 3_600
        await play.join(wallet(500), "", "2001:db8::ffff")
        code = invite(database, places=2 * UNINVITED_AN_HOUR)
        for number in range(2 * UNINVITED_AN_HOUR):
            await play.join(wallet(200 + number), code, "192.0.2.1")

    with closing(Store(database)) as store:
        asyncio.run(work(Play(store, Shares(RateSettings(), bytes, lambda: now[0]))))


def test_backup_has_settings_used_places_and_revocations(
    database: Database, tmp_path: Path
) -> None:
    used, revoked = invite(database), invite(database)
    outcome(database, 1, used)
    copy_tables(database, tmp_path / "older")
    with database.transaction() as transaction:
        play_tables.end_invitation(transaction, revoked)
    copy_tables(database, tmp_path / "newer")

    with closing(open_database(tmp_path / "restored.db")) as restored:
        for name in ("older", "newer"):
            load_tables(tmp_path / name, restored)
        assert outcome(restored, 2, used) == "invitation_used"
        assert outcome(restored, 2, revoked) == "invitation_ended"
        with restored.transaction() as transaction:
            assert play_tables.read_settings(transaction) == PlaySettings(7, invitation_only=True)

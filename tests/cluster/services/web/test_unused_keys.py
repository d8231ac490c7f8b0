"""A bot that creates an API key at each start is never locked out, and loses none that it needs."""

import time
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.services.web.settings.web_settings import RateSettings, load_settings
from quorumbook.cluster.services.web.users.login.key_quota import NEW_A_DAY
from quorumbook.cluster.services.web.users.login.unused_keys import UNUSED_MS
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import OtherWeb, at, new_program, status_of


def test_default_quota_allows_a_start_every_minute_for_ever() -> None:
    rates = RateSettings()
    assert rates.api_keys > UNUSED_MS / 60_000
    assert rates.api_keys * NEW_A_DAY > 24 * 60
    assert rates.rows_an_hour > 2 * 60  # A login and a key.


@pytest.mark.integration
def test_only_unused_keys_of_the_same_program_are_replaced(venue: Venue, tmp_path: Path) -> None:
    web = OtherWeb(venue.terminal.data, tmp_path, **{"rates.api_keys": 5})
    address = load_settings(tmp_path / "web.toml").database

    def days_ago(days: int) -> int:
        return time.time_ns() // 10**6 - days * UNUSED_MS

    def execute(statement: str, *values: object) -> None:
        with database.transaction() as transaction:
            assert transaction.execute(statement, values) == 1

    def old_key(created: int, used: int, label: str = "") -> Browser:
        bot = new_program(owner, label=label)
        assert bot.key is not None
        times = days_ago(created), days_ago(used), bot.key[0]
        execute("UPDATE web_key_uses SET since = ?, used_at = ? WHERE id = ?", *times)
        return bot

    with web.running(), closing(open_database(address)) as database:
        owner = at(web.url, venue.trader())
        in_use, with_order, other = old_key(40, 40), old_key(30, 30), old_key(20, 20, "other")
        weekly, left_behind = old_key(15, 6), old_key(2, 2)
        terms = {"side": "buy", "outcome": "yes", "price": "0.01", "shares": "100"}
        order = owner("POST", "/v1/orders", terms | {"market": venue.market}).json["order_id"]
        assert status_of(owner, "/v1/fills") == status_of(in_use) == 200  # The order is recorded.
        placed = days_ago(30) * 10**6, int(order)
        execute("UPDATE history_orders SET opened_ns = ? WHERE order_id = ?", *placed)

        for replaced in (left_behind, weekly):
            assert status_of(new_program(owner)) == 200
            assert status_of(replaced) == 401
        # The two unused keys that must stay do not count.
        assert [status_of(new_program(owner)) for _ in range(2)] == [200, 200]
        refusal = owner("POST", "/v1/api-keys", {"scopes": ["read", "trade"]})
        assert (refusal.status, "revoke one" in refusal.json["message"]) == (429, True)
        assert [*map(status_of, (in_use, with_order, other))] == [200, 200, 200]


@pytest.mark.integration
def test_key_without_a_record_gets_its_last_use_and_is_still_never_replaced(
    venue: Venue, tmp_path: Path
) -> None:
    """Keys of the command line, and all keys after a restore, have no record."""
    web = OtherWeb(venue.terminal.data, tmp_path, **{"rates.api_keys": 1})
    address = load_settings(tmp_path / "web.toml").database
    with web.running(), closing(open_database(address)) as database:
        owner = at(web.url, venue.trader())
        bot = new_program(owner)
        assert bot.key is not None
        with database.transaction() as transaction:
            transaction.execute("DELETE FROM web_key_uses WHERE id = ?", (bot.key[0],))

        wait_until(lambda: bot("GET", "/v1/api-keys").json["data"][0]["last_used_at"])

        with database.transaction() as transaction:
            # After `upgrade --back`, a row under the key's own ID would end its exemption.
            own_rows = transaction.rows("SELECT 1 FROM web_key_uses WHERE id = ?", (bot.key[0],))
            assert list(own_rows) == []
            transaction.execute("UPDATE web_key_uses SET used_at = 1 WHERE since = 0")
        assert [status_of(new_program(owner)), status_of(bot)] == [200, 200]

"""The web API serves finished days' files, and the client fetches a period of them."""

import asyncio
from contextlib import closing
from datetime import UTC, date, datetime, timedelta

import httpx2
import pytest

from quorumbook.client.history import days as tables
from quorumbook.client.history.database import open_database
from quorumbook.client.history.day_files import DayFilesError
from quorumbook.client.web import day_downloads
from quorumbook.client.web.requests import ApiError, connect, signed_headers
from quorumbook.client.web.web_client import WebClient
from quorumbook.cluster.services.history import day_maker, day_store
from quorumbook.cluster.services.web.api.routes import days as routes
from quorumbook.cluster.services.web.transport.fairness.shares import Quota
from quorumbook.cluster.testing.exchange import Exchange
from tests.support.history.days import make_all_days, stored_files

FIRST, SECOND, THIRD = (date(2030, 1, day) for day in (1, 2, 3))
CHUNK = 1_000


class Site:
    """An exchange whose market has traded on each of three days, of which two are finished."""

    def __init__(self, exchange):
        self.exchange, self.services = exchange, exchange.servers.services

    async def prepare(self):
        exchange = self.exchange
        self.market = await exchange.add_market("Rain")
        self.other = await exchange.add_market("Snow")
        self.user, taker = await exchange.add_user(), await exchange.add_user()
        self.client = self.user.client
        await self.client.place(self.market, "buy", "yes", "0.4", 100)
        for shares in (10, 20, 30):
            await taker.client.place(self.market, "buy", "no", "0.6", shares)
            await exchange.skip(86_400 if shares < 30 else 10)
        with closing(open_database(exchange.servers.database)) as database:
            assert make_all_days(database) == 2
            self.files = {str(name): one for name, one in stored_files(database).items()}
        self.name, self.content = next(iter(self.files.items()))

    async def ask(self, name="", method="GET", *, is_signed=False, **headers):
        path = f"/v1/days/{name or self.name}"
        own = {name.replace("_", "-"): value for name, value in headers.items()}
        if is_signed:
            own |= signed_headers(self.client._api.key, method, path, b"")
        async with connect(self.user.url) as http:
            return await http.request(method, path, headers=own)

    def change_database(self, statement):
        database = open_database(self.exchange.servers.database)
        with closing(database), database.transaction() as transaction:
            transaction.execute(statement)


@pytest.fixture
def site(monkeypatch):
    for module in (tables, day_maker, routes):
        monkeypatch.setattr(module, "CHUNK_BYTES", CHUNK)
    monkeypatch.setattr(day_downloads, "PIECE_BYTES", 2_500)
    monkeypatch.setattr(day_store, "FEED_WAIT_SECONDS", 0)
    with Exchange() as exchange:
        prepared = Site(exchange)
        exchange.run(prepared.prepare())
        yield prepared


def saved_in(folder):
    files = (file for file in folder.iterdir() if file.name != day_downloads.ORIGIN_FILE)
    return {file.name: file.read_bytes() for file in files}


def test_one_call_fetches_a_period_into_a_table(site, tmp_path):
    async def check(client):
        assert [one.day for one in await client.days()] == ["2030-01-01", "2030-01-02"]
        assert [one.day for one in await client.days(until=SECOND)] == ["2030-01-01"]
        noon = datetime(2030, 1, 2, 12, tzinfo=UTC)
        assert [one.day for one in await client.days(noon)] == ["2030-01-02"]
        page = await client.request("GET", "/v1/days", query={"limit": 1})
        rest = await client.request("GET", "/v1/days", query={"cursor": page["next_cursor"]})
        assert ([one["day"] for one in rest["data"]], rest["next_cursor"]) == (["2030-01-02"], None)

        table = await client.market_data(SECOND, THIRD, markets=["Rain"])
        assert table.select(["kind", "side", "lots"]).to_pylist() == [
            {"kind": "opening_terms", "side": "", "lots": 0},
            {"kind": "opening_depth", "side": "bid", "lots": 9_000},
            {"kind": "trade", "side": "ask", "lots": 2_000},
            {"kind": "depth", "side": "bid", "lots": 7_000},
        ]
        whole = await client.market_data(FIRST, folder=tmp_path)
        assert set(whole["market"].to_pylist()) == {site.market, site.other}
        assert (await client.market_data(THIRD)).num_rows == 0  # That day is not finished.
        assert await client.market_data(SECOND, date(2030, 2, 1), markets="Rain") == table

    site.exchange.run(check(site.client))
    assert saved_in(tmp_path) == site.files


def test_a_period_whose_finished_days_are_not_all_there_is_refused(site):
    async def check(client):
        with pytest.raises(DayFilesError, match=r"no files of 2029-12-31, .* 2030-01-01 to 2030"):
            await client.market_data(date(2029, 12, 31))
        await site.exchange.skip(86_400)
        for since in (FIRST, THIRD):
            with pytest.raises(DayFilesError, match="no files of 2030-01-03"):
                await client.market_data(since, date(2030, 2, 1))
        assert await client.market_data(FIRST) == await client.market_data(FIRST, THIRD)

    site.exchange.run(check(site.client))


def test_no_file_is_deleted_for_a_broken_index_or_another_exchange(site, tmp_path):
    paths = site.exchange.run(site.client.download_days(tmp_path))
    (tmp_path / day_downloads.ORIGIN_FILE).write_text("https://other.example")
    with pytest.raises(DayFilesError, match=r"has the days of https://other\.example"):
        site.exchange.run(site.client.download_days(tmp_path))
    (tmp_path / day_downloads.ORIGIN_FILE).unlink()
    site.change_database("UPDATE history_days SET parts = 2")
    with pytest.raises(ApiError, match="not the files of one day"):
        site.exchange.run(site.client.download_days(tmp_path))

    assert {path.name: path.read_bytes() for path in paths} == site.files


def test_several_downloads_can_share_a_folder(site, tmp_path):
    async def together(client):
        await asyncio.gather(*(client.download_days(tmp_path) for _ in range(3)))

    site.exchange.run(together(site.client))

    assert saved_in(tmp_path) == site.files


def test_a_download_goes_on_and_replaces_what_is_outdated_or_damaged(site, tmp_path):
    first, second = site.files
    (tmp_path / f".{first}.part").write_bytes(site.content[:1_234])
    (tmp_path / second).write_bytes(b"damaged")
    (tmp_path / f"2030-01-01-{'0' * 16}-1-of-1.parquet").touch()
    (tmp_path / "2030-01-01-notes.parquet").touch()

    paths = site.exchange.run(site.client.download_days(tmp_path))

    assert {path.name: path.read_bytes() for path in paths} == site.files
    assert saved_in(tmp_path).keys() == {*site.files, "2030-01-01-notes.parquet"}
    paths[0].unlink()
    (tmp_path / f".{first}.part").write_bytes(b"wrong")
    with pytest.raises(ApiError, match="has come damaged"):
        site.exchange.run(site.client.download_days(tmp_path))
    assert site.exchange.run(site.client.download_days(tmp_path)) == paths


def test_a_file_comes_whole_or_in_ranges_and_caches_may_keep_it(site):
    async def check(content):
        whole = await site.ask()
        assert len(content) > 3 * CHUNK
        assert (whole.status_code, whole.content) == (200, content)
        assert whole.headers["cache-control"].startswith("public, ")
        for asked, part in (("990-2010", content[990:2011]), ("-8", content[-8:])):
            answer = await site.ask(range=f"bytes={asked}")
            assert (answer.status_code, answer.content) == (206, part)
        answer = await site.ask(range="bytes=1000-")
        size = len(content)
        assert answer.headers["content-range"] == f"bytes 1000-{size - 1}/{size}"
        assert (await site.ask(range="bytes=0-1", if_range='"old"')).content == content
        assert (await site.ask(if_none_match=whole.headers["etag"])).status_code == 304
        assert (await site.ask(method="HEAD")).headers["content-length"] == str(size)

        other_version = site.name[:11] + "0" * 16 + site.name[27:]
        refusals = [await site.ask(name) for name in (other_version, "1", "9999" + site.name[4:])]
        refusals.append(await site.ask(range=f"bytes={size}-"))
        assert [one.status_code for one in refusals] == [404, 404, 404, 416]
        assert {one.headers["cache-control"] for one in refusals} == {"no-store"}

    site.exchange.run(check(site.content))


def test_an_invitation_only_exchange_gives_them_only_to_members(site):
    async def check():
        site.services.owners.play_currency = "Points"  # Without settings, it admits nobody.
        assert (await site.ask()).json()["code"] == "members_only"
        async with WebClient(site.user.url) as stranger:
            with pytest.raises(ApiError, match="only members"):
                await stranger.days()

        answer = await site.ask(is_signed=True)
        assert answer.content == site.content
        assert answer.headers["cache-control"].startswith("private, ")
        assert len(await site.client.days()) == 2

    site.exchange.run(check())


def test_downloads_count_towards_a_quota_and_the_client_waits_for_it(site, tmp_path):
    async def check(services):
        share = services.shares.of_account(site.user.account)
        share.take(Quota.DOWNLOADS, services.settings.rates.megabytes_an_hour)
        share._bucket(Quota.DOWNLOADS).give_back(-100)  # A debt of 90 seconds.

        refusal = await site.ask(is_signed=True)
        assert (refusal.status_code, refusal.headers["cache-control"]) == (429, "no-store")
        assert "4000 an hour (megabytes_an_hour)" in refusal.json()["message"]
        assert (await site.ask()).status_code == 200
        assert len(await site.client.download_days(tmp_path)) == 2

    site.exchange.run(check(site.services))


def test_nothing_is_served_between_a_rewind_and_the_recorders_check(site):
    site.change_database("UPDATE history_source SET rewinds = 1")

    answer = site.exchange.run(site.ask())

    assert (answer.status_code, answer.json()["code"]) == (503, "history_behind")


def test_a_file_that_goes_during_its_download_never_looks_whole(site):
    site.change_database("DELETE FROM history_day_chunks WHERE chunk = 2")

    with pytest.raises(httpx2.RemoteProtocolError, match="without sending complete"):
        site.exchange.run(site.ask())


def test_trades_and_statements_take_a_period(site):
    async def check(client):
        start = datetime(2030, 1, 2, tzinfo=UTC)
        period = {"since": start, "until": start + timedelta(days=1)}
        assert [one.shares for one in await client.trades(site.market)] == [30, 20, 10]
        assert [one.shares for one in await client.trades(site.market, **period)] == [20]
        assert [one.shares for one in await client.trades(site.market, since=start)] == [30, 20]
        assert await client.trades(site.market, until=0) == []
        head, *lines = (await client.statement()).splitlines()
        assert (await client.statement(**period)).splitlines() == [head, lines[-2]]
        with pytest.raises(ApiError, match="ends before it begins"):
            await client.statement(since=2, until=1)

    site.exchange.run(check(site.client))

"""A caching proxy can carry the public, and keeps no private answer."""

import gzip
import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook.cluster.services.web.app import OPERATIONS
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import PATIENCE_MS, chromium, offer
from tests.cluster.services.web.test_page_events import Match
from tests.support.free_ports import free_ports
from tests.support.paths import ROOT
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.caching_proxy import caching_proxy, find_nginx
from tests.support.web.web_process import OtherWeb, at, is_ready, new_program

pytestmark = pytest.mark.integration

__all__ = ["chromium"]


@pytest.fixture
def proxy(venue: Venue, tmp_path: Path) -> Iterator[str]:
    """Return the address of nginx in front of the web process."""
    if find_nginx() is None:
        pytest.skip("apt install nginx")
    with caching_proxy(tmp_path, [venue.url.removeprefix("http://")]) as port:
        yield f"http://127.0.0.1:{port}"


def test_public_answer_is_compressed_and_validated(venue: Venue) -> None:
    browser, path = Browser(venue.url), f"/v1/markets/{venue.open_market('Validated')}?max_age=60"
    plain, compressed = browser("GET", path), browser("GET", path, Accept_Encoding="gzip")
    unchanged = browser("GET", path, If_None_Match=plain.headers["etag"])

    assert gzip.decompress(compressed.content) == plain.content
    assert (unchanged.status, unchanged.content) == (304, b"")
    assert browser("GET", path, If_None_Match='W/"other"').content == plain.content
    assert browser("HEAD", path).headers["etag"] == plain.headers["etag"]
    for wrong in ("61", "-1", "soon"):
        assert browser("GET", f"/v1/fees?max_age={wrong}").json["field"] == "max_age"


@pytest.mark.parametrize(
    "path", ["/", "/licenses.txt", "/docs", "/polymarket/markets", "/forkast/v1/markets"]
)
def test_files_and_public_answers_of_other_apis_are_compressed_and_validated(
    venue: Venue, path: str
) -> None:
    def answers_agree() -> bool:
        compressed = venue.reader("GET", path, Accept_Encoding="gzip")
        assert compressed.status == 200
        plain = venue.reader("GET", path)
        unchanged = venue.reader("GET", path, If_None_Match=compressed.headers["etag"])
        return (gzip.decompress(compressed.content), unchanged.status) == (plain.content, 304)

    wait_until(answers_agree)  # The markets of earlier tests may change between two requests.


def test_proxy_keeps_a_public_answer_only_if_the_request_allows_it(
    venue: Venue, proxy: str
) -> None:
    market, trader, visitor = venue.open_market("Cached"), venue.trader(), Browser(proxy)
    book = f"/v1/markets/{market}/book"
    first = at(proxy, trader)("GET", f"{book}?max_age=60")
    assert visitor("GET", book).json["bids"] == []
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.4", "shares": "10"}
    assert trader("POST", "/v1/orders", order).status == 200

    wait_until(lambda: bool(visitor("GET", book).json["bids"]))
    kept = visitor("GET", f"{book}?max_age=60")

    assert (kept.headers["x-cache"], kept.content) == ("HIT", first.content)
    assert "set-cookie" not in kept.headers
    assert visitor("GET", book).headers["x-cache"] == "MISS"
    path = f"/v1/markets/{market}?max_age=60"
    compressed = visitor("GET", path, Accept_Encoding="gzip").content
    assert json.loads(gzip.decompress(compressed)) == visitor("GET", path).json


@pytest.mark.slow
@pytest.mark.skipif(find_nginx() is None, reason="apt install nginx")
def test_cached_answer_can_be_read_by_each_allowed_site(venue: Venue, tmp_path: Path) -> None:
    sites, path = (
        ["https://a.example", "https://b.example"],
        f"/v1/markets/{venue.market}?max_age=60",
    )
    web = OtherWeb(venue.terminal.data, tmp_path, cors_origins=sites)
    answers = []
    with web.running(), caching_proxy(tmp_path, [web.url.removeprefix("http://")]) as port:
        for site in (None, *sites, None):
            for encoding in ("gzip", "identity"):
                asked = {"Accept-Encoding": encoding, **({"Origin": site} if site else {})}
                with closing(HTTPConnection("127.0.0.1", port)) as connection:
                    connection.request("GET", path, headers=asked)
                    headers = connection.getresponse().headers
                assert headers["Access-Control-Allow-Origin"] == site
                assert headers.get("Content-Encoding", "identity") == encoding
                answers.append(headers["X-Cache"])
    assert answers[-1] == "HIT"


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("caddy"), reason="apt install caddy")
def test_visitors_behind_a_cdn_and_caddy_have_limits_of_their_own(
    venue: Venue, tmp_path: Path
) -> None:
    cdn, (port,) = "127.0.0.2", free_ports(1)
    limits: dict[str, Any] = {"rates.reads": 0.001, "rates.burst_seconds": 1_000}
    web = OtherWeb(venue.terminal.data, tmp_path, proxies=["127.0.0.1/32", f"{cdn}/32"], **limits)
    manual = (ROOT / "docs/operate/site.md").read_text()
    (recipe,) = re.findall(r"```caddyfile\n(reverse_proxy .*?)```", manual, re.DOTALL)
    recipe = recipe.replace("127.0.0.1:7500", web.url).replace("203.0.113.0/24", f"{cdn}/32")
    (tmp_path / "Caddyfile").write_text(
        f"{{\nadmin off\n}}\nhttp://:{port} {{\nbind 127.0.0.1\n{recipe}}}\n"
    )

    def status(source: str, visitor: int) -> int:
        with closing(HTTPConnection("127.0.0.1", port, source_address=(source, 0))) as connection:
            connection.request("GET", "/v1/fees", headers={"X-Forwarded-For": f"192.0.2.{visitor}"})
            return connection.getresponse().status

    words, home = [str(shutil.which("caddy")), "run"], {"HOME": str(tmp_path)}
    with web.running(), subprocess.Popen(words, cwd=tmp_path, env=home) as caddy:
        try:
            wait_until(lambda: is_ready(f"http://127.0.0.1:{port}"))
            assert {status(cdn, one) for one in range(10)} == {200}
            assert {status("127.0.0.3", one) for one in range(10)} == {200, 429}
        finally:
            caddy.kill()


def test_proxy_keeps_no_private_answer_and_no_error(
    venue: Venue, proxy: str, tmp_path: Path
) -> None:
    alice = venue.trader()
    callers = [at(proxy, alice), at(proxy, new_program(alice)), Browser(proxy)]
    reads = [one.path for one in OPERATIONS if one.method == "GET" and not one.cache]
    paths = [re.sub(r"\{.*?\}", "1", one) for one in reads]
    paths += ["/v1/markets/999999", "/polymarket/data/orders", "/forkast/v1/user/profile"]
    assert {"/v1/session", "/v1/balances", "/v1/access"} < set(paths)

    for path in paths:
        for caller in callers:
            headers = caller("GET", f"{path}?max_age=60").headers
            assert (headers["cache-control"], headers["x-cache"]) == ("no-store", "MISS"), path

    assert [one("GET", "/v1/balances?max_age=60").status for one in callers] == [200, 200, 401]
    assert [one for one in (tmp_path / "cache").rglob("*") if one.is_file()] == []


@pytest.mark.slow
def test_proxy_may_keep_all_that_the_page_asks_for_but_who_the_visitor_is(
    venue: Venue, proxy: str, chromium: Chromium
) -> None:
    match = Match(venue, "Shared v Kept")
    offer(venue.trader(), match.home, "yes", "0.6", "10")
    lifetimes: dict[str, str] = {}
    with chromium.new_context(base_url=proxy) as context:
        page = context.new_page()
        page.set_default_timeout(PATIENCE_MS)
        page.on("response", lambda one: lifetimes.update({one.url: one.headers["cache-control"]}))
        with page.expect_response("**/v1/sparklines?*"):
            page.goto("/?search=Shared+Kept")
        expect(page.locator(".card")).to_contain_text("1 more", timeout=PATIENCE_MS)
        with page.expect_response("**/v1/candles?*"):
            page.get_by_role("link", name="Shared v Kept").click()

    shared = [url for url, one in lifetimes.items() if "s-maxage" in one or "immutable" in one]
    assert {urlsplit(one).path for one in lifetimes.keys() - shared} == {
        "/v1/session",
        "/v1/access",
    }
    (chart, *_) = (one.removeprefix(proxy) for one in shared if "/v1/candles" in one)
    assert "to=" not in chart
    wait_until(lambda: Browser(proxy)("GET", chart).headers["x-cache"] == "HIT")


def test_card_has_the_likeliest_markets_and_a_new_market_shows_at_once(venue: Venue) -> None:
    match = Match(venue, "Short v Card")
    venue.await_open(match.away)
    offer(venue.trader(), match.home, "yes", "0.6", "10")

    def card(search: str, max_age: int) -> Any:
        return venue.reader("GET", f"/v1/cards?search={search}&max_age={max_age}").json["data"][0]

    wait_until(lambda: card("Short+Card", 0)["markets"][0]["last_price"] == "0.6")
    short, whole = card("Short+Card", 0), venue.reader("GET", f"/v1/events/{match.event}").json
    assert (short["market_count"], len(short["markets"]), "rules" in short) == (3, 2, False)
    assert short["markets"][0].items() <= whole["markets"][0].items()

    before = card("Weather", 60)["market_count"]
    venue.open_market("Newer than the card")
    assert card("Weather", 60)["market_count"] == before + 1

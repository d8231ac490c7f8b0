"""Cards and overlays on another site. `QUORUMBOOK_SCREENSHOTS` names a folder for pictures."""

import os
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Thread
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from PIL import Image
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import FrameLocator, Page, expect

from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import PATIENCE_MS, Visitor, chromium, offer
from tests.cluster.services.web.test_page_events import Match, operate
from tests.support.free_ports import free_ports
from tests.support.waiting import wait_until
from tests.support.web.balancing_proxy import balancing_proxy
from tests.support.web.browser import Browser
from tests.support.web.restricted import Proxied, restricted_web

pytestmark = pytest.mark.integration

__all__ = ["chromium"]
REFUSED = "This market cannot be shown here."


def iframe(address: str) -> str:
    return (
        f'<iframe src="{address}" title="Card" width="400" height="220" style="border:0"></iframe>'
    )


@contextmanager
def blog(chromium: Chromium, *frames: str, **options: Any) -> Iterator[Page]:
    """Open a site at another origin, with these frames. Any error in them fails the test."""
    expect.set_options(timeout=PATIENCE_MS)
    with TemporaryDirectory() as folder:
        head = '<!doctype html><meta charset="utf-8"><title>Blog</title>'
        Path(folder, "index.html").write_text(head + " ".join(frames))
        handler = partial(SimpleHTTPRequestHandler, directory=folder)
        with (
            ThreadingHTTPServer(("127.0.0.1", 0), handler) as server,
            chromium.new_context(**options) as context,
        ):
            Thread(target=server.serve_forever, args=(0.05,)).start()
            page, errors = context.new_page(), list[object]()
            page.on("pageerror", lambda error: errors.append(error))  # noqa: PLW0108 - Playwright marks its handlers
            try:
                page.goto(f"http://localhost:{server.server_port}/")
                yield page
            finally:
                server.shutdown()
            assert (errors, context.cookies()) == ([], [])


def frame(page: Page, place: int = 0) -> FrameLocator:
    return page.locator("iframe").nth(place).content_frame


def keep_picture(page: Page, name: str) -> None:
    if folder := os.environ.get("QUORUMBOOK_SCREENSHOTS"):
        page.screenshot(path=Path(folder) / f"embed-{name}.png", full_page=True)


def question(venue: Venue, name: str, *answers: str) -> tuple[int, list[int]]:
    """Open an event, and return it with its markets."""

    def create(admin: Any) -> tuple[int, list[int]]:
        event = admin.create_event(name, exclusive=bool(answers)).result
        markets = [admin.create_market(event, answer).result for answer in answers or [name]]
        for market in markets:
            admin.open_market(market)
        return event, markets

    event, markets = operate(venue, create)
    venue.await_open(markets[-1])
    return event, markets


def quote(maker: Browser, market: int, cents: int) -> None:
    offer(maker, market, "yes", f"0.{cents - 1:02}", "10")
    offer(maker, market, "no", f"0.{99 - cents:02}", "10")


def test_shared_card_is_live_on_another_site_and_leads_to_the_event(
    chromium: Chromium, venue: Venue
) -> None:
    title, maker = 'Will "Owls" <b>win</b> & go on?', venue.trader()
    event, (market,) = question(venue, title)
    quote(maker, market, 62)
    sharer = Visitor(chromium, venue, venue.wallet(), viewport={"width": 390, "height": 844})
    sharer.page.goto(f"/events/{event}")
    sharer.page.get_by_role("button", name="Embed").click()
    code = sharer.page.get_by_label("A live card for your site").input_value()
    overlay = sharer.page.get_by_label("A transparent overlay for your stream").input_value()
    assert Axe().run(sharer.page).response["violations"] == []
    keep_picture(sharer.page, "dialog")
    sharer.leave()

    with blog(chromium, code.replace("lang=en", "lang=en&ref=c0de")) as page:
        assert page.locator("iframe").get_attribute("title") == title
        expect(frame(page).get_by_role("heading")).to_have_text(title)
        expect(frame(page).get_by_role("listitem")).to_have_text(["YES62%", "NO38%"])
        assert frame(page).locator("button, input, form").count() == 0
        link = frame(page).get_by_role("link").get_attribute("href") or ""
        assert re.fullmatch(rf"{venue.url}/events/[\w-]+\?ref=c0de", link)

        maker("DELETE", "/v1/orders")
        quote(maker, market, 25)
        expect(frame(page).get_by_role("listitem")).to_have_text(["YES25%", "NO75%"])

        page.set_viewport_size({"width": 600, "height": 400})
        page.goto(overlay)
        expect(page.locator(".qr")).to_be_visible()
        picture = Image.open(BytesIO(page.screenshot(omit_background=True)))
        assert picture.getpixel((300, 399)) == (0, 0, 0, 0)
        assert Axe().run(page).response["violations"] == []
        keep_picture(page, "overlay")
        page.add_style_tag(content=".qr { display: none !important }")  # As OBS adds custom CSS.
        expect(page.locator(".qr")).to_be_hidden()


def test_each_kind_of_event_has_a_card_in_each_language(chromium: Chromium, venue: Venue) -> None:
    match = Match(venue, "Home v Away")
    quote(match.maker, match.away, 20)
    cup, teams = question(venue, "Who wins the cup?", "Lions", "Owls", "Bears", "Wolves")
    for team, cents in zip(teams, (10, 45, 30, 15), strict=True):
        quote(match.maker, team, cents)
    unpriced, _ = question(venue, "Will a very long question still fit into a small card?")
    names = [f"{match.event}?lang=es", f"{cup}?lang=pt", f"{unpriced}?lang=ko&theme=dark", "gone"]

    with blog(chromium, *(iframe(f"{venue.url}/embed/events/{name}") for name in names)) as page:
        expect(frame(page).locator("bdi")).to_have_text(["Home", "Empate", "Away"])
        expect(frame(page, 1).get_by_role("listitem")).to_have_text(["Owls45%", "Bears30%"])
        expect(frame(page, 1).locator("footer")).to_contain_text("mais 2")
        expect(frame(page, 2).get_by_role("listitem")).to_have_text(["예\u2013", "아니오\u2013"])
        expect(frame(page, 3).get_by_role("status")).to_have_text(REFUSED)
        keep_picture(page, "kinds")


def test_only_embeds_can_be_framed_also_behind_the_proxy(
    chromium: Chromium, venue: Venue, tmp_path: Path
) -> None:
    if shutil.which("caddy") is None:
        pytest.skip("apt install caddy")
    (port,) = free_ports(1)
    others = ("/", f"/events/{venue.event}", "/portfolio", "/embed/portfolio", "/embed.html")
    with balancing_proxy(tmp_path, port, [int(venue.url.rpartition(":")[2])]):
        for url in (venue.url, f"http://127.0.0.1:{port}"):
            paths = (f"/embed/events/{venue.event}", *others)
            with blog(chromium, *(iframe(url + path) for path in paths)) as page:
                expect(frame(page).get_by_role("link")).to_be_visible()
                shown = [child.url for child in page.main_frame.child_frames]
                assert [address for address in shown if address.startswith(url)] == [url + paths[0]]


def test_viewers_share_one_answer_that_proxies_may_keep(venue: Venue) -> None:
    event, (market,) = question(venue, "Is it cached?")
    path = f"/v1/embeds/events/{event}"
    first = Browser(venue.url)("GET", f"{path}?max_age=60")
    quote(venue.trader(), market, 50)
    wait_until(lambda: Browser(venue.url)("GET", f"/v1/markets/{market}").json["ask"])

    assert Browser(venue.url)("GET", f"{path}?max_age=60").content == first.content
    assert first.headers["cache-control"].startswith("public")
    assert Browser(venue.url)("GET", path).json["card"]["markets"][0]["ask"] == "0.51"


def test_blocked_countries_and_networks_get_no_card_not_even_from_a_cache(
    venue: Venue, tmp_path: Path
) -> None:
    path = f"/v1/embeds/events/{venue.event}?max_age=60"
    with restricted_web(venue.terminal.data, tmp_path) as web:
        viewer = Proxied(web.url)
        allowed = viewer("GET", path)
        assert (allowed.status, allowed.headers["cache-control"]) == (200, "private, no-cache")
        for headers, code in (
            ({"X-Country": "US"}, "country_blocked"),
            ({"X-Country": "NZ", "X-Forwarded-For": "192.0.2.7"}, "network_blocked"),
        ):
            viewer.added = headers
            assert viewer("GET", path).json["code"] == code

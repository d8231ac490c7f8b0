"""Titles, changed texts, series and evidence in the three web APIs and on the page."""

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import expect

from quorumbook.client import Client
from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.directory import Directory
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.cluster.services.markets.observations import Observations
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import condition_text
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import Visitor, chromium, visitor
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

__all__ = ["chromium", "visitor"]
TITLE = "Will the Fed cut rates by <b>25</b> basis points or more in January 2027? " * 4 + "Sure"
PNG = b"\x89PNG\r\n\x1a\nfed"


@pytest.fixture(scope="module")
def fed(venue: Venue, tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    """Import a market whose title has 300 characters, and return it as the API shows it."""
    folder = tmp_path_factory.mktemp("fed")
    (folder / "fed.png").write_bytes(PNG)
    (folder / "m.csv").write_text(f"event,market,rules,picture\n{TITLE},{TITLE},A cut,fed.png\n")
    number = venue.terminal("market", "import", str(folder / "m.csv"))["markets"][0]["market"]
    return shown(venue, number, picture=..., rules_hash=..., state="open")


def shown(venue: Venue, market: int, **fields: object) -> dict[str, Any]:
    """Return a market once it has these values; `...` stands for any but null."""

    def has_fields() -> bool:
        found.update(venue.reader("GET", f"/v1/markets/{market}").json)
        return all(
            found.get(name) if one is ... else found.get(name) == one
            for name, one in fields.items()
        )

    found: dict[str, Any] = {}
    wait_until(has_fields)
    return found


def test_long_title_is_in_all_three_apis(venue: Venue, fed: dict[str, Any]) -> None:
    def get(path: str) -> Any:
        return venue.reader("GET", path).json

    assert (fed["name"], fed["event_name"], len(TITLE)) == (TITLE, TITLE, 300)
    assert (fed["rules_hash"], fed["rules_changed"]) == (rules_hash("A cut").hex(), False)
    assert venue.reader("GET", fed["picture"]).content == PNG
    assert [one["name"] for one in get("/v1/events?search=sure+january")["data"]] == [TITLE]
    assert get(f"/polymarket/markets/{condition_text(fed['id'])}")["question"] == TITLE
    gamma = get(f"/polymarket/gamma/events/{fed['event']}")
    assert (gamma["title"], gamma["markets"][0]["question"]) == (TITLE, TITLE)
    forkast = get(f"/forkast/v1/markets/get-by-slug/{fed['event']}")["data"]
    assert (forkast["title"], forkast["markets"][0]["question"]) == (TITLE, TITLE)


def test_hash_shows_rules_that_were_changed_in_the_database(venue: Venue, tmp_path: Path) -> None:
    (tmp_path / "m.csv").write_text("event,market,rules\nSky,Blue,By noon\n")
    number = venue.terminal("market", "import", str(tmp_path / "m.csv"))["markets"][0]["market"]
    address = history_address(venue.terminal.data)
    with closing(open_database(address)) as database, database.transaction() as transaction:
        transaction.execute("UPDATE web_catalogue SET rules = 'By night' WHERE rules = 'By noon'")
    shown(venue, number, rules="By night", rules_changed=True, text_changes=[])


def test_market_of_a_series_has_period_price_to_beat_and_evidence(
    venue: Venue, tmp_path: Path
) -> None:
    (tmp_path / "m.toml").write_text(
        '[[series]]\nname = "btc"\ntitle = "Up?"\nperiod = "1d"\nrule = "up or down"\n'
        'source = { simulated = "BTC", around = 100 }\n'
    )
    file, address = read_markets_file(tmp_path / "m.toml"), history_address(venue.terminal.data)
    start = (int(time.time()) // 86_400 + 1) * 86_400
    directory = Directory(file)

    async def work(client: Client) -> int:
        one = await listing.survey(client, file.series[0].event(start * 10**9))
        await listing.create(client, one)
        await directory.refresh(client.queries)
        (listed,) = directory.listed.values()
        with closing(Observations(address)) as notes, closing(CatalogueAccess(address)) as texts:
            notes.price_to_beat(client.cluster_id, listed, "99.5")
            with texts.writing() as transaction:
                listing.describe(transaction, client.cluster_id, one, {})
            await listing.finish(client, one)
            notes.evidence(client.cluster_id, listed, "it was 101", 10_000)
            notes.evidence(client.cluster_id, listed, "a wrong reading", 0)
        await client.admin.close_market(listed.number)
        await client.admin.propose_resolution(listed.number, "1", evidence_hash("it was 101"))
        return listed.number

    evidence = {"hash": evidence_hash("it was 101").hex(), "text": "it was 101"}
    market = shown(venue, trade(venue.terminal.data, work), evidence=evidence)
    period = {"name": "btc", "starts_at": start * 1_000, "ends_at": (start + 86_400) * 1_000}
    assert (market["name"], market["series"], market["price_to_beat"]) == ("Up?", period, "99.5")
    assert (market["up_or_down"], market["text_changes"]) == (True, [])
    events = venue.reader("GET", "/v1/events?series=btc&state=all").json["data"]
    assert [(one["id"], one["series"]) for one in events] == [(market["event"], period)]


def test_traders_see_what_has_changed_since_trading_began(
    fed: dict[str, Any], visitor: Visitor
) -> None:
    """It comes last: beside Playwright's event loop, no command can run its own."""
    venue, page, corrected = visitor.venue, visitor.page, TITLE.replace("Sure", "Now?")

    def describe(*words: str) -> None:
        with ThreadPoolExecutor(1) as pool:
            pool.submit(
                venue.terminal, "web", "describe", "market", str(fed["id"]), *words
            ).result()

    describe("--rules", "A hike", "--category", "Rates")
    describe("--title", corrected, "--rules", "Any change")
    market = shown(venue, fed["id"], name=corrected, rules_changed=True, slug=fed["slug"])
    before = {one["field"]: one["before"] for one in market["text_changes"]}
    assert before == {"title": TITLE, "rules": "A cut"}
    page.set_viewport_size({"width": 390, "height": 800})
    page.goto(f"/events/{fed['event']}")
    expect(page.get_by_role("heading", level=1)).to_contain_text("<b>25</b> basis points")
    page.get_by_text("Changed since trading began: title, rules").click()
    expect(page.locator(".changes")).to_contain_text("A cut")
    expect(page.locator("#rules .text")).to_have_text("Any change")
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    describe("--title", TITLE, "--rules", "A cut")
    changes = shown(venue, fed["id"], rules_changed=False)["text_changes"]
    assert {(one["previous"], one["restored"]) for one in changes} == {
        (corrected, True),
        ("Any change", True),
    }

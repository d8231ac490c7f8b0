"""`make run` as a new user meets it."""

import re
import shlex
import socket
import sys
import time
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path

import pytest
from click.testing import CliRunner
from playwright.sync_api import Browser, Page, expect

from quorumbook.client.history.location import history_address
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.demo.load.example_exchange import EXAMPLE, port_in_use
from quorumbook.cluster.operations.deploy.programs import OTHER_FOLDERS
from quorumbook.cluster.runtime.local.side_processes import SETTLEMENT, found
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.resolvers.simulated import simulated_price
from quorumbook.cluster.services.markets.source import Simulated, parse_source
from tests.benchmarks.default_bets import KINDS, place_default_bets
from tests.cluster.services.web.test_page import chromium  # noqa: F401 - a fixture
from tests.support.demo import Demo, running_demo
from tests.support.reference.league import offer_in
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser as Visitor

pytestmark = pytest.mark.integration

PATIENCE_MS = 300_000
"""Two periods of the series, and their resolution."""


def test_busy_port_is_named_and_nothing_is_created(tmp_path: Path) -> None:
    base = free_base_port()
    with socket.create_server(("127.0.0.1", base + 100)):
        result = CliRunner().invoke(app, ["demo", f"--base-port={base}", f"--data={tmp_path}"])

    assert result.exit_code == 1
    assert f"127.0.0.1:{base + 100}, is in use" in result.output
    assert not list(tmp_path.glob("node-*"))


def test_missing_chain_names_the_extras(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "web3", None)
    result = CliRunner().invoke(app, ["demo", f"--data={tmp_path}"])

    assert result.exit_code == 1
    assert "quorumbook[settlement,web]" in result.output


@pytest.mark.slow
def test_ctrl_c_during_the_start_stops_every_process(tmp_path: Path) -> None:
    base = free_base_port()
    with running_demo(tmp_path, f"--base-port={base}") as demo:
        demo.await_line("listing the example markets")
        wait_until(lambda: bool(found(tmp_path, ["web-*"])), 120)

    assert "Traceback" not in "".join(demo.lines)
    assert not any(found(tmp_path, (*SETTLEMENT, *OTHER_FOLDERS)).values())
    assert not port_in_use(base)


@pytest.mark.soak
def test_without_the_extra_web_the_checks_run_and_the_extra_is_named(tmp_path: Path) -> None:
    hidden = "import sys; sys.modules['picows'] = None"
    with running_demo(tmp_path, "--rows=2000", "--once", prelude=hidden) as demo:
        demo.await_line("--details")
        assert demo.process.wait() == 0

    assert "quorumbook[settlement,web]" in demo.lines[1]
    assert sum(line.startswith("ok ") for line in demo.lines) == 8


@pytest.fixture(scope="module")
def demo(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Demo]:
    """Run a demonstration until Ctrl-C, which must end it well."""
    data = tmp_path_factory.mktemp("demo")
    with running_demo(data, "--rows=5000", "--details") as running:
        running.await_report()
        yield running
    assert running.process.returncode == 0
    assert not any(found(data, (*SETTLEMENT, *OTHER_FOLDERS)).values())


def buy_the_winner(page: Page) -> None:
    """Buy until it works: prices change each second, and a slow machine can miss the period."""
    front = page.url
    for _ in range(10):
        if has_bought_the_winner(page):
            return
        page.goto(front)
    pytest.fail("no order has filled")


def has_bought_the_winner(page: Page) -> bool:
    """Buy with two clicks, early in a period. The simulated price tells who will win."""
    wait_until(lambda: 2 <= time.time() % 120 <= 70, 240)
    series = read_markets_file(EXAMPLE).series[0]
    source = parse_source(series.source or {})
    assert isinstance(source, Simulated)
    start_ns = time.time_ns() // series.period_ns * series.period_ns
    first, last = (simulated_price(source, start_ns + one) for one in (0, series.period_ns))
    outcome = "Up" if last >= first else "Down"
    card = page.locator(".card", has_text="Bitcoin")
    card.get_by_role("link", name=re.compile(rf"^(Buy )?{outcome}\b")).click()
    page.get_by_role("button", name=re.compile(rf"Buy {outcome} (with play money|for)")).click()
    result = page.get_by_text(re.compile(r"✓ Bought|Partly filled|✕ Not")).inner_text()
    is_same_period = time.time_ns() < start_ns + series.period_ns
    if (close := page.get_by_role("button", name="Close")).is_visible():  # On a phone.
        close.click()
    return is_same_period and "Not" not in result


def wallet_balance(page: Page) -> Decimal:
    """Return the USDC that the page reads from the chain."""
    page.get_by_role("tab", name="Deposit").click()
    text = page.get_by_text(re.compile(r"Wallet 0x.* holds")).inner_text()
    return Decimal(text.split()[-1].replace(",", ""))


@pytest.mark.soak
@pytest.mark.timeout(900)
class TestRunningDemo:
    """These share one demonstration, and wait for real minutes."""

    def test_report_fits_80_columns_and_begins_with_the_checks(self, demo: Demo) -> None:
        report = "".join(demo.lines).partition("kind: trial, on a development chain\n\n")[2]

        assert report.startswith("ok ")
        assert re.search(r"answered ([1-9]\d*) of \1 requests", report)
        assert max(len(line.rstrip()) for line in demo.lines if "/" not in line) <= 80

    def test_three_matches_are_offered_for_parlays(self, demo: Demo) -> None:
        database = history_address(Path(demo.await_line(r"QUORUMBOOK_DATA=(\S+)")[1]))
        wait_until(
            lambda: (
                len({one.match for one in offer_in(database).legs.values() if one.yes_price}) >= 3
            )
        )

    def test_printed_commands_work(self, demo: Demo) -> None:
        folder = demo.await_line(r"QUORUMBOOK_DATA=(\S+)")[1]
        commands = re.findall(r"^  quorumbook (.+)", "".join(demo.lines), re.MULTILINE)
        *trading, kill = map(shlex.split, commands)
        agent = ["agent", "create", "alice", "scout", "--spend", "50", "--hours", "24"]

        for words in (*trading, agent, kill, ["node", "start", kill[-1]]):
            Terminal(Path(folder))(*words)

    def test_load_test_is_in_no_list_of_the_page(self, demo: Demo) -> None:
        def listed(query: str) -> set[int]:
            answer = Visitor(demo.url)("GET", f"/v1/cards?state=all&{query}")
            return {one["id"] for one in answer.json["data"]}

        wait_until(lambda: len(listed("category=Unlisted")) == 1)
        assert listed("category=Unlisted").isdisjoint(listed("periods=current"))

    def test_button_kills_the_leader_and_shows_the_pause(
        self,
        demo: Demo,
        chromium: Browser,  # noqa: F811 - the fixture
    ) -> None:
        expect.set_options(timeout=PATIENCE_MS)
        assert Visitor(demo.url)("POST", "/kill-leader").status == 405, (
            "the web process has no such route"
        )
        with chromium.new_context() as context:
            page = context.new_page()
            strip, button = page.locator("demo-strip"), page.get_by_role("button", name="Kill the")
            page.goto(demo.url)
            expect(strip).to_contain_text("open the link in the terminal")
            expect(page.locator(".card .on-air").first).to_be_visible()
            page.goto(demo.link)
            expect(button).to_be_visible()
            expect(strip).to_contain_text(re.compile(r"latency\s+[\d.,]+ ms"))
            leader = strip.locator("[data-state=leader]").inner_text().split()[1]

            button.click()

            expect(strip).to_contain_text(re.compile(rf"\d ms\s+pause, node {leader} →"))
            expect(strip.locator("[data-state=follower]")).to_have_count(2)
            expect(button).to_be_visible()

    @pytest.mark.parametrize("kind", KINDS)
    def test_most_default_bets_fill_whole(
        self,
        demo: Demo,
        chromium: Browser,  # noqa: F811 - the fixture
        kind: str,
    ) -> None:
        """The limit leaves room for chance. The benchmark `default_bets` measures the rate."""
        results = place_default_bets(chromium, demo.url, kind)
        assert sum(one.startswith("✓") for one in results) >= 7, results

    def test_second_demo_names_the_page_and_leaves_the_first_running(self, demo: Demo) -> None:
        refusal = Terminal(demo.data)("demo", code=1)

        assert demo.url.startswith("http://localhost:"), "passkeys need a name"
        assert demo.url in refusal
        assert all(found(demo.data, (*SETTLEMENT, *OTHER_FOLDERS)).values())

    @pytest.mark.parametrize("width", [390, 1440])
    def test_visitor_buys_is_paid_and_withdraws(
        self,
        demo: Demo,
        chromium: Browser,  # noqa: F811 - the fixture
        width: int,
    ) -> None:
        expect.set_options(timeout=PATIENCE_MS)
        with chromium.new_context(viewport={"width": width, "height": 900}) as context:
            page, errors = context.new_page(), list[str]()
            page.on("pageerror", lambda error: errors.append(str(error)))
            page.set_default_timeout(PATIENCE_MS)
            page.goto(demo.url)
            buy_the_winner(page)
            expect(page.locator("win-banner")).to_contain_text("was paid into your cash")

            page.get_by_role("link", name="Portfolio").first.click()
            before = wallet_balance(page)
            page.get_by_role("tab", name="Withdraw").click()
            page.get_by_label("Amount in USDC").fill("300")
            page.get_by_role("button", name="Withdraw $300.00").click()
            expect(page.get_by_text("Arrived in your wallet")).to_be_visible()
            page.reload()
            assert wallet_balance(page) == before + 300

        assert errors == []

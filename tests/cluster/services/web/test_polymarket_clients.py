"""Unmodified Polymarket clients from PyPI and npm trade on this exchange."""

import json
import re
from pathlib import Path

import pytest

from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    Token,
    condition_text,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.order_terms import (
    OrderType,
    read_terms,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.typed_data import SignedOrder
from tests.cluster.services.web.conftest import Venue, Venues
from tests.cluster.services.web.test_polymarket_api import Program, tokens
from tests.cluster.services.web.test_polymarket_bots import market_with_fee
from tests.support.paths import ROOT
from tests.support.web.browser import Wallet
from tests.support.web.public_clients.environment import (
    Environment,
    NodePackages,
    find_interpreter,
    needs_clients,
)
from tests.support.web.web_process import OtherWeb

CLOB_V2 = "py-clob-client-v2==1.2.1"
PACKAGES = (
    *("polymarket-client==0.14.0", "py-clob-client==0.34.6", CLOB_V2),
    "ccxt==4.6.1",
)
NAUTILUS_PACKAGES = ("nautilus_trader==1.231.0", CLOB_V2, "websockets==15.0.1")
JAVASCRIPT_PACKAGES = (
    *("@polymarket/client@0.2.0", "@polymarket/clob-client-v2@1.1.0"),
    *("@polymarket/clob-client@5.8.1", "ethers@5.8.0", "viem@2.58.24"),
)
PROGRAMS = ROOT / "tests/support/web/public_clients"
PAGE = ROOT / "docs" / "traders" / "public-clients.md"
TOKEN = Token(1, is_yes=True)
pytestmark = [pytest.mark.slow, needs_clients]


def examples(language: str) -> list[tuple[str, str]]:
    """Return the example programs in the Polymarket docs, each with its heading."""
    found = []
    for section in PAGE.read_text().split("\n## ")[1:]:
        heading, _, text = section.partition("\n")
        program = text.partition(f"as shown -->\n```{language}\n")[2].partition("```")[0]
        if "/polymarket" in program:
            found.append((heading, program))
    return found


@pytest.fixture(scope="module", autouse=True)
def _new_exchange(venues: Venues) -> None:
    """The examples choose their market themselves, and other files leave orders there."""
    venues.stop()


@pytest.fixture(scope="module")
def clients(request: pytest.FixtureRequest) -> Environment:
    """Return a virtual environment with the clients, cached between runs."""
    assert request.config.cache is not None
    return Environment(request.config.cache.mkdir("polymarket-clients"), PACKAGES)


@pytest.mark.parametrize("name", ["unified_client", "first_clob_client", "ccxt_client"])
def test_public_polymarket_client_trades(venue: Venue, clients: Environment, name: str) -> None:
    """Covers credentials, orders, cancels, books, balances, trades and channels."""
    run_program(venue, clients, name)


def test_second_clob_client_trades(request: pytest.FixtureRequest, venue: Venue) -> None:
    """CI runs this one. It is installed alone, because all clients together take minutes."""
    assert request.config.cache is not None
    client = Environment(request.config.cache.mkdir("polymarket-clob-v2"), [CLOB_V2])
    run_program(venue, client, "second_clob_client")


@pytest.mark.soak
def test_nautilus_trader_parses_every_message(venue: Venue, request: pytest.FixtureRequest) -> None:
    """Only in `make soak`, because nautilus_trader needs about 1 GB of packages."""
    interpreter = find_interpreter("3.12", "3.13")
    if interpreter is None:
        pytest.skip("nautilus_trader needs Python 3.12 or 3.13")
    assert request.config.cache is not None
    folder = request.config.cache.mkdir("nautilus-trader")
    run_program(venue, Environment(folder, NAUTILUS_PACKAGES, interpreter), "nautilus_parsers")


def test_nautilus_trader_places_fills_and_cancels(
    venue: Venue, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    assert request.config.cache is not None
    folder = request.config.cache.mkdir("nautilus-node")
    nautilus = Environment(folder, ["nautilus_trader==2.0.0rc6"])
    market, key = market_with_fee(venue), venue.account("nautilus")
    bot = Program(venue, Wallet(bytes.fromhex(key.read_text().strip())))
    (tmp_path / "login.json").write_text(
        json.dumps(bot.credentials | {"funder": bot.wallet.address})
    )
    instrument = f"{condition_text(market)}-{tokens(bot, market)[0]}.POLYMARKET"
    web = OtherWeb(venue.terminal.data, tmp_path, **{"access.polygon_signatures": True})
    with web.running():
        words = (f"{web.url}/polymarket", key, tmp_path / "login.json", instrument)
        printed = nautilus.run(PROGRAMS / "nautilus_node.py", *words)
    assert "orders: CANCELED FILLED; position: 10.0" in printed, printed[-8_000:]
    assert bot("GET", "/data/orders").json["data"] == []
    assert [one["size"] for one in bot("GET", "/data/trades").json["data"]] == ["10"]


def run_program(venue: Venue, clients: Environment, name: str) -> None:
    """Run a program with two new accounts and a new market."""
    market = condition_text(venue.open_market(f"Traded by {name}"))
    keys = [venue.account(f"{name}_{one}") for one in ("alice", "bob")]
    clients.run(PROGRAMS / f"{name}.py", f"{venue.url}/polymarket", *keys, market)


@pytest.fixture
def folder(venue: Venue, tmp_path: Path) -> Path:
    """Return a folder in which a user works: with a cluster and the account of alice."""
    venue.account("alice")
    (tmp_path / ".quorumbook").symlink_to(venue.terminal.data)
    return tmp_path


@pytest.mark.parametrize("example", examples("python"), ids=lambda one: one[0])
def test_python_example_in_the_polymarket_docs_runs(
    venue: Venue, clients: Environment, folder: Path, example: tuple[str, str]
) -> None:
    assert clients.run(at_server(venue, example[1]), folder=folder)


@pytest.fixture(scope="module")
def node(request: pytest.FixtureRequest) -> NodePackages:
    """Return a folder with the clients for JavaScript, cached between runs."""
    assert request.config.cache is not None
    return NodePackages(request.config.cache.mkdir("polymarket-javascript"), JAVASCRIPT_PACKAGES)


@pytest.mark.parametrize("name", ["unified_client", "second_clob_client"])
def test_public_javascript_client_trades(venue: Venue, node: NodePackages, name: str) -> None:
    market = condition_text(venue.open_market(f"Traded by {name}.mjs"))
    keys = [venue.account(f"{name}_js_{one}") for one in ("alice", "bob")]
    node.run((PROGRAMS / f"{name}.mjs").read_text(), f"{venue.url}/polymarket", *keys, market)


@pytest.mark.parametrize("example", examples("js"), ids=lambda one: one[0])
def test_javascript_example_in_the_polymarket_docs_runs(
    venue: Venue, node: NodePackages, folder: Path, example: tuple[str, str]
) -> None:
    assert node.run(at_server(venue, example[1]), folder=folder).startswith("live")


def test_javascript_example_leaves_no_address_of_polymarket(
    venue: Venue, node: NodePackages, folder: Path
) -> None:
    program = dict(examples("js"))["@polymarket/client"].partition("const key")[0]
    printed = node.run(
        at_server(venue, program) + "console.log(JSON.stringify(environment))", folder=folder
    )

    assert set(re.findall(r"://([^/\"]+)", printed)) == {venue.url.partition("://")[2]}


def at_server(venue: Venue, program: str) -> str:
    """Return an example program with its URL replaced by this server's."""
    assert "127.0.0.1:7500" in program
    return program.replace("127.0.0.1:7500", venue.url.partition("://")[2])


def test_amounts_rounded_by_the_client_convert_to_the_intended_price(clients: Environment) -> None:
    """The client's floating-point arithmetic is off by up to one rounding unit."""
    for line in clients.run(PROGRAMS / "first_clob_amounts.py").splitlines():
        tick, price, size, side, limit, market = json.loads(line)
        wanted, units = round(price * 10_000), round(float(tick) * 10_000)
        amounts: list[tuple[OrderType, tuple[int, int]]] = [("GTC", limit), ("FAK", market)]
        for kind, (given, taken) in amounts:
            order = SignedOrder(1, "", "", "1", given, taken, side, "")
            terms = read_terms(order, bytes(32), TOKEN, units, kind, post_only=False)
            assert terms.price == wanted, (tick, price, size, side, kind)

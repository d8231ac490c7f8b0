"""The maker and the resolvers as `up --markets` runs them, on a protected exchange."""

from collections.abc import Iterator

import msgspec
import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy import maker, resolvers
from quorumbook.cluster.services.markets.maker.wallet import maker_address
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from tests.support.markets import USDC, file_of
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.soak]
RAIN = '[[markets]]\nevent = "Rain"\nmarket = "Rain"\nliquidity = 100\nfees = "0 / 1%"\n'


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    folder = tmp_path_factory.mktemp("maker")
    terminal, file = Terminal(folder / "cluster"), folder / "markets.toml"
    file.write_text(RAIN)
    try:
        terminal("up", "--protect", "--base-port", str(free_base_port()), "--detach")
        terminal("up", "--markets", str(file), "--detach")
        yield terminal
    finally:
        terminal("down")


@pytest.fixture
def _real_chain(cluster: Terminal, monkeypatch: pytest.MonkeyPatch) -> None:
    vault = bound_vault(cluster.data)
    assert vault is not None
    real = msgspec.structs.replace(vault, chain_id=42_161, usdc="")
    for module in (maker, resolvers):
        monkeypatch.setattr(module, "bound_vault", lambda _: real)


def test_report_shows_what_the_maker_has_earned_after_fees(cluster: Terminal) -> None:
    cluster("account", "create", "alice", "--deposit", "100")
    order = ("order", "place", "alice", "--market", "1", "--type", "fok")
    cluster(*order, "--buy", "yes", "--price", "0.52", "--shares", "2")
    wait_until(lambda: cluster("depth", "1")["bids"][0][0] == 4_900)
    cluster(*order, "--sell", "yes", "--price", "0.49", "--shares", "1")
    wait_until(lambda: cluster("maker", "report")["realized"] > 0)
    report = cluster("maker", "report")
    assert bytes.fromhex(report["address"][2:]) == maker_address(cluster.data)
    # It has bought two NO at 0.48 and sold one at 0.51, which is also what the other is worth.
    assert 20_000 < report["realized"] < report["unrealized"] < 30_000
    assert report["cash"] + 510_000 == 200 * USDC + report["realized"] + report["unrealized"]
    assert [(one["name"], one["is_settled"]) for one in report["events"]] == [("Rain", False)]
    assert report["exchange_fees"] == cluster("history", "revenue")["total"]["net"] > 0


@pytest.mark.usefixtures("_real_chain")
def test_address_and_amount_are_printed_on_a_real_chain(cluster: Terminal) -> None:
    file = file_of(RAIN.replace("100", "1000"))
    missing = 2_000 - cluster("maker", "report")["cash"] / USDC
    first, *_ = maker.start_maker(cluster.deployment, file)
    assert f"{missing:,.6f} USDC" in first
    assert cluster("maker", "report")["address"] in first


@pytest.mark.usefixtures("_real_chain")
def test_simulated_price_starts_no_resolver_on_a_real_chain(cluster: Terminal) -> None:
    rule = 'closes = 2040-01-01T00:00:00Z\nabove = 1\nsource = { simulated = "BTC" }'
    with pytest.raises(MarketsFileError, match="only for test money"):
        resolvers.start_resolvers(cluster.deployment, file_of(RAIN + rule))
    assert not list(cluster.data.glob("resolver-*"))

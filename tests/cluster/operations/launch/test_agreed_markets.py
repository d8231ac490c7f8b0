"""After a launch, as after `up`, the markets file in `exchange.toml` needs no separate import."""

import sys
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from quorumbook.cluster.operations.launch.agreed_markets import preview_markets
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.changes.unfinished import read_unfinished
from quorumbook.cluster.operations.launch.finishing import finish
from quorumbook.cluster.operations.launch.invitations import invitations_in
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.leading import Request, lead
from quorumbook.cluster.operations.public_file.exchange_file import FILE
from quorumbook.node.domain.terms import MarketState
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange
from tests.support.terminal import Terminal

pytestmark = [pytest.mark.integration, pytest.mark.slow]
RAIN = '[[markets]]\nevent = "Rain"\nmarket = "Today?"\ncloses = "never"\n'
PRICE = """
[[markets]]
event = "Bitcoin"
market = "Above 1?"
opens = 2089-01-01T00:00:00Z
closes = 2090-01-01T00:00:00Z
above = 1
source = { simulated = "BTC" }
"""


def change_markets(exchange: ReferenceExchange) -> None:
    """Let the first two operators approve the edited markets file, and the servers join."""
    first, second, _ = exchange.file.operators
    request = Request(changes=True)
    with closing(lead(exchange.folder / FILE, exchange.as_operator(first), request)) as leading:
        next(leading)
        invited = invitations_in(exchange.data)
        joins = (
            join(invited[host], machine, exchange.person(host))
            for host, machine in exchange.machines.items()
            if host in invited
        )
        exchange.follow(leading, *joins, approve(invited[second], exchange.as_operator(second)))


@pytest.mark.timeout(900)
def test_leader_creates_the_markets_of_a_launch_and_of_a_change(tmp_path: Path) -> None:
    kept = PRICE.replace("Bitcoin", "Kept")
    (markets := tmp_path / "markets.toml").write_text(kept + PRICE)
    with ExitStack() as ending:
        differences = Differences(markets=markets)
        exchange = ReferenceExchange(tmp_path / "x", differences, sys.executable, ending)
        data, leader = exchange.data, exchange.as_operator(exchange.data.name)
        assert read_unfinished(data).names == ["markets"]
        assert finish(leader) == {}
        assert len(exchange.read(lambda client: client.queries.markets())) == 2
        exchange.await_backup()

        markets.write_text(kept + PRICE.replace("above = 1", "above = 2"))
        words = ("apply", str(exchange.folder / FILE), "--yes")
        assert "could change its result" in " ".join(Terminal(data)(*words, code=1).split())

        markets.write_text(kept + RAIN)
        assert (
            "would be created: 1" in preview_markets(data, markets, exchange.agreement.proposal)[-1]
        )
        change_markets(exchange)
        assert read_unfinished(data).names == ["markets"]
        assert finish(leader) == {}

        assert read_unfinished(data).names == []
        *_, removed, added = exchange.read(lambda client: client.queries.markets())
        times = exchange.read(lambda client: client.queries.market_times(removed.number))
        assert times is not None
        assert (times.opens_at_ns, added.state) == (0, MarketState.OPEN)

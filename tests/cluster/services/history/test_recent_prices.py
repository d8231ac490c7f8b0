"""The values that a price market's chart shows, in SQLite and PostgreSQL."""

from contextlib import closing

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.runtime.catalogue import recent_prices
from quorumbook.cluster.runtime.catalogue.live_prices import LivePrice, write_live_price
from quorumbook.cluster.runtime.catalogue.store import Store

pytestmark = pytest.mark.integration
SECOND = 10**9


def test_old_values_are_thinned_and_the_newest_are_complete(
    address: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(recent_prices, "SLOTS", 10)
    with closing(Store(open_database(address))) as store:
        store.migrate()
        with store.database.transaction() as transaction:
            for second in range(150):
                write_live_price(transaction, LivePrice("btc", str(second), second * SECOND, 0))
            newest, whole = (
                [
                    int(value)
                    for _, value in recent_prices.prices_between(transaction, "btc", since, 2**62)
                ]
                for since in (140 * SECOND, 0)
            )
            ((rows,),) = transaction.rows("SELECT COUNT(*) FROM web_recent_prices")

    assert newest == [*range(140, 150)]
    assert whole == [*range(14, 150, 15)]
    assert rows <= 4 * 10

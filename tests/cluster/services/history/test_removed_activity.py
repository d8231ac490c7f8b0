"""What `history remove` leaves of the sums for support and finance."""

import csv
from contextlib import closing
from io import StringIO
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.services.history.activity import catch_up_activity
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.web.users.support.report import report_csv
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.history.test_activity import report_of, tables_of, wash
from tests.cluster.services.history.test_totals import Crowd
from tests.support.commands import basic as c
from tests.support.history.exchange import USDC

pytestmark = pytest.mark.integration


def test_days_that_an_earlier_release_has_removed_have_no_false_zeros(tmp_path: Path) -> None:
    crowd, address = Crowd(tmp_path), tmp_path / "history.db"
    crowd.trade(Intent.BUY_YES, 10, 0.2)
    wash(crowd, 5)
    for command in (c.MarketClose(1), c.MarketResolve(1, 0)):
        crowd.execute(command)
    crowd.driver.step_ns = 70 * DAY_NS
    crowd.execute(c.Deposit(3, 7 * USDC, 5))
    crowd.history(address).close()
    with closing(open_database(address)) as database:
        remove_before(database, 31 * DAY_NS)
        assert [row[2] for row in tables_of(address)["history_pair_markets"]] == [2]
        assert report_of(address).notes == []
        with database.transaction() as transaction:
            transaction.execute("DELETE FROM history_activity")
        catch_up_activity(database)

    report = report_of(address)
    rows = csv.DictReader(StringIO(report_csv(report, "days", decimal_comma=False)))
    assert [row["deposits_usdc"] for row in rows] == ["", "", "7.000000"]
    assert "are left out" in report.notes[0]

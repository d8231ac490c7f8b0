"""The alert for a recorder that cannot make the days' files."""

from contextlib import closing

import httpx2
import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.operations.deploy.programs import RECORDER
from quorumbook.cluster.operations.deploy.starter import state_of
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.terminal import running_cluster
from tests.support.waiting import wait_until


@pytest.mark.soak
def test_recorder_that_makes_no_days_raises_an_alert_and_stays_ready(tmp_path):
    with running_cluster(tmp_path / "book") as qb:
        qb("up", "--history", "--detach")
        with closing(open_database(history_address(qb.data))) as database:
            wait_until(lambda: database.version("history_days"))
            with database.transaction() as transaction:
                transaction.execute("DROP TABLE history_day_maker")
        jobs = {"quorumbook-history": [f"127.0.0.1:{RECORDER.port_of(qb.deployment.base_port)}"]}
        metrics = f"http://{jobs['quorumbook-history'][0]}/metrics"
        wait_until(
            lambda: b"day_failing 1.0" in httpx2.get(metrics, trust_env=False).content, 300, every=1
        )
        with alert_stack(tmp_path, qb.deployment, jobs) as stack:
            CausedAlerts(stack).await_firing({"QuorumbookHistoryDaysMissing"})
        assert state_of(qb.data, RECORDER.folder).is_well

"""Alerts of a running cluster pass through Prometheus and Alertmanager to their receivers."""

from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.local.status import fetch
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from tests.cluster.operations.monitoring.test_dashboards import queries
from tests.support.monitoring.alert_stack import Notice, alert_stack
from tests.support.monitoring.exposition import Series, parse, program_series, unmatched
from tests.support.monitoring.rule_file import read_rules
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Return a running cluster of three."""
    with running_cluster(tmp_path_factory.mktemp("watched") / "cluster") as terminal:
        yield terminal


def node_series(cluster: Terminal) -> list[Series]:
    """Return what all nodes of a cluster expose."""
    pages = [fetch(member, "/metrics") for member in cluster.deployment.members]
    return [one for page in pages for one in parse((page or b"").decode())]


def web_series(cluster: Terminal) -> list[Series]:
    """Start a web process, and return what it exposes."""
    cluster("up", "--detach", "--web")
    address = load_settings(cluster.data / "web-1" / "web.toml").own
    with closing(HTTPConnection(address.host, address.port, timeout=30)) as connection:
        connection.request("GET", "/metrics")
        return parse(connection.getresponse().read().decode())


def test_every_alert_rule_uses_metrics_that_exist(cluster: Terminal, tmp_path: Path) -> None:
    exposed = [*node_series(cluster), *web_series(cluster), *program_series(tmp_path)]
    missing = {rule.alert: unmatched(rule.expr, exposed) for rule in read_rules()}

    assert {alert: selectors for alert, selectors in missing.items() if selectors} == {}
    assert unmatched('quorumbook_settler_batch{step="no such"}', exposed)


def test_every_dashboard_uses_metrics_that_exist(cluster: Terminal, tmp_path: Path) -> None:
    exposed = [*node_series(cluster), *program_series(tmp_path)]

    # tests/cluster/services/web/test_order_traces.py has a web process for the others.
    own = [query for query in queries() if "quorumbook_web_" not in query]
    assert [one for query in own for one in unmatched(query, exposed)] == []


def test_lost_majority_notifies_pager_and_chat_and_resolves_after_the_repair(
    cluster: Terminal, tmp_path: Path
) -> None:
    with alert_stack(tmp_path, cluster.deployment) as stack:
        wait_until(
            lambda: stack.value('sum(up{job="quorumbook"}) + sum(quorumbook_is_leader)') == 4, 120
        )
        for number in (1, 2):
            cluster("node", "kill", str(number))
        wait_until(lambda: _have(stack.notices, "firing"), 120)
        for number in (1, 2):
            cluster("node", "start", str(number))
        wait_until(lambda: _have(stack.notices, "resolved"), 120)


def _have(notices: list[Notice], status: str) -> bool:
    return {
        Notice("pager", "QuorumbookNoLeader", status),
        Notice("chat", "QuorumbookNodeDown", status),
    } <= set(notices)

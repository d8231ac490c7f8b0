"""An operator switches a running cluster to newer trading rules."""

import asyncio
from collections.abc import Callable
from pathlib import Path

import pytest

from quorumbook.client import Client, ClientError
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.released import comparison
from tests.released.installed import Installed, replayed, unpack
from tests.released.release import RELEASES, Release
from tests.support.terminal import Terminal

pytestmark = pytest.mark.integration


def test_rules_switch_is_refused_until_every_node_supports_the_rules(
    make_cluster: Callable[..., Terminal],
) -> None:
    """Both the command and the leader refuse while a node is down."""
    qb = make_cluster("cluster", rules=1)
    assert qb("config", "rules")["rules"] == 1
    qb("node", "stop", "3")
    missing = qb("config", "rules", str(NEWEST_RULES), code=1)

    async def ask_the_leader() -> None:
        async with Client.local(qb.data) as client:
            await client.admin.set_rules(NEWEST_RULES)

    with pytest.raises(ClientError, match="RULES_UNSUPPORTED"):
        asyncio.run(ask_the_leader())
    qb("node", "start", "3")
    assert qb("config", "rules", str(NEWEST_RULES))["rules"] == NEWEST_RULES
    again = qb("config", "rules", str(NEWEST_RULES), code=1)
    qb("account", "create", "alice", "--deposit", "100")
    qb("down")
    qb("up", "--detach")

    assert "node 3" in missing
    assert "apply already" in again
    newest = dict.fromkeys("123", NEWEST_RULES)
    assert qb("config", "rules") == {"rules": NEWEST_RULES, "newest": newest}
    assert qb("account", "show", "alice")["cash_free"] == 100_000_000
    assert qb("verify")["ok"]


def test_new_cluster_starts_with_the_newest_rules(tmp_path: Path) -> None:
    qb = Terminal(tmp_path / "new")
    try:
        qb("up", "--detach", "--base-port", str(free_base_port()))
        assert qb("config", "rules")["rules"] == NEWEST_RULES
    finally:
        qb("down")


def test_saved_logs_of_rules_2_replay_to_the_same_digests(tmp_path: Path) -> None:
    # The files of the next release will contain such logs, and can replace these.
    files, installed = Release(RELEASES / "rules-2"), Installed(tmp_path / "installed")
    unpack(files.archive("histories"), tmp_path / "histories")
    for name, nodes in files.read("expected")["histories"].items():
        assert not list(comparison.state(nodes, replayed(installed, tmp_path / "histories" / name)))

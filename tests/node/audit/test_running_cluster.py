"""The audit logs of a running cluster, across crashes and checked offline."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.demo.load.demonstration import await_agreement
from quorumbook.node.audit.trail import read_lines
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration


def audit_lines(qb: Terminal, node: int, event: str, book: str = "acts") -> list[dict[str, Any]]:
    """Return the lines of one event type from one of a node's audit logs."""
    lines = read_lines(qb.deployment.folder(node) / "audit" / book)
    return [line for line in lines if line["event"] == event]


def test_every_node_logs_each_admin_command_once_despite_crashes(
    make_cluster: Callable[[str], Terminal], tmp_path: Path
) -> None:
    # One node is killed twice. Afterwards, `audit verify` detects an edited line.
    qb = make_cluster("cluster")
    qb("account", "create", "alice", "--deposit", "100")
    qb("node", "kill", "2")
    qb("event", "create", "rain")
    qb("node", "start", "2")
    qb("snapshot", "create")
    wait_until(lambda: all(audit_lines(qb, node, "acts_complete") for node in (1, 2, 3)))
    qb("node", "kill", "2")
    qb("node", "start", "2")
    qb("event", "create", "snow")
    await_agreement(qb.deployment)
    wait_until(lambda: len(audit_lines(qb, 2, "act")) == 5)

    heads = tmp_path / "heads.json"
    heads.write_text(json.dumps(qb("audit", "verify")))
    acts = [
        [(line["index"], line["command"], line["role"], line["code"]) for line in lines]
        for lines in (audit_lines(qb, node, "act") for node in (1, 2, 3))
    ]
    assert acts[0] == acts[1] == acts[2]
    assert [(command, *who) for _, command, *who in acts[0]] == [
        (command, "OPERATOR", "OK")
        for command in ("ACCOUNT_OPEN", "DEPOSIT", "EVENT_CREATE", "CHECKPOINT", "EVENT_CREATE")
    ]
    logins = [
        line for node in (1, 2, 3) for line in audit_lines(qb, node, "login_accepted", "logins")
    ]
    assert {line["role"] for line in logins} == {"OPERATOR"}

    qb("down")
    assert qb("audit", "verify", "--against", str(heads))["findings"] == []
    (file,) = (qb.deployment.folder(3) / "audit" / "acts").glob("*.jsonl")
    file.write_bytes(file.read_bytes().replace(b'"DEPOSIT"', b'"CONFIGURE"'))
    found = qb("audit", "verify", code=1)
    assert "node 3, acts: line 3 was changed" in found
    assert "nodes 1 and 3 differ" in found
    assert qb("audit", "show", "3", "--event", "act", "--last", "1")["command"] == "EVENT_CREATE"

"""A whole cluster in which everything is encrypted, through a rotation and a lost leader."""

import json
import os
import signal
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.app import app
from quorumbook.cluster.load.demonstration import await_agreement, free_base_port
from quorumbook.cluster.local.deployment import open_deployment
from quorumbook.cluster.local.processes import await_leader, await_stopped, stop_all
from quorumbook.cluster.local.status import fetch
from tests.support.chaos.processes import await_true

pytestmark = pytest.mark.integration


def test_tls_client_keeps_working_through_authority_rotation_and_failover(tmp_path: Path) -> None:
    data = tmp_path / "cluster"

    def run_cli(*words: str) -> str:
        result = CliRunner().invoke(app, [*words, "--data", str(data), "--json"])
        assert result.exit_code == 0, result.output
        return result.output

    try:
        run_cli("up", "--client-tls", "--base-port", str(free_base_port()), "--detach")
        deployment = open_deployment(data)
        with SyncClient(lambda: Client.local(data)) as venue:
            event = venue.admin.create_event("weather", exclusive=False).result
            for step in ("announce", "switch", "drop"):
                run_cli("keys", "rotate", "--authority", step)
            leader = await_leader(deployment).node
            process = deployment.running(leader)
            assert process is not None
            os.kill(process, signal.SIGKILL)
            await_stopped(deployment, [leader])
            market = venue.admin.create_market(event, "rain").result
            venue.admin.open_market(market)
            assert "rain" in run_cli("market", "show", str(market))
        run_cli("node", "start", str(leader))
        status = json.loads(fetch(deployment.member(leader), "/status") or b"{}")
        assert set(status["certificates"]) == {"authorities", "clients", "peers"}
        await_agreement(deployment)  # The other nodes accept it without a restart.
        for member in deployment.members:
            folder = deployment.folder(member.number)
            assert len((folder / "cluster.key").read_bytes()) == 32
            # The next peer handshake rewrites this file, possibly after the nodes agree.
            assert await_true((folder / "identity.seal").exists)
    finally:
        stop_all(open_deployment(data))

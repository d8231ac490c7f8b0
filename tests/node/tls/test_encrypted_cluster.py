"""A whole cluster in which everything is encrypted, through a rotation and a lost leader."""

import json
import os
import signal
from pathlib import Path

from click.testing import CliRunner

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.app import app
from quorumbook.cluster.load.demonstration import await_agreement, free_base_port
from quorumbook.cluster.local.deployment import open_deployment
from quorumbook.cluster.local.processes import await_leader, await_stopped, stop_all
from quorumbook.cluster.local.status import fetch
from tests.support.chaos.processes import await_true


def test_a_cluster_trades_on_while_its_authority_changes(tmp_path: Path) -> None:
    """The command line and the SDK find the certificates; a client needs no restart."""
    data = tmp_path / "cluster"

    def say(*words: str) -> str:
        result = CliRunner().invoke(app, [*words, "--data", str(data), "--json"])
        assert result.exit_code == 0, result.output
        return result.output

    try:
        say("up", "--client-tls", "--base-port", str(free_base_port()), "--detach")
        deployment = open_deployment(data)
        with SyncClient(lambda: Client.local(data)) as venue:
            event = venue.admin.create_event("weather", exclusive=False).result
            for step in ("announce", "switch", "drop"):
                say("keys", "rotate", "--authority", step)
            leader = await_leader(deployment).node
            process = deployment.running(leader)
            assert process is not None
            os.kill(process, signal.SIGKILL)
            await_stopped(deployment, [leader])
            market = venue.admin.create_market(event, "rain").result
            venue.admin.open_market(market)
            assert "rain" in say("market", "show", str(market))
        say("node", "start", str(leader))
        status = json.loads(fetch(deployment.member(leader), "/status") or b"{}")
        assert set(status["certificates"]) == {"authorities", "clients", "peers"}
        await_agreement(deployment)  # The others never stopped, and let it in with the new key.
        for member in deployment.members:
            folder = deployment.folder(member.number)
            assert len((folder / "cluster.key").read_bytes()) == 32
            # Made anew with the next greeting of a peer, which the agreement may come before.
            assert await_true((folder / "identity.seal").exists)
    finally:
        stop_all(open_deployment(data))

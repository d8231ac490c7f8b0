"""A whole cluster in which everything is encrypted, through a rotation and a lost leader."""

import json
import os
import signal
from pathlib import Path
from typing import cast

import pytest
from click.testing import CliRunner

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import await_agreement, free_base_port
from quorumbook.cluster.operations.deploy.programs import RECORDER, WEB
from quorumbook.cluster.operations.releases.services import why_unready
from quorumbook.cluster.runtime.local.certificates import Certificates, make_client_port
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.processes import await_leader, await_stopped, stop_all
from quorumbook.cluster.runtime.local.status import fetch
from quorumbook.config import Endpoint
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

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
            wait_until((folder / "identity.seal").exists)
    finally:
        stop_all(open_deployment(data))


@pytest.mark.slow
def test_nothing_is_ready_while_the_certificates_are_expired(tmp_path: Path) -> None:
    terminal, base = Terminal(tmp_path / "cluster"), free_base_port()
    try:
        terminal("up", "--client-tls", "--chain", "none", "--base-port", str(base), "--detach")
        deployment = terminal.deployment
        signer = Certificates(deployment.root, deployment.members)._signer("authority.pem")
        for member in deployment.members:
            expiring = make_client_port(signer, member.host, cast("int", 60 / 86_400))
            (deployment.folder(member.number) / "tls/clients.pem").write_bytes(expiring)
        terminal("up", "--web", "--detach")
        checks = [Endpoint("127.0.0.1", kind.port_of(base)) for kind in (WEB, RECORDER)]
        checks += [member.http for member in deployment.members]
        wait_until(lambda: all("is not ready" in why_unready(one) for one in checks), 240)
        assert "expired" in why_unready(checks[-1])
        terminal("keys", "rotate")
        wait_until(lambda: not any(map(why_unready, checks)), 120)
    finally:
        stop_all(open_deployment(terminal.data))

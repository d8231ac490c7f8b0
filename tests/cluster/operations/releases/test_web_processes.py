"""A machine with two web processes always has one that serves, also if the upgrade fails."""

from contextlib import suppress

import pytest

from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.cluster.operations.releases.server import SIGNER, Server

pytestmark = pytest.mark.integration

WEB = ("quorumbook-web@1", "quorumbook-web@2")
START_SECONDS = 20


class TwoProcesses:
    """Lets a server's web processes start slowly, and fails as soon as none is ready."""

    def __init__(self, server: Server, monkeypatch: pytest.MonkeyPatch) -> None:
        self._server = server
        self._stopped_at = dict.fromkeys(WEB, 0.0)
        self.kill_at = ""
        server.running |= dict.fromkeys(WEB, "1")
        server.on_call = self._check
        monkeypatch.setattr(server, "health", self._health)
        monkeypatch.setattr(
            "quorumbook.cluster.operations.releases.turns.why_unready", lambda _: ""
        )

    def _health(self, unit: str) -> str:
        return "starts" if self._server.time < self._stopped_at.get(unit, 0) + START_SECONDS else ""

    def _check(self, verb: str) -> None:
        server = self._server
        self._stopped_at |= {one: server.time for one in WEB if one not in server.running}
        assert not all(map(self._health, WEB))
        if verb == self.kill_at and server.version == "2":
            self.kill_at = ""
            raise KeyboardInterrupt


@pytest.mark.parametrize("kill_at", ["", "daemon-reload", "sleep", "stop"])
def test_both_get_the_new_release_one_after_the_other(
    server: Server, monkeypatch: pytest.MonkeyPatch, kill_at: str
) -> None:
    TwoProcesses(server, monkeypatch).kill_at, release = kill_at, server.signed("2")
    with suppress(KeyboardInterrupt):
        server.command().forward(release)
    if kill_at:
        assert server.running[WEB[1]] == "1"
        server.command().forward(release)
    assert server.running == dict.fromkeys((SIGNER, *WEB), "2")


def test_release_that_does_not_start_never_reaches_the_second_process(
    server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    TwoProcesses(server, monkeypatch)
    server.broken = {"2"}
    with pytest.raises(DeploymentError, match=r"This machine runs .* again"):
        server.command().forward(server.signed("2"))
    assert server.running == dict.fromkeys((SIGNER, *WEB), "1")

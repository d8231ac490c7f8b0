"""Three releases, and a server with the first."""

from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.releases.installing import pack
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from tests.cluster.operations.releases.server import Server
from tests.support.releases import commit_release

_NO_PYTHON = "server:\n\tmkdir -p .venv/bin; ln -s /bin/true .venv/bin/python; touch a__mypyc.so\n"


@pytest.fixture(scope="session")
def archives(tmp_path_factory: pytest.TempPathFactory) -> dict[str, bytes]:
    """Return releases whose checks always pass. Each has another unit for the signer."""
    checkout, found = tmp_path_factory.mktemp("source"), {}
    for version in "123":
        unit = {"config/deployment/quorumbook-signer.service": f"# {version}\n"}
        commit_release(checkout, version, {"Makefile": _NO_PYTHON, **unit})
        found[version] = pack(checkout)
    return found


@pytest.fixture
def server(tmp_path: Path, archives: dict[str, bytes]) -> Server:
    """Return a server whose nodes do not run."""
    plan = Plan(3, free_base_port(), "dev", peer_tls=False)
    return Server(tmp_path, create_deployment(tmp_path / "var/lib/quorumbook", plan), archives)

"""What a failed `up` removes, keeps and leaves running."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.history import history_process
from quorumbook.cluster.runtime.chain.wallet import deploy_development_vault
from quorumbook.cluster.runtime.local.deployment import holds_cluster
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner, make_key
from tests.support.settlement.development_chain import DEVCHAIN, running
from tests.support.terminal import Terminal

pytestmark = [pytest.mark.integration, pytest.mark.slow]


@pytest.fixture
def qb(tmp_path: Path) -> Iterator[Terminal]:
    terminal = Terminal(tmp_path / "data")
    yield terminal
    if holds_cluster(terminal.data):
        stop_all(terminal.deployment)


def fail_at_the_import(qb: Terminal, *options: str) -> str:
    """Create a cluster with a markets file that is refused only when all else runs."""
    file = qb.data.with_name("m.csv")
    file.write_text("event,market,closes\nLate,M,2020-01-01\n")
    new = ("--base-port", str(free_base_port()), "--profile", "dev", "--markets", str(file))
    output: str = qb("up", *new, *options, "--detach", code=1)
    assert "has passed" in output
    return output


def test_new_cluster_that_nothing_else_knows_is_removed(qb: Terminal) -> None:
    fail_at_the_import(qb, "--history")

    assert not qb.data.exists()


def test_new_cluster_stays_once_its_settlers_have_run_for_a_real_vault(
    qb: Terminal, tmp_path: Path
) -> None:
    files = [tmp_path / f"{number}.key" for number in (1, 2, 3)]
    signers = ["0x" + KeySigner(make_key(file)).address.hex() for file in files]
    with running(DEVCHAIN) as url:
        vault = deploy_development_vault(url, signers, 3).vault
        keys = [word for file in files for word in ("--signer", f"file:{file}")]

        assert vault in fail_at_the_import(qb, "--chain", url, "--vault", vault, *keys)

    assert (qb.data / "operator.key").exists()
    assert found(qb.data) == {f"settler-{number}": None for number in (1, 2, 3)}


def test_cluster_of_an_outside_database_stays_and_a_refused_chain_stops_no_program(
    qb: Terminal, tmp_path: Path
) -> None:
    assert "stays" in fail_at_the_import(qb, "--history", str(tmp_path / "history.db"))
    recorder = qb("up", "--detach")["history"]
    qb("account", "create", "alice", "--deposit", "50")

    assert "before the first deposit" in qb("up", "--chain", "dev", "--detach", code=1)

    assert history_process(qb.data) == recorder is not None

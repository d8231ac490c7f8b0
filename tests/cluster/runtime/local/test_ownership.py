"""Commands run as root in a service user's cluster create no files owned by root."""

import os
import pwd
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local import root_files
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment, open_deployment
from quorumbook.cluster.runtime.local.ownership import owners_kept
from quorumbook.cluster.runtime.local.processes import spawn_node, stop_all
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.side_processes import SideProcess, start
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.folder_owner import other_owner
from tests.support.installations import install
from tests.support.paths import ROOT

pytestmark = [pytest.mark.integration, pytest.mark.skipif(os.geteuid() != 0, reason="needs root")]
SERVICE = 65534


@pytest.fixture
def data() -> Iterator[Path]:
    """Return a stopped cluster of the service's user, who cannot enter pytest's folder."""
    place = Path(tempfile.mkdtemp(prefix="quorumbook-owner-", dir="/tmp"))
    place.chmod(0o755)
    deployment = create_deployment(place / "cluster", Plan(3, free_base_port(), "dev"))
    for path in (deployment.root, *deployment.root.rglob("*")):
        os.chown(path, SERVICE, SERVICE)
    yield deployment.root
    stop_all(deployment)
    shutil.rmtree(place)


def files_of_root(data: Path) -> list[str]:
    """Return the names of the entries that belong to root."""
    return sorted(path.name for path in data.rglob("*") if path.lstat().st_uid == 0)


def quorumbook(*words: str | Path, python: str | Path = sys.executable) -> str:
    """Run a command as root, and return its error; "" if it succeeds."""
    command = [python, "-m", "quorumbook.cluster", *words]
    done = subprocess.run(command, capture_output=True, text=True, check=False, cwd="/")
    return done.stderr if done.returncode else ""


def python_for_service(folder: Path) -> str:
    """Return an interpreter with which the service's user can run this checkout, or skip."""
    choices = [sys.executable]
    public = os.pathsep.join(one for one in os.get_exec_path() if not one.startswith("/root/"))
    system = shutil.which(f"python3.{sys.version_info.minor}", path=public)
    if system:  # Ours may be in root's home.
        subprocess.run([system, "-m", "venv", "--without-pip", folder], check=True)
        (packages,) = folder.glob("lib/*/site-packages")
        ours = sysconfig.get_path("purelib")
        (packages / "checkout.pth").write_text(f"import site; site.addsitedir({ours!r})\n")
        choices.append(str(folder / "bin" / "python"))
    for python in choices:
        with suppress(OSError, subprocess.CalledProcessError):
            words = [python, "-c", "import quorumbook.node.runtime"]
            subprocess.run(words, user=SERVICE, cwd="/", check=True, capture_output=True)
            return python
    pytest.skip("other users cannot read this checkout or its Python")


def test_files_created_by_root_in_a_data_folder_belong_to_the_folders_owner(data: Path) -> None:
    backup = data.parent / "backup"
    assert not quorumbook("keys", "init", "desk", "--data", data)
    assert not quorumbook("keys", "rotate", f"--data={data}")
    assert not quorumbook("backup", "create", "1", backup, "--data", data)
    shutil.move(data / "node-1", data.parent / "lost")
    assert not quorumbook("backup", "restore", backup, data / "node-1")
    assert files_of_root(data) == []
    assert backup.stat().st_uid == 0


def test_existing_root_files_and_link_targets_keep_their_owner(data: Path) -> None:
    outside = data.parent / "secret"
    outside.touch()
    for name in ("operator.key", "cluster.txt"):
        (data / name).touch()
        os.chown(data / name, 0, 0)
    with owners_kept([data]):
        replace(data / "operator.key", b"new")
        (data / "cluster.txt").rename(data / "renamed")
        (data / "hard").hardlink_to(outside)
        (data / "soft").symlink_to(outside)
    assert files_of_root(data) == ["hard", "operator.key", "renamed", "soft"]
    assert outside.stat().st_uid == 0


def test_folder_and_files_that_root_made_with_other_tools_go_to_the_programs_user(
    data: Path,
) -> None:
    shutil.rmtree(data / "node-2")
    (data / "node-2").mkdir(mode=0o700)
    (data / "node-3" / "cluster.key").unlink()
    for name in ("node-2/genesis.bin", "node-2/cluster.key", "node-3/cluster.key"):
        shutil.copy(data / "node-1" / Path(name).name, data / name)
    with owners_kept([data]):
        assert files_of_root(data) == []


def test_secrets_of_root_and_a_node_that_ran_as_root_are_not_handed_over(data: Path) -> None:
    for name in ("moved", "linked", "target"):
        (data.parent / name).touch()
    os.utime(data.parent / "moved", (1, 1))
    (data.parent / "moved").rename(data / "node-1" / "broker.key")
    (data / "node-1" / "gas.key").hardlink_to(data.parent / "linked")
    (data / "node-1" / "server.key").symlink_to(data.parent / "target")
    (data / "node-2" / "node.lock").unlink(missing_ok=True)
    (data / "node-2" / "node.lock").touch()
    with owners_kept([data]):
        assert files_of_root(data) == ["broker.key", "gas.key", "node.lock", "server.key"]
    assert (data.parent / "target").stat().st_uid == 0


def test_what_no_program_reads_stays_roots(data: Path) -> None:
    shutil.rmtree(data / "node-2")
    shutil.copytree(data / "node-1", data / "node-2", ignore=shutil.ignore_patterns("*.lock"))
    for name in ("node-1/operator.key", "node-1/backup.env", "node-2/signer.key"):
        (data / name).touch(0o600)
    with owners_kept([data]):
        assert files_of_root(data) == ["backup.env", "operator.key", "signer.key"]


@pytest.mark.parametrize("name", ["node-9", "web", "node-1/tls"])
def test_folder_of_root_that_was_given_a_programs_name_stays_roots(data: Path, name: str) -> None:
    shutil.rmtree(data / "node-1" / "tls")
    (data / "safe").mkdir(mode=0o700)
    for file in ("authority.pem", "authorities.pem"):
        (data / "safe" / file).touch(0o600)
    (data / "safe").rename(data / name)
    with owners_kept([data]):
        assert files_of_root(data) == ["authorities.pem", "authority.pem", Path(name).name]


def test_cluster_of_root_in_another_users_folder_stays_roots(data: Path) -> None:
    own = create_deployment(data.parent / "own", Plan(3, 7_000, "dev")).root
    os.chown(own, SERVICE, SERVICE)
    with owners_kept([own]):
        assert {one.stat().st_uid for one in own.rglob("*")} == {0}


def test_key_that_root_creates_in_the_signers_folder_belongs_to_the_signer(
    data: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(root_files, "_SERVICE_USERS", (pwd.getpwuid(SERVICE).pw_name,))
    key = data.parent / "signer" / "next.key"
    key.parent.mkdir()
    os.chown(key.parent, SERVICE, SERVICE)
    with owners_kept([key]):
        key.touch()
    assert key.stat().st_uid == SERVICE


def test_root_leaves_no_files_in_the_store_of_a_service(data: Path) -> None:
    store = data.parent / "store"
    store.mkdir()
    os.chown(store, SERVICE, SERVICE)
    (data / "node-1" / "fresh").unlink()
    with owners_kept([data]), closing(Journal(data / "node-1" / "journal")) as journal:
        journal.save_vote(1, 1)
    assert not quorumbook("backup", "run", "1", store, "--once", "--no-database", "--data", data)
    assert not quorumbook("backup", "try", store)

    assert any(store.glob("trials/*"))
    assert files_of_root(store) == files_of_root(data) == []


def test_node_that_already_ran_as_root_keeps_running_as_root(data: Path) -> None:
    lock = data / "node-1" / "node.lock"
    lock.unlink(missing_ok=True)
    assert other_owner(lock) is not None
    lock.touch()
    assert other_owner(lock) is None


def link(path: Path, target: Path) -> None:
    """Make a symbolic link as the service's user would."""
    path.parent.mkdir(exist_ok=True)
    os.chown(path.parent, SERVICE, SERVICE)
    path.unlink(missing_ok=True)
    path.symlink_to(target)
    os.lchown(path, SERVICE, SERVICE)


def test_symlink_in_a_data_folder_cannot_make_root_write_or_chown_its_target(data: Path) -> None:
    secret = data.parent / "secret"
    secret.write_text("of root")
    link(data / "node-1" / "log" / "stderr.log", secret)
    with pytest.raises(DeploymentError, match="Permission denied"):
        spawn_node(open_deployment(data), 1)
    for name in ("process.lock", "output.log"):
        link(data / name.partition(".")[0] / name, secret)
        with pytest.raises(DeploymentError, match=f"Permission denied: .*{name}"):
            start(SideProcess(data / name.partition(".")[0], ("--help",)))

    with closing(open_database(data / "history.db")) as database:
        os.chown(database.name, SERVICE, SERVICE)
        link(data / "history.db.recorder", secret)
        for name in ("recorder", "new"):
            give_up = database.claim(name)
            assert give_up is not None
            give_up()
    assert (data / "history.db.new").stat().st_uid == SERVICE
    assert (secret.stat().st_uid, secret.read_text()) == (0, "of root")


def test_symlink_to_a_root_owned_file_does_not_make_a_program_run_as_root(data: Path) -> None:
    link(data / "node-1" / "node.lock", Path(__file__))
    link(data / "history", data.parent)
    assert other_owner(data / "node-1" / "node.lock") is not None
    assert other_owner(data / "history" / "process.lock") is not None


def test_backup_made_by_root_stays_owned_by_root_in_another_users_folder(data: Path) -> None:
    destination = data.parent / "home"
    destination.mkdir()
    os.chown(destination, 1_234, 1_234)
    with owners_kept([data, destination]):
        (destination / "backup").touch()
    assert files_of_root(destination) == ["backup"]


@pytest.mark.parametrize("can_run", [True, False])
def test_new_cluster_belongs_to_the_folders_owner_only_if_that_user_can_run_python(
    data: Path, tmp_path: Path, *, can_run: bool
) -> None:
    tmp_path.chmod(0o700)
    python = (
        python_for_service(data.parent / "python")
        if can_run
        else install(tmp_path / "private") / "python"
    )
    empty = data.parent / "empty"
    empty.mkdir()
    os.chown(empty, SERVICE, SERVICE)
    assert not quorumbook("create", *["--host", "127.0.0.1"] * 3, "--data", empty, python=python)
    assert {one.stat().st_uid for one in empty.rglob("*")} == {SERVICE if can_run else 0}


def test_node_is_not_started_if_its_owner_cannot_run_it(data: Path, tmp_path: Path) -> None:
    tmp_path.chmod(0o700)
    python = install(tmp_path / "private") / "python"
    error = quorumbook("node", "start", "1", "--recover", "--data", data, python=python)
    assert "who cannot run this installation" in error
    assert files_of_root(data) == []


@pytest.mark.slow
def test_root_follows_the_runbook_for_a_lost_folder_and_the_node_runs_as_its_owner(
    data: Path,
) -> None:
    python = python_for_service(data.parent / "python")
    shutil.rmtree(data / "node-2")
    page = (ROOT / "docs/on-call/nodes.md").read_text()
    steps = page.partition("**A lost disk or folder.**")[2].split("```")[1]
    command = f'quorumbook() {{ {python} -m quorumbook.cluster "$@" --data {data}; }}'
    script = command + steps.replace(".quorumbook", str(data))
    subprocess.run(["bash", "-e", "-c", script], check=True, cwd="/")
    assert Path(f"/proc/{open_deployment(data).running(2)}").stat().st_uid == SERVICE
    assert files_of_root(data) == []


@pytest.mark.slow
def test_root_starts_nodes_and_the_recorder_as_the_owner(data: Path) -> None:
    python = python_for_service(data.parent / "python")
    assert not quorumbook("up", "--history", "--detach", "--data", data, python=python)
    assert not quorumbook("node", "stop", "3", "--data", data, python=python)
    assert not quorumbook("node", "start", "3", "--recover", "--data", data, python=python)
    assert Path(f"/proc/{open_deployment(data).running(3)}").stat().st_uid == SERVICE
    assert files_of_root(data) == []

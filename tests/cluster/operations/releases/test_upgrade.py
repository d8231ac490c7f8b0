"""What one machine accepts, and what it runs after a failure or a kill."""

import sys
from contextlib import suppress
from itertools import count
from pathlib import Path

import pytest
from msgspec import structs
from nacl.signing import SigningKey

from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.cluster.operations.releases.signing import SignedRelease, read_release, sign_release
from quorumbook.cluster.operations.releases.upgrading import MachineUpgrade
from quorumbook.cluster.releases.installing import InstallError, Releases, hash_of
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.cluster.operations.machines.example_file import KEYS, PUBLIC
from tests.cluster.operations.releases.server import SIGNER, Server
from tests.released.release import upgraded_release
from tests.released.rolling import UnavailableError, runnable_sources

pytestmark = pytest.mark.integration


def unit_of(server: Server) -> Path:
    return server.releases.root / f"etc/systemd/system/{SIGNER}.service"


def assert_runs(server: Server, version: str) -> None:
    assert (server.version, server.running) == (version, {SIGNER: version})
    assert unit_of(server).read_text() == f"# {version}\n"
    assert read_exchange(server.file).release == hash_of(server.archives[version])


def assert_refused(server: Server, release: SignedRelease, message: str) -> None:
    version, installed = server.version, set(server.releases.folder.iterdir())
    with pytest.raises(DeploymentError, match=message):
        server.command().forward(release)
    assert set(server.releases.folder.iterdir()) == installed
    assert_runs(server, version)


def test_machine_keeps_one_release_to_go_back_to(server: Server) -> None:
    second, third = server.signed("2"), server.signed("3")
    for release in (second, third, third):
        server.command().forward(release)
    assert_runs(server, "3")
    assert len(list(server.releases.folder.glob("*/"))) == 2
    with pytest.raises(DeploymentError, match="was not to this release"):
        server.command().back(second)
    server.command().back(third)
    assert_runs(server, "2")


def test_machine_goes_back_only_with_settings_that_the_old_release_knows(
    server: Server, tmp_path: Path
) -> None:
    try:
        sources = runnable_sources(upgraded_release().name, tmp_path / "sources")
    except UnavailableError as reason:
        pytest.skip(str(reason))
    python = server.releases.link / ".venv/bin/python"
    python.unlink()
    python.write_text(f'#!/bin/sh\ncd "{sources}"; shift; exec "{sys.executable}" "$@"')
    python.chmod(0o755)
    server.command().forward(release := server.signed("2"))
    known = server.file.read_text()
    newer = f'[hosts]\nmaker = "{read_exchange(server.file).hosts.recorder}"  # Café\n'
    server.file.write_text(known.replace("[hosts]\n", newer))

    with pytest.raises(DeploymentError, match=r"maker.*so nothing changes"):
        server.command().back(release)
    assert_runs(server, "2")

    server.file.write_text(known)
    server.command().back(release)
    assert_runs(server, "1")


def test_two_different_operators_must_sign_for_this_exchange(server: Server) -> None:
    assert_refused(server, alone := server.signed("2", 0, 0), "signed by first$")
    own, stranger = alone.signatures[PUBLIC[0]], SigningKey.generate()
    theirs = {bytes(stranger.verify_key).hex(): stranger.sign(alone.statement.message).signature}
    alone.signatures.update({PUBLIC[0].upper(): own, PUBLIC[1]: own, PUBLIC[2]: b"", **theirs})
    assert_refused(server, alone, "signed by first$")
    assert_refused(server, other := server.signed("2", cluster_id="ab" * 16), "another exchange")
    ours = structs.replace(other.statement, cluster_id=server.deployment.cluster_id)
    assert_refused(server, other._replace(statement=ours), "none of them")


def test_old_signatures_do_not_count(server: Server) -> None:
    server.time -= 3_600
    assert_refused(server, server.signed("2"), "signed before")  # As on a replaced machine.
    server.time += 3_600
    old = server.signed("2")
    server.command().forward(server.signed("3"))
    assert_refused(server, old, "signed before")
    unused = server.signed("2")
    server.time -= 3_600
    assert_refused(server, unused, "in the future")
    server.time += 15 * 86_400
    assert_refused(server, unused, "over 14 days ago")


def test_changed_file_is_neither_read_nor_signed(server: Server, tmp_path: Path) -> None:
    release, path = server.signed("2"), tmp_path / "next.release"
    assert read_release(path) == release
    path.write_bytes(path.read_bytes()[:-40])
    with pytest.raises(DeploymentError, match="incomplete"):
        read_release(path)
    changed = release.archive.replace(b"sha256:0", b"sha256:1", 1)
    release._replace(archive=changed).write(path)
    with pytest.raises(DeploymentError, match="changed after it was signed"):
        read_release(path)
    path.unlink()
    file = read_exchange(server.file)
    sign_release(path, changed, file, "id", KEYS[0], 1)
    with pytest.raises(DeploymentError, match="OTHER FILES"):
        sign_release(path, release.archive, file, "id", KEYS[1], 1)


def test_release_that_ends_after_some_seconds_goes_back(server: Server) -> None:
    release, ends = server.signed("2"), server.time + 5

    def end(_: str) -> None:
        if server.version == "2" and server.time > ends:
            server.running.clear()

    server.on_call = end
    with pytest.raises(DeploymentError, match=r"signer has ended\. This machine runs .* again"):
        server.command().forward(release)
    assert_runs(server, "1")


def test_failed_unit_is_started_again_and_a_stopped_one_is_not(server: Server) -> None:
    server.command().forward(release := server.signed("2"))
    server.running, server.ended = {}, {SIGNER: "failed failed"}
    server.command().back(release)
    assert_runs(server, "1")
    server.running, server.ended = {}, {}
    server.command().forward(release)
    assert (server.version, server.running) == ("2", {})


def test_repair_that_does_not_end_a_crash_loop_is_a_failure(server: Server) -> None:
    server.running, server.ended, server.broken = {}, {SIGNER: "activating auto-restart"}, {"2"}
    with pytest.raises(DeploymentError, match="now, but quorumbook-signer has ended"):
        server.command().forward(server.signed("2"))
    assert server.version == "2"


def test_node_that_cannot_ask_for_revoked_keys_needs_now(server: Server) -> None:
    server.file.with_name("units").write_text("quorumbook-node@1")
    assert_refused(server, release := server.signed("2"), "were not checked.*--now")
    command = server.command()
    command.steps.waits_for_others = False
    command.forward(release)
    assert_runs(server, "2")


@pytest.mark.parametrize("code", [1, 75])
def test_new_release_stays_unless_the_old_one_can_read_the_data(server: Server, code: int) -> None:
    python = server.releases.link / ".venv/bin/python"
    python.unlink()
    python.write_text(f"#!/bin/sh\necho newer tables >&2; exit {code}")
    python.chmod(0o755)
    server.broken = {"2"}
    with pytest.raises(DeploymentError, match=r"\(newer tables\), so the new one stays"):
        server.command().forward(server.signed("2"))
    assert server.version == "2"
    server.command().forward(server.signed("3"))
    assert_runs(server, "3")


@pytest.mark.parametrize("result", ["1", "2"])
def test_command_goes_on_after_a_kill_at_each_step(
    server: Server, monkeypatch: pytest.MonkeyPatch, result: str
) -> None:
    server.broken = {"2"} - {result}
    left = 0

    def step(name: str) -> None:
        nonlocal left
        if name not in {"sleep", "list-units"} and (left := left - 1) == 0:
            raise KeyboardInterrupt

    rename = Path.replace

    def renamed(path: Path, target: Path) -> Path:
        step("rename")
        return rename(path, target)

    monkeypatch.setattr(Path, "replace", renamed)
    server.on_call = step
    for steps in count(1):
        release, left = server.signed("2"), steps
        with suppress(KeyboardInterrupt, DeploymentError):
            server.command().forward(release)
        if left > 0:
            assert steps > 8
            break
        with suppress(DeploymentError):
            server.command().forward(release)
        assert_runs(server, result)
        server.command().back(release)


def test_second_command_on_a_machine_is_refused(server: Server) -> None:
    with Releases(server.releases.root).locked(), pytest.raises(InstallError, match="still runs"):
        server.command().forward(server.signed("2"))


def test_edited_unit_is_kept_unless_it_runs_another_installation(server: Server) -> None:
    unit_of(server).write_text("ExecStart=/opt/quorumbook-2/bin/quorumbook\n")
    with pytest.raises(DeploymentError, match="must start a program in /opt/quorumbook"):
        server.command().forward(server.signed("2"))
    unit_of(server).write_text("Nice=1\n")
    server.command().forward(server.signed("2"))
    assert unit_of(server).read_text() == "Nice=1\n"
    assert any("was edited" in line for line in server.output)


def test_only_an_operator_believes_the_file_in_the_data_folder(server: Server) -> None:
    release, data = server.signed("2"), server.deployment.root
    own = server.file.rename(data / server.file.name)
    with pytest.raises(DeploymentError, match=r"there is no .*etc/quorumbook/exchange"):
        MachineUpgrade(server.releases, data, server.output.append, 1)
    server.file.with_name("units").unlink()
    (data / "operator.key").unlink()
    MachineUpgrade(server.releases, data, server.output.append, 1).forward(release)
    assert (server.version, read_exchange(own).release) == ("2", release.statement.release)

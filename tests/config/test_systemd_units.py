"""The systemd units are valid and sandboxed, and their commands work within the sandbox."""

import os
import re
import shlex
import shutil
import signal
import subprocess
from contextlib import suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.web import prepare_web
from quorumbook.cluster.runtime.local.deployment import ensure_key
from quorumbook.cluster.runtime.local.processes import stop_nodes
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.services.settlement.signers.key_signers import make_key
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from tests.support.free_ports import free_ports
from tests.support.history.exchange import Exchange
from tests.support.history.nats_server import nats_server
from tests.support.namespaces.sandbox import confined
from tests.support.paths import ROOT
from tests.support.s3_server import running_s3
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import PATIENCE_SECONDS, wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import status_of

pytestmark = pytest.mark.integration

UNITS: Final = sorted((ROOT / "config" / "deployment").glob("*.service"))
EXPOSURE_MAX: Final = 1.2
"""As docs/operate/servers.md says; 10 is a service without any protection."""
EXPOSURE_OF_ROOT_MAX: Final = 3.0
"""For the two jobs that timers run as root."""
HOSTS: Final = [word for last in (1, 2, 3) for word in ("--host", f"127.0.0.{last}")]
NOBODY: Final = 65_534
STARTED_SECONDS: Final = 120.0
SETTLER: Final = """
node = "../node-1/node.toml"
key = "settler.key"
signer = "unix:{socket}"
[chain]
urls = ["http://127.0.0.1:1"]
chain_id = 1
vault = "0x1111111111111111111111111111111111111111"
"""


@pytest.fixture(scope="module", autouse=True)
def _systemd() -> None:
    if shutil.which("systemd-analyze") is None:
        pytest.skip("units need systemd-analyze, from Debian's package systemd")


def text_of(unit: Path) -> str:
    """Return a unit for a project that is installed here."""
    return unit.read_text().replace("/opt/quorumbook", str(ROOT))


def test_systemd_accepts_each_unit(tmp_path: Path) -> None:
    for unit in (*UNITS, *UNITS[0].parent.glob("*.timer")):
        (tmp_path / unit.name).write_text(text_of(unit))
    files = sorted(tmp_path.iterdir())

    result = subprocess.run(
        ["systemd-analyze", "verify", *files], capture_output=True, text=True, check=False
    )

    assert (result.returncode, result.stderr) == (0, "")


@pytest.mark.parametrize("unit", UNITS, ids=lambda unit: unit.stem)
def test_each_unit_has_a_low_systemd_exposure_score(unit: Path) -> None:
    most = EXPOSURE_OF_ROOT_MAX if "\nUser=\n" in unit.read_text() else EXPOSURE_MAX
    threshold = f"--threshold={most * 10:.0f}"
    command = ["systemd-analyze", "security", "--offline=true", threshold, str(unit)]
    result = subprocess.run(command, capture_output=True, text=True, check=False)

    assert result.returncode == 0, result.stdout


def test_backup_unit_keeps_its_priority_and_may_lower_that_of_a_thread() -> None:
    lines = (UNITS[0].parent / "quorumbook-backup@.service").read_text().splitlines()

    assert not any(line.startswith("Nice=") for line in lines)
    assert [line for line in lines if "SystemCallFilter=" in line][-1].endswith("=setpriority")


def test_node_unit_runs_unprivileged_without_forbidden_system_calls(tmp_path: Path) -> None:
    terminal = Terminal(tmp_path / "quorumbook")
    terminal("create", *HOSTS, "--base-port", str(free_base_port()))
    deployment = terminal.deployment
    traces = [tmp_path / f"calls-{member.number}" for member in deployment.members]
    processes = []
    try:
        for member, trace in zip(deployment.members, traces, strict=True):
            command = started_by("quorumbook-node@", deployment.root, member.number)
            folder = deployment.folder(member.number)
            words = as_ordinary_user(command, trace, folder)
            processes.append(subprocess.Popen(words, start_new_session=True))
        wait_until(lambda: all(poll_status(deployment).values()), 300)
        terminate_repeatedly(processes[0])
        stop_nodes(deployment, deployment.numbers_here())
        codes = [process.wait(PATIENCE_SECONDS) for process in processes]
    finally:
        for process in processes:
            signal_all(process, signal.SIGKILL)

    assert codes == [0, 0, 0]
    assert [trace.read_text() for trace in traces] == ["", "", ""]


def test_settler_and_signer_units_run_unprivileged_without_forbidden_system_calls(
    tmp_path: Path,
) -> None:
    terminal = Terminal(tmp_path / "quorumbook")
    terminal("create", *HOSTS, "--base-port", str(free_base_port()))
    signer, settler = tmp_path / "quorumbook-signer", terminal.data / "settler-1"
    for folder in (signer, settler):
        folder.mkdir(mode=0o700)
    make_key(signer / "signer.key")
    ensure_key(settler / "settler.key")
    socket = signer / "socket"
    (settler / "settler.toml").write_text(SETTLER.format(socket=socket))
    processes = []
    try:
        for unit, data, folder, started in (
            ("quorumbook-signer", terminal.data, signer, "signer_started"),
            # With a relative path: others may not search the folders above this one.
            ("quorumbook-settler@", Path(), terminal.data, "settler_started"),
        ):
            words = as_ordinary_user(started_by(unit, data), tmp_path / f"{unit}.calls", folder)
            output = tmp_path / f"{unit}.log"
            with output.open("wb") as log:
                processes.append(
                    subprocess.Popen(
                        words, stdout=log, stderr=log, cwd=folder, start_new_session=True
                    )
                )
            wait_until(partial(has_logged, output, started), STARTED_SECONDS)
        for process in reversed(processes):
            terminate_repeatedly(process)
        codes = [process.wait(PATIENCE_SECONDS) for process in processes]
    finally:
        for process in processes:
            signal_all(process, signal.SIGKILL)

    assert codes == [0, 0]
    assert [file.read_text() for file in tmp_path.glob("*.calls")] == ["", ""]


@pytest.mark.slow
def test_web_unit_runs_unprivileged_without_forbidden_system_calls(tmp_path: Path) -> None:
    # The process is live but not ready, because no node runs.
    trace = tmp_path / "calls"
    with TemporaryDirectory(dir="/tmp") as name:  # SQLite needs folders that its user may search.
        Path(name).chmod(0o755)
        terminal = Terminal(Path(name, "quorumbook"))
        terminal("create", *HOSTS, "--base-port", str(free_base_port()))
        folder = prepare_web(terminal.deployment).folder
        ensure_key(folder / "broker.key")
        browser = Browser(load_settings(folder / "web.toml").url)
        words = as_ordinary_user(started_by("quorumbook-web@", terminal.data), trace, terminal.data)
        process = subprocess.Popen(words, start_new_session=True)
        try:
            wait_until(
                lambda: process.poll() is not None or status_of(browser, "/livez") == 200, 120
            )
            assert status_of(browser, "/readyz") == 503
        finally:
            signal_all(process, signal.SIGKILL)
            process.wait()

    assert trace.read_text() == ""


@pytest.mark.slow
@pytest.mark.parametrize("unit", ["quorumbook-resolver@", "quorumbook-maker"])
def test_resolver_and_maker_units_run_unprivileged_without_forbidden_system_calls(
    tmp_path: Path, unit: str
) -> None:
    # They are live but not ready, because no node runs.
    trace, (port,) = tmp_path / "calls", free_ports(1)
    with TemporaryDirectory(dir="/tmp") as name:  # click needs folders that its user may search.
        Path(name).chmod(0o755)
        terminal = Terminal(Path(name, "quorumbook"))
        terminal("create", *HOSTS, "--base-port", str(free_base_port()))
        for key in ("keys/resolver-1.key", "maker/wallet.key"):
            (terminal.data / key).parent.mkdir(exist_ok=True)
            make_key(terminal.data / key)
        file = terminal.data / "markets.toml"
        file.write_text('[[markets]]\nevent = "Rain"\nmarket = "Rain"\nliquidity = 1\n')
        command = started_by(unit, terminal.data)
        command[command.index("run") + 1] = str(file)
        command[command.index("--metrics") + 1] = f"127.0.0.1:{port}"
        browser = Browser(f"http://127.0.0.1:{port}")
        words = as_ordinary_user(command, trace, terminal.data)
        process = subprocess.Popen(words, start_new_session=True)
        try:
            wait_until(
                lambda: process.poll() is not None or status_of(browser, "/livez") == 200, 120
            )
            assert status_of(browser, "/readyz") == 503
        finally:
            signal_all(process, signal.SIGKILL)
            process.wait()

    assert trace.read_text() == ""


@pytest.mark.slow
def test_publisher_unit_runs_unprivileged_without_forbidden_system_calls(tmp_path: Path) -> None:
    trace, (port,) = tmp_path / "calls", free_ports(1)
    with TemporaryDirectory(dir="/tmp") as name, nats_server(tmp_path / "nats") as nats:
        data = Path(name)
        (data / "history").mkdir()
        Exchange(data / "history").history().close()
        command = started_by("quorumbook-publisher", data)
        command[command.index("${METRICS}")] = f"127.0.0.1:{port}"
        browser = Browser(f"http://127.0.0.1:{port}")
        words = ["env", f"QUORUMBOOK_NATS={nats.address}", *as_ordinary_user(command, trace, data)]
        process = subprocess.Popen(words, start_new_session=True)
        try:
            wait_until(
                lambda: process.poll() is not None or status_of(browser, "/readyz") == 200, 120
            )
            assert process.poll() is None
        finally:
            signal_all(process, signal.SIGKILL)
            process.wait()

    assert trace.read_text() == ""


@pytest.mark.soak
def test_backup_units_run_unprivileged_without_forbidden_system_calls(tmp_path: Path) -> None:
    trace, (port,) = tmp_path / "calls", free_ports(1)
    with TemporaryDirectory(dir="/tmp") as name, running_s3(tmp_path / "s3") as s3:
        Path(name).chmod(0o755)
        environment = {**os.environ, **s3.environment, "QUORUMBOOK_BACKUPS": s3.url("units")}
        with running_cluster(Path(name, "quorumbook")) as terminal:
            terminal("snapshot", "create")
            command = started_by("quorumbook-backup@", terminal.data)
            command[command.index("--metrics") + 1] = f"127.0.0.1:{port}"
            command[command.index("$OPTIONS")] = "--no-database"
            words = as_ordinary_user(command, trace, terminal.data)
            process = subprocess.Popen(words, env=environment, start_new_session=True)
            try:
                browser = Browser(f"http://127.0.0.1:{port}")
                wait_until(lambda: status_of(browser, "/readyz") == 200, 600)
            finally:
                signal_all(process, signal.SIGKILL)
                process.wait()
        (call,) = trace.read_text().splitlines()  # Only this unit allows it.
        assert "setpriority(PRIO_PROCESS, 0, 19)" in call
        command = started_by("quorumbook-backup-trial", terminal.data)
        command[command.index("--scratch") + 1] = name
        subprocess.run(as_ordinary_user(command, trace, Path(name)), env=environment, check=True)

    assert trace.read_text() == ""


def signal_all(process: subprocess.Popen[bytes], number: signal.Signals) -> None:
    """Signal a command and what it has started, unless it has ended: strace passes nothing on."""
    if process.poll() is None:
        os.killpg(process.pid, number)


def terminate_repeatedly(process: subprocess.Popen[bytes]) -> None:
    """Send SIGTERM until a command has ended, so that one arrives in each phase of its stop."""

    def has_ended() -> bool:
        signal_all(process, signal.SIGTERM)
        return process.poll() is not None

    wait_until(has_ended)


def has_logged(log: Path, event: str) -> bool:
    """Return whether a program has logged an event. Fail if it has logged a fatal error."""
    text = log.read_text()
    assert "exit_code" not in text, text
    return event in text


def started_by(unit: str, data: Path, instance: int = 1) -> list[str]:
    """Return the command that systemd would run, for data in another folder."""
    text = text_of(next(one for one in UNITS if one.stem == unit))
    found = re.search(r"^ExecStart=(.+)$", text, re.MULTILINE)
    assert found is not None
    command = found[1].replace("%i", str(instance))
    for folder in ("/var/lib/quorumbook", "/run/quorumbook"):
        command = command.replace(folder, str(data))
    return shlex.split(command)


def as_ordinary_user(command: list[str], trace: Path, folder: Path) -> list[str]:
    """Return `command` wrapped to run unprivileged and log forbidden system calls to `trace`.

    Under root it runs as `nobody` with read access to all files, because Python may be in root's
    home.
    """
    trace.touch()
    command = confined(command, str(trace))
    if os.geteuid() != 0:
        return command
    for path in (trace, folder, *folder.rglob("*")):
        with suppress(FileNotFoundError):  # A running node has renamed its temporary file.
            os.chown(path, NOBODY, NOBODY)
    reading = "dac_read_search"
    return [
        *("setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "--no-new-privs"),
        *(f"--inh-caps=-all,+{reading}", f"--ambient-caps=-all,+{reading}"),
        *(f"--bounding-set=-all,+{reading}", "--", *command),
    ]

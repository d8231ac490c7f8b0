"""Log and audit files: rotation, durability, full disks and escaping of users' text."""

import json
import os
import signal
import subprocess
import sys
from http import HTTPStatus
from pathlib import Path
from queue import SimpleQueue
from threading import get_ident

import msgspec
import pytest

from quorumbook.node.audit.trail import read_lines, verify_audit_log
from quorumbook.node.telemetry import audit_file, logs
from quorumbook.node.telemetry.audit_file import AuditFile
from quorumbook.node.telemetry.json_lines import json_line
from quorumbook.node.telemetry.logs import LOG_FILE, LogFile
from tests.support.paths import ROOT

HOSTILE = "\x1b[2J\x07\r\n\x7f\x9b31m\u202egnp.exe\u2028\u200b\ufeff\U000e0041"
NODE = """
import asyncio, sys
from pathlib import Path
import structlog, uvloop
from quorumbook.node.telemetry.logs import configure_logs

async def wait() -> None:
    print("ready", flush=True)
    await asyncio.to_thread(sys.stdin.readline)
    structlog.get_logger().info("node_stopped")

configure_logs(Path(sys.argv[1]), "info", 1)
uvloop.run(wait())
"""


@pytest.mark.integration
@pytest.mark.parametrize("number", [signal.SIGHUP, signal.SIGUSR1])
def test_signal_after_a_rename_reopens_the_log(tmp_path: Path, number: int) -> None:
    """The logrotate tool renames a log file and then sends a signal."""
    log = tmp_path / LOG_FILE
    command = [sys.executable, "-c", NODE, str(tmp_path)]
    with subprocess.Popen(
        command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as node:
        assert node.stdin is not None
        assert node.stdout is not None
        assert node.stdout.readline() == "ready\n"
        log.rename(tmp_path / "node.jsonl-20261221")
        node.send_signal(number)
        while not log.exists() or not log.stat().st_size:
            assert node.poll() is None
        node.stdin.write("\n")
        node.stdin.flush()
        assert node.wait() == 0

    lines = [json.loads(line) for line in log.read_bytes().splitlines()]
    assert [line["event"] for line in lines] == ["log_reopened", "node_stopped"]
    assert lines[0].keys() == lines[1].keys()
    assert (tmp_path / "node.jsonl-20261221").read_bytes() == b""


@pytest.mark.integration
def test_log_can_be_a_symlink_to_stdout(tmp_path: Path) -> None:
    """Container images use such a link to show the log in `docker logs`."""
    (tmp_path / LOG_FILE).symlink_to("/dev/stdout")
    command = [sys.executable, "-c", NODE, str(tmp_path)]
    done = subprocess.run(command, cwd=ROOT, input="\n", capture_output=True, text=True, check=True)

    assert json.loads(done.stdout.splitlines()[1])["event"] == "node_stopped"


def test_renamed_or_deleted_log_is_reopened_without_a_signal(tmp_path: Path) -> None:
    log = tmp_path / LOG_FILE
    file = LogFile(tmp_path)
    file.write(b"one\n")
    log.rename(tmp_path / "older")
    file.write(b"two\n")
    assert log.read_bytes() == b"two\n"
    log.unlink()
    file.write(b"three\n")
    assert log.read_bytes() == b"three\n"
    log.rename(tmp_path / "newer")
    log.write_bytes(b"")  # As `create` of logrotate does.
    file.write(b"four\n")
    file.close()

    assert log.read_bytes() == b"four\n"
    assert (tmp_path / "newer").read_bytes() == b"three\n"


def test_externally_truncated_log_restarts_without_a_hole_or_rotation(tmp_path: Path) -> None:
    file = LogFile(tmp_path, rotate_at_bytes=20)
    for _ in range(5):
        file.write(b"ten bytes\n")
        os.truncate(tmp_path / LOG_FILE, 0)
    file.write(b"ten bytes\n")
    file.close()

    assert {path.name: path.read_bytes() for path in tmp_path.iterdir()} == {
        LOG_FILE: b"ten bytes\n"
    }


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="there is no /dev/full")
def test_log_write_to_a_full_disk_does_not_raise(tmp_path: Path) -> None:
    (tmp_path / LOG_FILE).symlink_to("/dev/full")
    file = LogFile(tmp_path)
    file.write(b"lost\n")
    file.close()


def test_log_line_escapes_control_characters_and_round_trips_as_json() -> None:
    line = json_line({"event": "market_created", "name": f"Zürich {HOSTILE} 🎲"}, repr)
    shown = line.decode()

    assert json.loads(line)["name"] == f"Zürich {HOSTILE} 🎲"
    assert "Zürich" in shown
    assert [one for one in shown if not one.isprintable()] == []


def test_log_line_accepts_surrogates_bytes_and_large_integers() -> None:
    line = json_line({"file": "a\udcff\x1b", "amount": 1 << 70, "key": b"\x01"}, repr)

    assert json.loads(line) == {"file": "a\udcff\x1b", "amount": 1 << 70, "key": repr(b"\x01")}


def test_log_line_has_only_the_repr_of_what_is_no_json() -> None:
    class Login(msgspec.Struct):
        password: str

        def __repr__(self) -> str:
            return "a login"

    line = json_line({"all": [Login("hidden"), b"\1", {1}, ("a", HTTPStatus.OK)], "by": {2: None}})

    assert json.loads(line) == {
        "all": ["a login", repr(b"\1"), "{1}", ["a", 200]],
        "by": {"2": None},
    }


def test_audit_line_escapes_control_characters_and_still_verifies(tmp_path: Path) -> None:
    file = AuditFile(tmp_path, 1 << 20)
    file.append([{"time_ms": 1, "event": "peer_refused", "reason": HOSTILE}])
    file.close()
    content = next(tmp_path.glob("0*.jsonl")).read_text()

    assert verify_audit_log(tmp_path).findings == []
    assert [line["reason"] for line in read_lines(tmp_path) if "reason" in line] == [HOSTILE]
    assert [one for one in content if not one.isprintable() and one != "\n"] == []


def test_directory_is_synced_when_an_audit_file_is_created(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    synced: list[Path] = []
    sync = os.fsync

    def spy(descriptor: int) -> None:
        synced.append(Path(f"/proc/self/fd/{descriptor}").readlink())
        sync(descriptor)

    monkeypatch.setattr(os, "fsync", spy)
    folder = tmp_path / "audit" / "acts"
    file = AuditFile(folder, 1 << 20)
    assert synced == [folder, folder.parent]
    synced.clear()
    file.append([{"time_ms": 1, "event": "act"}])
    assert synced == [folder]
    file.append([{"time_ms": 2, "event": "act"}])
    file.close()

    assert synced == [folder]


def test_directory_of_a_new_log_file_is_synced_in_another_thread(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    synced: SimpleQueue[tuple[Path, int]] = SimpleQueue()
    sync = os.fsync

    def spy(descriptor: int) -> None:
        sync(descriptor)
        synced.put((Path(f"/proc/self/fd/{descriptor}").readlink(), get_ident()))

    monkeypatch.setattr(os, "fsync", spy)
    file = LogFile(tmp_path, rotate_at_bytes=1)
    for _ in range(2):  # The second line begins a new file.
        file.write(b"line\n")
        folder, thread = synced.get(timeout=30)
        assert (folder, thread == get_ident()) == (tmp_path, False)
    file.close()


def test_nearly_full_disk_drops_log_and_audit_lines_but_keeps_errors(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The remaining space is reserved for the journal."""
    room = [0]
    for module in (logs, audit_file):
        monkeypatch.setattr(module, "room_for_others", lambda _folder: room[0])
    log, audit = LogFile(tmp_path), AuditFile(tmp_path / "acts", 1 << 20)
    log.write(b'{"level":"info"}\n')
    log.write(b'{"level":"info"}\n')
    assert (tmp_path / LOG_FILE).read_bytes() == b""
    log.write(b'{"level":"critical"}\n')
    log.write(b'{"level":"error"}\n')
    with pytest.raises(OSError, match="the journal needs the rest"):
        audit.append([{"time_ms": 1, "event": "act"}])
    room[0] = 1
    log.write(b'{"level":"info"}\n')
    audit.append([{"time_ms": 1, "event": "act"}])
    log.close()
    audit.close()
    lines = [json.loads(line) for line in (tmp_path / LOG_FILE).read_bytes().splitlines()]

    assert [line["level"] for line in lines] == ["warning", "critical", "error", "info"]
    assert (lines[0]["event"], lines[0]["lines"]) == ("log_lines_dropped", 2)
    assert verify_audit_log(tmp_path / "acts").findings == []

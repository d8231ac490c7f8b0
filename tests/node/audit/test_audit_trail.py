"""The audit log keeps what is written to it, and verification detects changes."""

import asyncio
import json
from collections.abc import Callable
from pathlib import Path

import pytest

from quorumbook.node.audit.trail import Head, compare_acts, read_lines, verify_audit_log
from quorumbook.node.telemetry import audit_log
from quorumbook.node.telemetry.audit_file import HEAD_NAME, AuditFile
from quorumbook.node.telemetry.audit_log import MOST_SUMS, AuditLog, LogRateLimit
from quorumbook.node.telemetry.audit_logs import LOGIN_ALLOWANCES

MOST = 65_536


def fill(folder: Path, count: int, most_bytes: int = MOST) -> None:
    """Open the audit log, write `count` lines in batches of five, and close it."""
    file = AuditFile(folder, most_bytes)
    for first in range(0, count, 5):
        file.append([{"time_ms": n, "event": "seen", "what": n} for n in range(first, first + 5)])
    file.close()


def test_audit_log_continues_its_hash_chain_after_a_torn_write(tmp_path: Path) -> None:
    fill(tmp_path, 10)
    (file,) = tmp_path.glob("*.jsonl")
    with file.open("ab") as torn:
        torn.write(b'{"number":12,"time')
    fill(tmp_path, 10)

    report = verify_audit_log(tmp_path)
    assert (report.first, report.lines, report.findings) == (1, 21, [])
    assert [line["what"] for line in read_lines(tmp_path) if "what" in line] == [*range(10)] * 2
    assert file.stat().st_mode & 0o777 == 0o600


def test_audit_log_rotation_keeps_the_size_limit_and_a_valid_chain(tmp_path: Path) -> None:
    fill(tmp_path, 3_000)

    report = verify_audit_log(tmp_path)
    assert report.findings == []
    assert report.first > 1
    assert report.head.number - report.first + 1 == report.lines
    assert MOST // 2 < sum(path.stat().st_size for path in tmp_path.iterdir()) <= MOST * 1.1


def without_line(content: bytes) -> bytes:
    """Return the file without its fifth line."""
    lines = content.splitlines(keepends=True)
    return b"".join(lines[:4] + lines[5:])


@pytest.mark.parametrize(
    ("change", "finding"),
    [
        (lambda content: content.replace(b'"what":3', b'"what":4'), "was changed"),
        (without_line, "the next one is 6"),
        (lambda content: content[: content.rindex(b"\n", 0, -1) + 1], "once had"),
        (lambda content: content.replace(b'"number":5', b'"numbxr":5'), "no line of an audit"),
    ],
)
def test_verification_detects_edited_removed_and_malformed_lines(
    tmp_path: Path, change: Callable[[bytes], bytes], finding: str
) -> None:
    """The finding remains after the node has appended more lines."""
    fill(tmp_path, 10)
    (file,) = tmp_path.glob("*.jsonl")
    file.write_bytes(change(file.read_bytes()))

    assert finding in " ".join(verify_audit_log(tmp_path).findings)
    fill(tmp_path, 10)
    assert verify_audit_log(tmp_path).findings


def test_verification_detects_a_deleted_audit_log_file(tmp_path: Path) -> None:
    for name in ("oldest", "middle", "newest"):
        fill(tmp_path / name, 400)
        files = sorted((tmp_path / name).glob("*.jsonl"))
        assert len(files) > 3
        files[{"oldest": 0, "middle": 2, "newest": -1}[name]].unlink()
        assert verify_audit_log(tmp_path / name).findings, name


def test_verification_detects_a_mismatch_with_an_externally_saved_head(tmp_path: Path) -> None:
    """An attacker who can write all files can build a new chain, but not with the same hashes."""
    fill(tmp_path / "real", 10)
    noted = verify_audit_log(tmp_path / "real").head
    fill(tmp_path / "real", 10)
    fill(tmp_path / "forged", 5)
    fill(tmp_path / "forged", 15, most_bytes=2 * MOST)

    assert verify_audit_log(tmp_path / "real", [noted]).findings == []
    assert verify_audit_log(tmp_path / "forged").findings == []
    (finding,) = verify_audit_log(tmp_path / "forged", [noted]).findings
    assert f"line {noted.number} is not the one" in finding
    (finding,) = verify_audit_log(tmp_path / "real", [Head(noted.number, "00" * 32)]).findings
    assert "noted elsewhere" in finding
    (finding,) = verify_audit_log(tmp_path / "real", [Head(99, noted.digest)]).findings
    assert "line 99 is not there" in finding


def test_audit_log_loses_no_line_on_a_full_disk(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The partial line is removed, and unwritten lines are retried in order."""
    file = AuditFile(tmp_path, MOST)
    write = AuditFile._write

    def half(self: AuditFile, out: bytes | bytearray) -> None:
        write(self, out[: len(out) // 2])
        raise OSError("no space left on device")

    async def run() -> None:
        log = AuditLog(file, {}, lambda: 0)
        log.note("seen", what=1)
        monkeypatch.setattr(AuditFile, "_write", half)
        await log._begin_writing()
        log.note("seen", what=2)
        monkeypatch.setattr(AuditFile, "_write", write)
        await log.stop()

    asyncio.run(run())
    assert [line["what"] for line in read_lines(tmp_path) if "what" in line] == [1, 2]
    assert verify_audit_log(tmp_path).findings == []


def test_flood_of_audit_events_is_aggregated_with_exact_counts(tmp_path: Path) -> None:
    async def run() -> None:
        allowances = {"refused": LogRateLimit(10, 1, ("reason", "address"))}
        log = AuditLog(AuditFile(tmp_path, MOST), allowances, lambda: 0)
        for place in range(5_000):
            log.note("refused", reason="A" if place % 2 else "B", address=place % 100, key=place)
        await log.stop()

    asyncio.run(run())
    lines = [line for line in read_lines(tmp_path) if line["event"] == "refused"]
    assert sum(line["count"] for line in lines) == 5_000
    assert sum(line["count"] for line in lines if line["reason"] == "A") == 2_500
    assert len([line for line in lines if "key" in line]) == 2 * 10
    assert len(lines) <= 2 * 10 + MOST_SUMS + 2


def test_flood_of_trader_logins_does_not_hide_an_operator_login(tmp_path: Path) -> None:
    """Each role has its own rate limit."""

    async def run() -> None:
        log = AuditLog(AuditFile(tmp_path, MOST), LOGIN_ALLOWANCES, lambda: 0)
        burst = LOGIN_ALLOWANCES["login_accepted"].burst
        for number in range(burst + 50):
            log.note("login_accepted", role="TRADER", public_key="aa", connection=number)
        log.note("login_accepted", role="OPERATOR", public_key="bb", connection=0)
        await log.stop()

    asyncio.run(run())
    (line,) = [line for line in read_lines(tmp_path) if line.get("role") == "OPERATOR"]
    assert (line["public_key"], line["count"]) == ("bb", 1)


def test_audit_lines_beyond_the_queue_limit_are_counted_as_lost(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(audit_log, "MOST_WAITING", 3)

    async def run() -> None:
        log = AuditLog(AuditFile(tmp_path, MOST), {}, lambda: 0)
        for what in range(8):
            log.note("seen", what=what)
        await log.stop()

    asyncio.run(run())
    *_, last = read_lines(tmp_path)
    assert (last["event"], last["event_lost"], last["count"]) == ("lines_lost", "seen", 5)


def test_comparing_admin_logs_reports_altered_lines_but_not_declared_gaps(tmp_path: Path) -> None:
    for node in (1, 2, 3):
        file = AuditFile(tmp_path / str(node), MOST, ("index", "place"))
        lines = [
            {"time_ms": 0, "event": "act", "index": index, "place": 0, "command": "DEPOSIT"}
            for index in range(1, 10)
        ]
        if node == 2:
            missing = {"time_ms": 0, "event": "acts_missing", "index": 4, "place": 1 << 31}
            lines[:4] = [missing]
        if node == 3:
            lines[6]["command"] = "STOP"
        file.append(lines)
        file.close()
    folders = {node: tmp_path / str(node) for node in (1, 2, 3)}

    assert compare_acts({1: folders[1], 2: folders[2]}) == []
    assert compare_acts(folders) == [
        "nodes 1 and 3 differ in 1 acts, first at index 7",
        "nodes 2 and 3 differ in 1 acts, first at index 7",
    ]


def test_audit_log_recreates_a_deleted_head_file(tmp_path: Path) -> None:
    fill(tmp_path, 5)
    (tmp_path / HEAD_NAME).unlink()
    fill(tmp_path, 5)

    assert json.loads((tmp_path / "000000000001.jsonl").read_bytes().splitlines()[-1])
    assert verify_audit_log(tmp_path).findings == []

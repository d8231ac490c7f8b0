"""Signers: key files, the remote signer, and its protection against double signing."""

import asyncio
import json
import shutil
import signal
import socket
import sqlite3
import subprocess
from contextlib import ExitStack, closing
from pathlib import Path

import msgspec
import pytest
from eth_keyfile.keyfile import create_keyfile_json

from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.cluster.services.settlement.signers.key_signers import (
    KeySigner,
    make_key,
    open_signer,
)
from quorumbook.cluster.services.settlement.signers.remote_signer import Request
from quorumbook.cluster.services.settlement.signers.signatures import signer
from quorumbook.cluster.services.settlement.signers.signed_batches import ConflictError
from quorumbook.cluster.services.settlement.signers.signer_server import SignedBatches, SignerServer
from quorumbook.cluster.services.settlement.signers.signers import SignerError
from tests.support.node.small_disk import small_disk  # noqa: F401 - a fixture
from tests.support.settlement.signer_process import (
    FIRST,
    VAULT,
    batch_after,
    command,
    connect,
    digest,
    process,
    sign,
)
from tests.support.waiting import wait_until


def test_key_file_is_private_and_signs_for_its_address(tmp_path: Path) -> None:
    key = make_key(tmp_path / "key")
    found = asyncio.run(open_signer(f"file:{tmp_path / 'key'}"))

    assert signer(digest(FIRST), sign(found)) == found.address == KeySigner(key).address
    assert (tmp_path / "key").stat().st_mode & 0o777 == 0o600


def test_key_file_readable_by_others_is_refused(tmp_path: Path) -> None:
    make_key(tmp_path / "key")
    (tmp_path / "key").chmod(0o640)

    with pytest.raises(SignerError, match="others may read"):
        asyncio.run(open_signer(f"file:{tmp_path / 'key'}"))


def test_geth_keystore_opens_only_with_the_right_password_file(tmp_path: Path) -> None:
    key = make_key(tmp_path / "key")
    names = ("store", "right", "wrong")
    store = json.dumps(create_keyfile_json(key, b"open sesame", iterations=2))
    for name, text in zip(names, (store, "open sesame\n", "sesame"), strict=True):
        (tmp_path / name).touch(0o600)
        (tmp_path / name).write_text(text)

    found = asyncio.run(open_signer(f"keystore:{tmp_path / 'store'}?password={tmp_path / 'right'}"))

    assert found.address == KeySigner(key).address
    with pytest.raises(SignerError, match="not its password"):
        asyncio.run(open_signer(f"keystore:{tmp_path / 'store'}?password={tmp_path / 'wrong'}"))


@pytest.mark.integration
def test_remote_signer_refuses_conflicting_batches_even_after_a_restart(tmp_path: Path) -> None:
    """The signer signs the same batch again, but no other with that number, and no fork."""
    address = KeySigner(make_key(tmp_path / "key")).address
    second = batch_after(FIRST)
    with process(tmp_path) as remote:
        assert remote.address == address
        assert signer(digest(FIRST), sign(remote)) == address
        assert sign(remote) == sign(remote)
    with process(tmp_path) as remote:
        with pytest.raises(SignerError, match="another batch 1 was signed"):
            sign(remote, payload=b"another")
        with pytest.raises(SignerError, match="does not follow"):
            sign(remote, msgspec.structs.replace(second, previous=b"x" * 32))
        assert signer(digest(second), sign(remote, second)) == address


def test_gap_in_the_signing_record_accepts_only_a_batch_that_links_both_ends(
    tmp_path: Path,
) -> None:
    third = msgspec.structs.replace(FIRST, sequence=3, previous=b"2" * 32)
    with closing(SignedBatches(tmp_path / "signed")) as record:

        def add(header: Header, signed: bytes) -> None:
            record.add(Request(VAULT, header, bytes(32)), signed)

        add(FIRST, b"1" * 32)
        add(third, b"3" * 32)
        second = msgspec.structs.replace(FIRST, sequence=2, previous=b"1" * 32)
        with pytest.raises(ConflictError, match="does not follow this batch 2"):
            add(second, b"another".ljust(32))
        add(second, b"2" * 32)


@pytest.mark.integration
def test_signer_socket_is_open_to_the_group_only_in_a_setgid_folder(tmp_path: Path) -> None:
    """Group access lets a settler run as another user."""
    make_key(tmp_path / "key")
    for folder, mode in ((0o700, 0o600), (0o2750, 0o660)):
        tmp_path.chmod(folder)
        with process(tmp_path):
            assert (tmp_path / "signer.sock").stat().st_mode & 0o777 == mode


def test_signer_refuses_a_malformed_batch_header(tmp_path: Path) -> None:
    """Fields of the wrong size could give two batches the same digest."""
    with closing(SignedBatches(tmp_path / "signed")) as record:
        server = SignerServer(make_key(tmp_path / "key"), record)
        for header in (
            msgspec.structs.replace(FIRST, inbox_hash=bytes(31), previous=bytes(33)),
            msgspec.structs.replace(FIRST, sequence=-1),
            msgspec.structs.replace(FIRST, sequence=2**63),
        ):
            answer = server.answer(msgspec.json.encode(Request(VAULT, header, bytes(32))))
            assert (answer.signature, answer.refusal[:16]) == (b"", "this is no batch")
        assert server.answer(b"{").refusal.startswith("this is no batch")
        assert server.answer(msgspec.json.encode(Request(VAULT, FIRST, bytes(32)))).signature


@pytest.mark.integration
def test_second_signer_on_the_same_socket_exits_with_an_error(tmp_path: Path) -> None:
    """A stale socket file left by a killed signer does not block the first."""
    make_key(tmp_path / "key")
    with socket.socket(socket.AF_UNIX) as killed:
        killed.bind(str(tmp_path / "signer.sock"))
    with process(tmp_path) as remote:
        second = subprocess.run(command(tmp_path), capture_output=True, text=True, check=False)
        assert (second.returncode, second.stderr.count("\n")) == (1, 1)
        assert "another signer answers" in second.stderr
        assert sign(remote)


@pytest.mark.integration
def test_idle_client_does_not_block_signer_shutdown(tmp_path: Path) -> None:
    make_key(tmp_path / "key")
    with socket.socket(socket.AF_UNIX) as idle, process(tmp_path):
        idle.connect(str(tmp_path / "signer.sock"))
        assert idle.recv(1_000)


@pytest.mark.integration
def test_signer_reopens_its_log_on_sighup(tmp_path: Path) -> None:
    make_key(tmp_path / "key")
    log = tmp_path / "signer.log"
    with log.open("ab") as output:
        words = command(tmp_path)
        running = subprocess.Popen(words, stdout=output, stderr=subprocess.STDOUT)
    try:
        wait_until(lambda: "signer_started" in log.read_text())
        log.rename(tmp_path / "signer.log.1")
        running.send_signal(signal.SIGHUP)
        wait_until(log.exists)
        assert sign(connect(tmp_path))
        wait_until(lambda: "batch_signed" in log.read_text())
    finally:
        running.terminate()
        assert running.wait(timeout=30) == 0
    assert "batch_signed" not in (tmp_path / "signer.log.1").read_text()


def test_signer_refuses_to_sign_while_its_record_is_unwritable(tmp_path: Path) -> None:
    file = tmp_path / "signed"
    with closing(SignedBatches(file)) as record:
        server = SignerServer(make_key(tmp_path / "key"), record)
        request = msgspec.json.encode(Request(VAULT, FIRST, bytes(32)))
        file.rename(tmp_path / "moved")
        for _ in range(2):
            answer = server.answer(request)
            assert (answer.signature, "cannot be used" in answer.refusal) == (b"", True)
        assert not file.exists()
        (tmp_path / "moved").rename(file)
        assert server.answer(request).signature


def test_health_check_leaves_the_signing_record_unchanged(tmp_path: Path) -> None:
    file = tmp_path / "signed"
    with closing(SignedBatches(file)) as record:
        record.add(Request(VAULT, FIRST, bytes(32)), b"1" * 32)
        before = file.read_bytes()

        assert record.trouble() == ""

        assert (file.read_bytes(), list(tmp_path.iterdir())) == (before, [file])
        with pytest.raises(ConflictError, match="another batch"):
            record.add(Request(VAULT, FIRST, bytes(32)), b"2" * 32)


@pytest.mark.parametrize("how", ["renamed", "overwritten", "emptied"])
@pytest.mark.parametrize("has_restarted", [False, True])
def test_running_signer_never_uses_an_older_record(
    tmp_path: Path, how: str, *, has_restarted: bool
) -> None:
    """The older record lacks batch 2, and would allow another one."""
    file = tmp_path / "signed"
    first, second = (Request(VAULT, one, bytes(32)) for one in (FIRST, batch_after(FIRST)))
    with ExitStack() as ending:
        record = ending.enter_context(closing(SignedBatches(file)))
        record.add(first, digest(FIRST))
        older = file.read_bytes()
        record.add(second, b"1" * 32)
        newest = file.read_bytes()
        if has_restarted:
            record = ending.enter_context(closing(SignedBatches(file)))
        record.add(first, digest(FIRST))

        if how == "renamed":
            file.unlink()
        file.write_bytes(b"" if how == "emptied" else older)

        assert record.trouble()
        for _ in range(3):
            assert "has lost batch 2" in record.trouble()
            with pytest.raises(SignerError, match="has lost batch 2"):
                record.add(second, b"2" * 32)
        file.write_bytes(newest)
        assert record.trouble() == ""
        with pytest.raises(ConflictError, match="another batch 2"):
            record.add(second, b"2" * 32)


def test_health_check_notices_a_reader_that_would_block_a_commit(tmp_path: Path) -> None:
    file = tmp_path / "signed"
    with closing(SignedBatches(file)) as record, closing(sqlite3.connect(file)) as reader:
        reader.executescript("BEGIN; SELECT * FROM signed")
        assert "database is locked" in record.trouble()
        reader.rollback()
        assert record.trouble() == ""


def test_health_check_notices_a_damaged_table(tmp_path: Path) -> None:
    file = tmp_path / "signed"
    with closing(SignedBatches(file)) as record:
        record.add(Request(VAULT, FIRST, bytes(32)), b"1" * 32)
        record.close()  # It forgets the pages that it has read.
        file.write_bytes(file.read_bytes()[:4_096] + b"\xff" * 4_096)

        assert "malformed" in record.trouble()


def test_invalid_signing_record_is_refused(tmp_path: Path) -> None:
    """A signer that started a new record after a typo in the path could sign twice."""
    (tmp_path / "signed").write_text("this is something else, and longer than a page's head" * 9)
    with pytest.raises(SignerError, match="signed cannot be used: file is not a database"):
        SignedBatches(tmp_path / "signed")
    with pytest.raises(SignerError, match="cannot be opened: No such file"):
        SignedBatches(tmp_path / "none" / "signed")


@pytest.mark.integration
def test_missing_signer_socket_fails_at_once(tmp_path: Path) -> None:
    with pytest.raises(SignerError, match=r"no answer .*: No such file or directory"):
        asyncio.run(open_signer(f"unix:{tmp_path / 'nobody'}"))


@pytest.mark.integration
def test_record_on_a_nearly_full_disk_is_not_healthy(small_disk: Path) -> None:  # noqa: F811
    record, filler = SignedBatches(small_disk / "signed"), small_disk / "filler"
    filler.write_bytes(bytes(shutil.disk_usage(small_disk).free - 8_192))
    assert "is full" in record.trouble()
    filler.unlink()
    assert record.trouble() == ""
    record.close()

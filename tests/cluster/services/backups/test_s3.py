"""Backups in a real S3 server that is slow, down or restarted, or does not know the key."""

import os
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.cluster.services.backups import s3 as module
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.s3 import S3Files
from quorumbook.cluster.services.backups.store import Store, open_store
from tests.support.backups import ENTRIES, GrowingNode, backup_command, digests_at, stored_entries
from tests.support.s3_server import S3Server, running_s3
from tests.support.waiting import wait_until

KEYS = {"AWS_ACCESS_KEY_ID": "name", "AWS_SECRET_ACCESS_KEY": "secret"}


@pytest.fixture(scope="module")
def s3(tmp_path_factory: pytest.TempPathFactory) -> Iterator[S3Server]:
    with running_s3(tmp_path_factory.mktemp("s3") / "server") as server:
        yield server


def store_in(s3: S3Server, prefix: str) -> Store:
    return Store(S3Files(s3.url(prefix), s3.environment))


@pytest.mark.parametrize(
    ("address", "environment", "reason"),
    [
        ("s3://bucket/a", {}, "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"),
        ("s3://bucket/a", {"AWS_ACCESS_KEY_ID": "name"}, "set AWS_SECRET_ACCESS_KEY"),
        ("s3://bucket/a", {**KEYS, "AWS_ENDPOINT_URL": "http://127.0.0.1:1"}, "has no TLS"),
        ("s3://bucket/a", {**KEYS, "AWS_ENDPOINT_URL": "127.0.0.1:1"}, "must be like https"),
        ("s3://127.0.0.1:1/bucket", KEYS, "belongs into AWS_ENDPOINT_URL"),
    ],
)
def test_wrong_settings_are_refused_before_the_library_is_used(
    monkeypatch: pytest.MonkeyPatch, address: str, environment: dict[str, str], reason: str
) -> None:
    monkeypatch.delattr(module, "S3Store")
    with pytest.raises(StoreError, match=reason):
        S3Files(address, environment)


def test_missing_package_and_unknown_scheme_are_named(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, module.__name__, None)
    with pytest.raises(StoreError, match=r"quorumbook\[s3\]"):
        open_store("s3://bucket/a")
    with pytest.raises(StoreError, match="s3://BUCKET/PREFIX"):
        open_store("gs://bucket/a")


@pytest.mark.integration
@pytest.mark.slow
def test_wrong_key_or_bucket_is_named_without_the_secret(s3: S3Server) -> None:
    for name, reason in (
        ("AWS_ACCESS_KEY_ID", "does not know AWS_ACCESS_KEY_ID"),
        ("AWS_SECRET_ACCESS_KEY", "AWS_SECRET_ACCESS_KEY is wrong"),
    ):
        text = backup_command("list", s3.url("a"), code=1, env={**s3.environment, name: "mistyped"})
        assert reason in text
        assert "mistyped" not in text
    assert "does not exist" in backup_command("list", "s3://other", code=1, env=s3.environment)
    assert "no finished backup" in backup_command("list", s3.url("a"), code=1, env=s3.environment)


@pytest.mark.integration
@pytest.mark.slow
def test_backup_in_s3_is_restored_and_a_damaged_object_is_found(
    s3: S3Server, node: GrowingNode, tmp_path: Path
) -> None:
    store = store_in(s3, "with space/ü")
    schedule = node.schedule(store)
    node.grow(40)
    node.snapshot()
    schedule.run_once()
    node.grow(60)
    schedule.log.copy()
    place = store.place_of(store.backups()[0])

    result = backup_command(
        "restore", store.address, tmp_path / "new", "--latest", env=s3.environment
    )
    assert result["state_digest"] == digests_at(60).state.hex()
    assert backup_command("restore", place, tmp_path / "one", env=s3.environment)["missing"]

    name = store.backups()[0].file("state.lmdb")
    store.files.write(name, store.files.read(name)[:-1])
    assert f"{name} differs" in backup_command("verify", store.address, code=1, env=s3.environment)


@pytest.mark.integration
@pytest.mark.soak
def test_program_is_unhealthy_while_s3_hangs_or_is_down_and_loses_nothing(
    s3: S3Server, node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(module, "REQUEST_SECONDS", 3)
    monkeypatch.setattr(module, "RETRY_SECONDS", 1)
    store = store_in(s3, "outages")
    schedule = node.schedule(store, log=0.2)
    node.grow(10)
    with schedule.running():
        wait_until(lambda: not schedule.trouble(), 120)
        with s3.frozen():
            node.grow(30)
            wait_until(lambda: "does not answer in time" in schedule.trouble(), 120)
        wait_until(lambda: schedule.log.last_index == 30, 120)
        s3.kill()
        node.grow(100)
        wait_until(lambda: "refuses the connection" in schedule.trouble(), 120)
        closed = max(node.folder.glob("journal/segment-*")).name[-10:-8]
        wait_until(lambda: any(node.folder.parent.glob(f"*/held/*{int(closed) - 1}.journal")))
        node.snapshot()
        s3.start()
        wait_until(lambda: schedule.log.last_index == 100 and not schedule.trouble(), 300)

    assert sorted(set(stored_entries(store))) == ENTRIES[:100]


@pytest.mark.integration
@pytest.mark.soak
def test_interrupted_upload_is_no_backup_and_the_next_one_works(
    s3: S3Server, node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    store = store_in(s3, "interrupted")
    node.grow(40)
    node.snapshot()
    write = store.files.write

    def write_until_the_snapshot(name: str, content: bytes | Path) -> None:
        if name.endswith("state.lmdb"):
            s3.kill()
        write(name, content)

    with monkeypatch.context() as patch:
        patch.setattr(store.files, "write", write_until_the_snapshot)
        with pytest.raises(StoreError):
            node.schedule(store).run_once()
    s3.start()
    assert store.files.below("backups")
    assert store.backups() == []

    node.schedule(store).run_once()
    assert backup_command("try", store.address, env=s3.environment)["log_index"] == 40


@pytest.mark.integration
@pytest.mark.soak
def test_file_of_several_parts_and_a_list_of_several_pages_are_whole(s3: S3Server) -> None:
    files, content = store_in(s3, "large").files, os.urandom(17 << 20)
    files.write("parts/file", content)
    names = [f"many/{number:04}" for number in range(1_100)]
    for name in names:
        files.write(name, b"")

    assert files.read("parts/file") == content
    assert [one.name for one in files.below("many")] == names

"""Backups work with the rules of different providers of S3, and a refusal names its reason."""

import dataclasses
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.serialization import Encoding

from quorumbook.cluster.runtime.local.certificates import make_authority, make_client_port
from quorumbook.cluster.services.backups import s3
from quorumbook.cluster.services.backups.backup_key import BackupKey
from quorumbook.cluster.services.backups.encryption import EncryptedFiles, encrypted_size
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.s3_settings import S3Settings
from tests.support.backups import ENTRIES, GrowingNode, backup_command, round_of, stored_entries
from tests.support.bucket import (
    ADDRESS,
    Bucket,
    Refusal,
    Request,
    error,
    object_lock,
    running_bucket,
)
from tests.support.web_server import name_proxy

pytestmark = pytest.mark.integration


@pytest.fixture
def bucket() -> Iterator[Bucket]:
    with running_bucket() as running:
        yield running


def test_locked_backups_stay_whole_and_raise_only_their_own_alert_until_the_lock_ends(
    bucket: Bucket, node: GrowingNode
) -> None:
    bucket.rule, store = object_lock, bucket.store()
    schedule = node.schedule(store, keep=1e-6)
    for last in (10, 20, 30):
        node.grow(last)
        schedule.run_once()
        time.sleep(0.002)  # The bucket's dates have milliseconds.

    assert (round_of(schedule), schedule.is_expiry_failing) == ("", True)
    assert [store.is_whole(one) for one in store.backups()] == [True] * 3
    assert stored_entries(store) == ENTRIES[:30]

    bucket.rule = lambda _request: None
    schedule.run_once()
    assert (len(store.backups()), schedule.is_expiry_failing) == (2, False)


def test_locked_file_of_the_log_counts_as_written_only_with_the_same_entries(
    bucket: Bucket,
) -> None:
    bucket.rule, store = object_lock, bucket.store()
    assert store.add_segment(ENTRIES[:2]) == store.add_segment(ENTRIES[:2])
    with pytest.raises(StoreError, match="WORM protected"):
        store.add_segment([ENTRIES[0], ENTRIES[1]._replace(term=9)])


@pytest.mark.parametrize("status", [400, 501])
def test_server_that_refuses_checksums_gets_only_one(bucket: Bucket, status: int) -> None:
    refusal = error(status, "NotImplemented", "Unsupported header x-amz-checksum-sha256")
    bucket.rule = lambda request: refusal if request.has_checksum else None
    files = bucket.store().files
    files.write("first", b"1")
    bucket.hosts.clear()
    files.write("second", b"2")

    assert len(bucket.hosts) == 1
    assert (files.read("first"), files.read("second")) == (b"1", b"2")


def test_trial_passes_with_a_key_that_may_only_read(bucket: Bucket, node: GrowingNode) -> None:
    node.grow(10)
    node.schedule(bucket.store()).run_once()
    denied = error(403, "AccessDenied", "Access Denied")
    bucket.rule = lambda request: None if request.command == "GET" else denied

    result = backup_command("try", ADDRESS, env=bucket.environment)

    assert (result["log_index"], result["recorded"]) == (10, False)


@pytest.mark.parametrize(
    ("refusal", "reason"),
    [
        (
            error(403, "QuotaExceeded", "it is &quot;full&quot;\n\x1b"),
            'QuotaExceeded: it is "full"',
        ),
        (error(403, "AccessDenied", "an explicit deny"), "cannot write .*/a: .*an explicit deny"),
        (error(400, "KMS.Disabled", "not-a-real-secret is off"), r"\[hidden\] is off"),
        (error(503, "SlowDown", "too many requests"), "SlowDown: too many requests"),
        (
            error(403, "RequestTimeTooSkewed", "too far", "<ServerTime>12:00</ServerTime>"),
            "clock is wrong.*its time is 12:00",
        ),
        ((413, "<html><h1>Too large for\nnginx</h1></html>"), "413 .*: Too large for nginx$"),
    ],
)
def test_error_has_the_servers_reason(bucket: Bucket, refusal: Refusal, reason: str) -> None:
    bucket.rule = lambda _request: refusal
    with pytest.raises(StoreError, match=reason) as raised:
        bucket.store().files.write("a", b"")

    assert str(raised.value).isprintable()


def test_private_authority_is_trusted_once_it_is_named(tmp_path: Path) -> None:
    authority = make_authority()
    (tmp_path / "authority.pem").write_bytes(authority.certificate.public_bytes(Encoding.PEM))
    (tmp_path / "server.pem").write_bytes(make_client_port(authority, "127.0.0.1"))
    with running_bucket(tmp_path / "server.pem") as bucket:
        with pytest.raises(StoreError, match="not trusted; AWS_CA_BUNDLE"):
            bucket.store().backups()
        for name in ("AWS_CA_BUNDLE", "SSL_CERT_FILE", "REQUESTS_CA_BUNDLE"):
            assert bucket.store(**{name: str(tmp_path / "authority.pem")}).backups() == []


@pytest.mark.parametrize(
    ("endpoint", "url"),
    [
        ("https://s3.example:9000/", "https://bucket.s3.example:9000"),
        ("https://bucket.s3.example", "https://bucket.s3.example"),
        ("https://127.0.0.1:9000", "https://127.0.0.1:9000"),
    ],
)
def test_virtual_host_has_the_bucket_once(bucket: Bucket, endpoint: str, url: str) -> None:
    variables = {"AWS_ENDPOINT_URL_S3": endpoint, "AWS_VIRTUAL_HOSTED_STYLE_REQUEST": "true"}

    assert S3Settings(ADDRESS, bucket.environment | variables).url == url


def test_virtual_host_is_reached_through_the_proxy(
    bucket: Bucket, monkeypatch: pytest.MonkeyPatch
) -> None:
    name_proxy(monkeypatch, bucket.environment["AWS_ENDPOINT_URL_S3"])
    monkeypatch.setenv("AWS_ENDPOINT_URL_S3", "http://s3.invalid")  # The library reads it, too.
    bucket.store(
        AWS_ENDPOINT_URL_S3="http://s3.invalid", AWS_VIRTUAL_HOSTED_STYLE_REQUEST="true"
    ).files.write("a", b"")

    assert (bucket.hosts, list(bucket.objects)) == (["bucket.s3.invalid"], ["exchange/a"])


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost"])
def test_server_on_this_machine_is_reached_without_the_proxy(
    bucket: Bucket, monkeypatch: pytest.MonkeyPatch, host: str
) -> None:
    with running_bucket() as proxy:
        name_proxy(monkeypatch, proxy.environment["AWS_ENDPOINT_URL_S3"])
        bucket.store(AWS_ENDPOINT_URL_S3=f"http://{host}:{bucket.server_port}").backups()

    assert (len(bucket.hosts), proxy.hosts) == (1, [])


@pytest.mark.parametrize("encrypts", [False, True])
def test_large_file_stays_within_the_limit_on_parts(
    bucket: Bucket, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, encrypts: bool
) -> None:
    sizes = []

    def multipart(request: Request) -> Refusal:
        if request.command == "PUT":
            sizes.append(int(request.headers["Content-Length"]))
        return 200, "<Result><UploadId>1</UploadId><ETag>1</ETag></Result>"

    monkeypatch.setattr(s3, "_PART_BYTES", 1_000)
    monkeypatch.setattr(s3, "_PARTS_MOST", 10)
    monkeypatch.setattr(Request, "do_POST", Request.do_PUT, raising=False)
    bucket.rule, file = multipart, tmp_path / "snapshot"
    file.write_bytes(bytes(50_000))
    key = dataclasses.replace(BackupKey.new(), encrypts=encrypts)
    EncryptedFiles(bucket.store().files, key).write("large", file)
    assert len(sizes) == 10
    assert sum(sizes) == (encrypted_size(50_000) if encrypts else 50_000)

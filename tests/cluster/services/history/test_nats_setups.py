"""NATS as people run it: each setup works, or is refused at the start with the reason."""

import asyncio
import base64
import binascii
import json
import subprocess
import urllib.error
import urllib.request
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import ExitStack, asynccontextmanager, closing, suppress
from functools import partial
from pathlib import Path
from typing import Any, Final

import pytest
from nacl.signing import SigningKey

from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.runtime.service.health import serve
from quorumbook.cluster.services.history import publisher
from quorumbook.cluster.services.history.metrics import PublisherMetrics
from quorumbook.cluster.services.history.partitions import Month
from quorumbook.cluster.services.history.progress import PublisherProgress
from quorumbook.cluster.services.history.publisher import BrokerSetupError, keep_publishing
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.node.domain.terms import Intent
from tests.support.free_ports import free_ports
from tests.support.history.exchange import Exchange
from tests.support.history.nats_server import nats_server

nats = pytest.importorskip("nats")

from quorumbook.cluster.services.history import nats_connection  # noqa: E402 - it needs the client
from quorumbook.cluster.services.history.nats_broker import NatsBroker  # noqa: E402
from quorumbook.cluster.services.history.nats_connection import NatsOptions  # noqa: E402

pytestmark = pytest.mark.integration

MARKETS: Final = "quorumbook-markets"
NO_OPTIONS: Final = NatsOptions()


class Recorded:
    """A history that grows."""

    def __init__(self, folder: Path, **options: Any) -> None:
        self.exchange = Exchange(folder, **options)
        self.file = folder / "history.db"
        self.trade()

    def trade(self, count: int = 1) -> None:
        for _ in range(count):
            self.exchange.trade(Intent.BUY_YES, 1, 0.40)
        self.exchange.history().close()

    def open(self) -> closing[Database]:
        return closing(open_database(self.file))

    def events(self) -> int:
        with self.open() as database, database.transaction(read_only=True) as transaction:
            return int(transaction.rows("SELECT SUM(events) FROM history_streams")[0][0])

    @asynccontextmanager
    async def publishing(
        self, server: str, options: NatsOptions = NO_OPTIONS
    ) -> AsyncIterator[tuple[PublisherProgress, Callable[[Callable[[], bool]], Awaitable[None]]]]:
        """Run a publisher; yield its progress, and a function that waits for a condition."""
        progress = PublisherProgress()
        with self.open() as database:
            connect = partial(NatsBroker.opened, server, options)
            task = asyncio.create_task(keep_publishing(database, connect, progress))

            async def until(condition: Callable[[], bool]) -> None:
                async with asyncio.timeout(60):
                    while not condition():
                        if task.done():
                            task.result()
                        await asyncio.sleep(0.01)

            try:
                yield progress, until
            finally:
                task.cancel()
                with suppress(asyncio.CancelledError):
                    await task

    def publish(self, server: str, options: NatsOptions = NO_OPTIONS) -> int:
        """Publish until nothing waits; return the number of messages."""

        async def work() -> int:
            async with self.publishing(server, options) as (progress, until):
                await until(lambda: progress.has_worked and not progress.lag_seconds)
                return progress.events

        return asyncio.run(work())


@pytest.fixture
def history(tmp_path: Path) -> Recorded:
    return Recorded(tmp_path / "history")


@pytest.fixture
def server(tmp_path: Path) -> Iterator[str]:
    with nats_server(tmp_path) as running:
        yield running.address


def administer(server: str, work: Callable[[Any], Awaitable[Any]]) -> Any:
    async def run() -> Any:
        async with await nats.connect(server) as client:
            return await work(client.jetstream())

    return asyncio.run(run())


@pytest.mark.parametrize(
    "settings", [{"max_age": 0.1}, {"retention": "interest"}, {"max_msgs": 1}], ids=str
)
def test_publisher_continues_after_retention_deleted_its_messages(
    history: Recorded, server: str, settings: dict[str, Any]
) -> None:
    subjects = ["quorumbook.markets.>"]
    administer(server, lambda js: js.add_stream(name=MARKETS, subjects=subjects, **settings))
    first = history.publish(server)
    administer(server, lambda js: js.purge_stream(MARKETS))
    history.trade()
    assert first + history.publish(server) == history.events()


def test_publisher_resumes_from_an_outdated_bookmark(
    history: Recorded, server: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The publisher was killed before saving its bookmark, and the messages have expired."""
    subject = "quorumbook-bookmarks.markets"
    count = history.publish(server)
    old = administer(server, lambda js: js.get_last_msg("quorumbook-bookmarks", subject))
    history.trade(3)
    count += history.publish(server)
    administer(server, lambda js: js.publish(subject, old.data))
    administer(server, lambda js: js.purge_stream(MARKETS))
    history.trade()
    step = publisher._Feed.step

    async def step_slowly(feed: publisher._Feed) -> bool:
        """Let the other feeds end first. The lag must not be 0 while this one skips old events."""
        await asyncio.sleep(0.3 if feed._name == "markets" else 0)
        return await step(feed)

    monkeypatch.setattr(publisher._Feed, "step", step_slowly)
    assert count + history.publish(server) == history.events()


@pytest.mark.parametrize(
    ("settings", "options", "reason"),
    [
        ({"subjects": ["other.>"]}, NO_OPTIONS, "lacks the subjects"),
        ({"name": "everything", "subjects": ["quorumbook.>"]}, NO_OPTIONS, "the same subjects"),
        ({"no_ack": True}, NO_OPTIONS, "no acknowledgements"),
        ({"max_msg_size": 100}, NO_OPTIONS, "max_msg_size"),
        ({}, NatsOptions(max_bytes=1 << 21), "max_bytes is -1, not 2097152"),
        ({}, NatsOptions(replicas=3), "replicas need a cluster"),
    ],
)
def test_unsuitable_stream_is_refused(
    history: Recorded, server: str, settings: dict[str, Any], options: NatsOptions, reason: str
) -> None:
    stream = {"name": MARKETS, "subjects": ["quorumbook.markets.>"], **settings}
    administer(server, lambda js: js.add_stream(**stream))
    with pytest.raises(BrokerSetupError, match=reason):
        history.publish(server, options)


def test_stream_of_another_log_is_refused(history: Recorded, server: str, tmp_path: Path) -> None:
    history.publish(server)
    restored = Recorded(tmp_path / "restored", step_ns=2 * 10**9)
    restored.trade(2)
    with pytest.raises(BrokerSetupError, match="is not in this history"):
        restored.publish(server)


def test_publisher_waits_for_a_database_restored_from_a_dump(
    history: Recorded, server: str, tmp_path: Path
) -> None:
    history.trade(2)
    published = history.publish(server)
    older = Recorded(tmp_path / "older")

    async def work() -> int:
        async with older.publishing(server) as (progress, until):
            await until(lambda: "not recorded that far" in progress.trouble)
            older.trade(3)
            await until(lambda: not progress.lag_seconds)
            return progress.events

    assert published + asyncio.run(work()) == older.events()


def test_events_removed_before_they_were_published_are_refused(server: str, tmp_path: Path) -> None:
    history = Recorded(tmp_path / "history", step_ns=86_400 * 10**9)
    history.publish(server)
    history.trade(40)
    with history.open() as database:
        with database.transaction(read_only=True) as transaction:
            ((newest_ns,),) = transaction.rows("SELECT MAX(stamp_ns) FROM history_streams")
        remove_before(database, Month(newest_ns).begins_ns)
    with pytest.raises(BrokerSetupError, match="before they were published"):
        history.publish(server)


def test_idle_publisher_is_unhealthy_while_the_broker_is_down(
    history: Recorded, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(publisher, "IDLE_CHECK_SECONDS", 0.1)
    monkeypatch.setattr(publisher, "RETRY_SECONDS", 0.05)
    port, http = free_ports(2)

    def health() -> int:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with opener.open(f"http://127.0.0.1:{http}/healthz") as answer:
                return int(answer.status)
        except urllib.error.HTTPError as error:
            with error:
                return error.code

    async def work() -> None:
        async with history.publishing(f"nats://127.0.0.1:{port}") as (progress, until):
            metrics = PublisherMetrics(progress)
            with ExitStack() as ending:
                ending.callback(serve(metrics, "127.0.0.1", http, metrics.trouble))
                for _ in range(2):
                    await until(lambda: progress.failures > 0 and progress.lag_seconds > 0.2)
                    assert health() == 503
                    with nats_server(tmp_path, port=port):
                        await until(lambda: not progress.lag_seconds)
                        assert health() == 200
            assert progress.events == history.events()

    asyncio.run(work())


def nkey(prefix: bytes, key: bytes) -> str:
    checksum = binascii.crc_hqx(prefix + key, 0).to_bytes(2, "little")
    return base64.b32encode(prefix + key + checksum).decode().rstrip("=")


def test_password_and_nkey_log_in_and_wrong_ones_are_refused(
    history: Recorded, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    pytest.importorskip("nkeys")
    key, seed = SigningKey.generate(), tmp_path / "user.nk"
    seed.write_text(nkey(b"\x95\x00", bytes(key)) + "\n")
    users = [
        {"user": "a", "password": "secret"},
        {"user": "reader", "password": "secret", "permissions": {"publish": ["$JS.API.>"]}},
        {"nkey": nkey(b"\xa0", bytes(key.verify_key))},
    ]
    settings = json.dumps({"authorization": {"users": users}})
    with nats_server(tmp_path, settings) as running:
        address = running.address
        for wrong in (address, address.replace("//", "//a:no-secret@")):
            with pytest.raises(BrokerSetupError, match="Authorization Violation") as refusal:
                history.publish(wrong)
            assert "secret" not in str(refusal.value)
        with monkeypatch.context() as patch:
            patch.setattr(nats_connection, "ANSWER_SECONDS", 1.0)
            with pytest.raises(BrokerSetupError, match="permissions violation"):
                history.publish(address.replace("//", "//reader:secret@"))
        count = history.publish(address.replace("//", "//a:secret@"))
        history.trade()
        assert count + history.publish(address, NatsOptions(credentials=seed)) == history.events()


def test_creds_file_logs_in_to_a_server_with_an_operator(history: Recorded, tmp_path: Path) -> None:
    pytest.importorskip("nkeys")
    operator, system, account, user = (SigningKey.generate() for _ in range(4))
    kinds = {operator: b"\x70", system: b"\0", account: b"\0", user: b"\xa0"}
    names = {key: nkey(prefix, bytes(key.verify_key)) for key, prefix in kinds.items()}

    def token(issuer: SigningKey, subject: SigningKey, **claims: object) -> str:
        body = {"iss": names[issuer], "sub": names[subject], "nats": {"version": 2, **claims}}
        parts = [json.dumps(one).encode() for one in ({"typ": "JWT", "alg": "ed25519-nkey"}, body)]
        signed = b".".join(base64.urlsafe_b64encode(part).rstrip(b"=") for part in parts)
        signature = base64.urlsafe_b64encode(issuer.sign(signed).signature).rstrip(b"=")
        return f"{signed.decode()}.{signature.decode()}"

    unlimited = dict.fromkeys(("subs", "data", "payload"), -1)
    limits = unlimited | dict.fromkeys(("conn", "disk_storage", "streams", "consumer"), -1)
    settings = {
        "operator": token(operator, operator, type="operator"),
        "system_account": names[system],
        "resolver": "MEMORY",
        "resolver_preload": {
            names[system]: token(operator, system, type="account"),
            names[account]: token(operator, account, type="account", limits=limits),
        },
    }
    blocks = {
        "NATS USER JWT": token(account, user, type="user", **unlimited),
        "USER NKEY SEED": nkey(b"\x95\x00", bytes(user)),
    }
    file = tmp_path / "user.creds"
    file.write_text(
        "".join(
            f"-----BEGIN {name}-----\n{text}\n------END {name}------\n\n"
            for name, text in blocks.items()
        )
    )
    with nats_server(tmp_path, json.dumps(settings)) as running:
        assert history.publish(running.address, NatsOptions(credentials=file)) == history.events()


def test_tls_works_with_a_private_authority_and_a_client_certificate(
    history: Recorded, server: str, tmp_path: Path
) -> None:
    certificate, key = tmp_path / "own.pem", tmp_path / "own.key"
    request = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=nats"
    names = ["-addext", "subjectAltName=IP:127.0.0.1", "-out", str(certificate)]
    subprocess.run([*request.split(), *names, "-keyout", key], check=True, capture_output=True)
    files = {"cert_file": str(certificate), "key_file": str(key), "ca_file": str(certificate)}
    options = NatsOptions(authorities=certificate, certificate=certificate, key=key)
    with pytest.raises(BrokerSetupError, match="secure connection"):
        history.publish(server, options)  # It must not fall back to plain text.
    with nats_server(tmp_path / "tls", json.dumps({"tls": {**files, "verify": True}})) as running:
        with pytest.raises(BrokerSetupError, match="certificate verify failed"):
            history.publish(running.address)
        with pytest.raises(BrokerSetupError, match="certificate"):
            history.publish(running.address, NatsOptions(authorities=certificate))
        assert history.publish(running.address, options) == history.events()


@pytest.mark.slow
def test_replicated_streams_survive_the_loss_of_their_leader(
    history: Recorded, tmp_path: Path
) -> None:
    ports = free_ports(3)
    routes = [f"nats://127.0.0.1:{port}" for port in ports]
    with ExitStack() as stack:
        servers = {}
        for port in ports:
            cluster = {"name": "c", "listen": f"127.0.0.1:{port}", "routes": routes}
            settings = json.dumps({"server_name": f"n{port}", "cluster": cluster})
            servers[f"n{port}"] = stack.enter_context(nats_server(tmp_path / str(port), settings))
        addresses = ",".join(one.address for one in servers.values())
        history.publish(addresses, NatsOptions(replicas=3))
        info = administer(addresses.split(",")[0], lambda js: js.stream_info(MARKETS))
        assert info.config.num_replicas == 3
        history.trade(300)

        async def work() -> None:
            async with history.publishing(addresses) as (progress, until):
                await until(lambda: progress.events > 0)
                servers.pop(info.cluster.leader).process.kill()
                await until(lambda: progress.has_worked and not progress.lag_seconds)

        asyncio.run(work())
        streams = [f"quorumbook-{feed}" for feed in publisher.FEEDS.values()]

        async def count(js: Any) -> int:
            return sum([(await js.stream_info(name)).state.messages for name in streams])

        assert administer(next(iter(servers.values())).address, count) == history.events()

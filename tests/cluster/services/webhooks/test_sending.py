"""The sender and its receivers as processes that are killed, dead or stubborn."""

import json
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from standardwebhooks import Webhook

from quorumbook.client.history.database import open_database
from quorumbook.client.history.source import update_source
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import ensure_key, holds_cluster
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.settings_files import read_values, write_values
from quorumbook.cluster.services.webhooks.settings import KEY, SETTINGS
from quorumbook.cluster.services.webhooks.signing import read_secrets, signed_headers
from quorumbook.config.outgoing.blocking import fetch
from quorumbook.config.outgoing.messages import Request, RequestError
from quorumbook.node.domain.terms import Intent
from tests.support.commands import basic as c
from tests.support.free_ports import free_ports
from tests.support.history.exchange import ME, Exchange
from tests.support.paths import ROOT
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration


@contextmanager
def killed_afterwards(*words: object) -> Iterator[None]:
    command = [sys.executable, "-m", *map(str, words)]
    with subprocess.Popen(command, cwd=ROOT, stderr=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.kill()


class Site:
    """An exchange with a history, and webhooks for the receivers `backend` and `chat`."""

    def __init__(self, data: Path) -> None:
        self.data, self.terminal, self.exchange = data, Terminal(data), Exchange(data)
        self.metrics, *ports = free_ports(3)
        self.ports = dict(zip(("backend", "chat"), ports, strict=True))
        self.deposits = 2
        (data / "history").mkdir()
        ensure_key(data / KEY)
        self.write_settings()
        self.deposit(1)
        self.confirm_until(2**62)  # No recorder runs.

    def write_settings(self, **more: object) -> None:
        urls = {name: f"http://127.0.0.1:{port}/hidden" for name, port in self.ports.items()}
        receivers = {name: {"url": url, **more} for name, url in urls.items()}
        write_values(self.data / SETTINGS, {"receivers": receivers})

    def confirm_until(self, time_ns: int) -> None:
        with (
            closing(open_database(self.data / "history/history.db")) as history,
            history.transaction() as transaction,
        ):
            update_source(transaction, confirmed_ns=time_ns)

    def deposit(self, count: int) -> None:
        numbers = range(self.deposits + 1, self.deposits + count + 1)
        self.exchange.driver.apply_commands(c.Deposit(ME, 1, number) for number in numbers)
        self.deposits += count
        self.exchange.history(self.data / "history/history.db").close()

    def sender(self) -> Any:
        place = ("--metrics", f"127.0.0.1:{self.metrics}", "--data", self.data)
        return killed_afterwards("quorumbook.cluster", "webhooks", "run", *place)

    def receiver(self, name: str, refused: str = "") -> Any:
        (secret := self.data / name).write_text(self.terminal("webhooks", "secret", name)["secret"])
        module, events = f"{__package__}.receiver", self.data / f"{name}.jsonl"
        return killed_afterwards(module, self.ports[name], secret, events, refused)

    def received(self, name: str) -> list[dict[str, Any]]:
        """Return the events without those that came again at once."""
        file = self.data / f"{name}.jsonl"
        lines = file.read_text().split("\n")[:-1] if file.exists() else []
        return [json.loads(line) for at, line in enumerate(lines) if line not in lines[at - 1 : at]]

    def deposits_at(self, name: str) -> list[int]:
        return [
            event["data"]["deposit"] for event in self.received(name) if "deposit" in event["data"]
        ]

    def queue(self, name: str) -> Any:
        return next(row for row in self.terminal("webhooks", "status") if row["receiver"] == name)

    def is_serving(self) -> bool:
        with suppress(RequestError):
            return self.page("/readyz")[0] == 200
        return False

    def page(self, path: str) -> tuple[int, str]:
        answer = fetch(Request(f"http://127.0.0.1:{self.metrics}{path}", is_internal=True))
        return answer.status, answer.content.decode()


@pytest.fixture
def site(tmp_path: Path) -> Site:
    return Site(tmp_path)


def test_no_event_is_missing_or_out_of_order_after_both_sides_were_killed(site: Site) -> None:
    def await_more() -> None:
        before = len(site.received("backend"))
        wait_until(lambda: len(site.received("backend")) > before + 5, every=0.001)

    for _ in range(2):
        site.deposit(100)
        with site.sender(), site.receiver("backend"):
            await_more()
        site.deposit(100)
        with site.receiver("backend"), site.sender():
            await_more()

    everything = [*range(1, site.deposits + 1)]
    with site.sender(), site.receiver("backend"):
        wait_until(lambda: site.queue("backend")["waiting"] == 0 < len(site.received("backend")))
        wait_until(lambda: site.deposits in site.deposits_at("backend"))
        assert site.deposits_at("backend") == everything

        # The other receiver has been dead all the time.
        waiting = f'quorumbook_webhooks_waiting{{receiver="chat"}} {site.deposits + 3}.0'
        wait_until(lambda: waiting in site.page("/metrics")[1])
        assert (
            'quorumbook_webhooks_lag_seconds{receiver="chat"} 0.0' not in site.page("/metrics")[1]
        )
        assert site.page("/readyz")[0] == 200
        with site.receiver("chat"):
            wait_until(lambda: site.deposits in site.deposits_at("chat"), every=0.2)
    assert site.received("chat") == site.received("backend")


def test_event_that_is_always_refused_waits_until_it_is_skipped(site: Site) -> None:
    with site.receiver("backend", "market.opened"), site.sender():
        wait_until(lambda: len(site.received("backend")) == 4)
        wait_until(lambda: "422" in (site.queue("backend")["failure"] or ""))
        queue = site.queue("backend")
        assert (queue["waiting"], queue["first"]["type"]) == (2, "market.opened")
        assert "hidden" not in queue["failure"]
        assert "already sends" in site.terminal("webhooks", "run", code=1)

        assert "only the first" in site.terminal("webhooks", "skip", "backend", "evt_1", code=1)
        skipped = site.terminal("webhooks", "skip", "backend", queue["first"]["id"])
        assert skipped["data"] == queue["first"]["data"]
        wait_until(lambda: site.deposits_at("backend") == [1, 2, 3])
    assert site.queue("chat")["waiting"] == 6


def test_waiting_events_of_a_deselected_type_are_dropped(site: Site) -> None:
    with site.receiver("backend", "user.created"):
        with site.sender():
            wait_until(site.is_serving)
            wait_until(lambda: "422" in (site.queue("backend")["failure"] or ""))
        before = len(site.received("backend"))
        site.write_settings(events=["deposit.credited"])
        with site.sender():
            wait_until(lambda: site.queue("backend")["waiting"] == 0)
    assert site.deposits_at("backend") == [1, 2, 3]
    assert {event["type"] for event in site.received("backend")[before:]} == {"deposit.credited"}


def test_waiting_fill_is_dropped_once_it_no_longer_counts_as_large(site: Site) -> None:
    for shares in (1_000, 2_000):
        site.exchange.trade(Intent.BUY_YES, shares, 0.5)
    site.deposit(1)
    with site.sender():
        wait_until(lambda: site.is_serving() and site.queue("backend")["waiting"] == 9)
    write_values(site.data / SETTINGS, read_values(site.data / SETTINGS) | {"large_fill": 2_000})

    with site.receiver("backend"), site.sender():
        wait_until(lambda: site.deposits in site.deposits_at("backend"))

    fills = [event for event in site.received("backend") if event["type"] == "fill.large"]
    assert [fill["data"]["shares"] for fill in fills] == ["2000"]


@contextmanager
def answering(port: int, answers: list[tuple[int, str]]) -> Iterator[list[float]]:
    """Give each request the next status and `Retry-After`, and then 204. Yield their times."""
    times: list[float] = []

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["content-length"]))
            times.append(time.monotonic())
            status, pause = answers.pop(0) if answers else (204, "")
            self.send_response(status)
            self.send_header("Retry-After", pause)
            self.end_headers()

    with HTTPServer(("127.0.0.1", port), Handler) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield times
        finally:
            server.shutdown()


def test_busy_receiver_gets_its_pause_and_a_gone_one_waits_for_resume(site: Site) -> None:
    with (
        answering(site.ports["backend"], [(429, "3")]) as busy,
        answering(site.ports["chat"], [(410, "")]) as gone,
        site.sender(),
    ):
        wait_until(lambda: len(busy) == 6 + 1)
        assert busy[1] - busy[0] >= 3
        assert (len(gone), site.queue("chat")["waiting"]) == (1, 6)
        assert "webhooks resume chat" in site.queue("chat")["failure"]

        assert site.terminal("webhooks", "resume", "chat")["waiting"] == 6
        wait_until(lambda: site.queue("chat")["waiting"] == 0)
        assert "no event waits" in site.terminal("webhooks", "resume", "chat", code=1)


@pytest.mark.parametrize(
    ("url", "value", "reason"),
    [
        ("https://a.example/T1/hidden7Qx9Zk2Lm4Vb8Rt", "", "line 3, webhooks.receivers.a.url"),
        ("https://a.example/hidden/0b9c6f1e-53d2-4c7a-9e11-6f2a8d4b7c30", "", "like a secret"),
        ("WEBHOOK_A", "", "set WEBHOOK_A on this machine"),
        ("WEBHOOK_A", "http://a.example/hidden", "must begin with https://"),
        ("HOME", "", "the form WEBHOOK_BACKEND"),
    ],
)
def test_secret_address_needs_a_variable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, url: str, value: str, reason: str
) -> None:
    monkeypatch.setenv("WEBHOOK_A", value)
    (file := tmp_path / "a.toml").write_text(
        f'kind = "play"\n[webhooks.receivers.a]\nurl = "{url}"'
    )
    refusal = " ".join(Terminal(tmp_path / "data")("up", str(file), code=1).split())
    assert reason in refusal
    assert "hidden" not in refusal
    assert not holds_cluster(tmp_path / "data")


def test_old_and_new_secret_both_verify_after_a_rotation(site: Site) -> None:
    old = site.terminal("webhooks", "secret", "backend")["secret"]
    assert old != site.terminal("webhooks", "secret", "chat")["secret"]
    site.write_settings(secret_version=2)
    new = site.terminal("webhooks", "secret", "backend")["secret"]
    keys = read_secrets(site.data, "backend", 2)
    headers = signed_headers(keys, "evt_1", b'{"a": 1}', int(time.time()))

    assert old != new
    assert [Webhook(secret).verify(b'{"a": 1}', headers) for secret in (old, new)] == [{"a": 1}] * 2
    (site.data / KEY).chmod(0o644)
    assert "others may read" in site.terminal("webhooks", "run", code=1)


def test_sender_is_not_ready_while_nobody_records(site: Site) -> None:
    with site.receiver("backend"), site.sender():
        wait_until(lambda: site.received("backend") and site.page("/readyz")[0] == 200)
        site.confirm_until(1)
        wait_until(lambda: "no recorder" in site.page("/readyz")[1])


@pytest.mark.parametrize(
    ("receiver", "reason"),
    [
        ('a]\nurl = "http://backend.example/hidden"', "a: the url must begin with https://"),
        ('a]\nurl = "https://backend.example/?key=hidden"', "the file is public"),
        ('a]\nurl = "https://me:hidden@backend.example"', "the file is public"),
        ('"../a"]\nurl = "http://localhost"', "small letters"),
        ('a]\nurl = "http://localhost"\nevents = ["deposit"]', "events"),
        ('a]\nurl = "http://localhost"\nsecret = "hidden"', "unknown field `secret`"),
    ],
)
def test_wrong_receiver_is_named_with_its_line(tmp_path: Path, receiver: str, reason: str) -> None:
    (file := tmp_path / "exchange.toml").write_text(
        f'kind = "play"\n[webhooks.receivers.{receiver}'
    )
    refusal = " ".join(Terminal(tmp_path / "data")("up", str(file), code=1).split())
    assert "line 2, webhooks.receivers: " in refusal
    assert reason in refusal
    assert "hidden" not in refusal


@pytest.mark.slow
def test_exchange_sends_what_its_file_asks_for(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    terminal, file, events = Terminal(tmp_path / "data"), tmp_path / "a.toml", tmp_path / "events"
    (markets := tmp_path / "markets.csv").write_text(
        "event,market,closes,challenge\nRain?,Rain?,in 3d,1s\n"
    )
    text = f'kind = "play"\nprofile = "dev"\nbase_port = {free_base_port()}\n'
    text += "limits = { challenge_seconds = 1 }\n"
    (port,) = free_ports(1)
    table = '[webhooks.receivers.backend]\nurl = "WEBHOOK_BACKEND"\n'
    monkeypatch.setenv("WEBHOOK_BACKEND", f"http://127.0.0.1:{port}/hidden?key=hidden")

    def last_event() -> Any:
        return json.loads(["{}", *events.read_text().split("\n")[:-1]][-1])

    file.write_text(f'{text}{table}events = ["market.opened"]\n')
    events.touch()
    try:
        assert "webhooks" in terminal("up", str(file), "--detach")["programs"]
        monkeypatch.delenv("WEBHOOK_BACKEND")
        secret = terminal("webhooks", "secret", "backend")["secret"]
        (tmp_path / "secret").write_text(secret)
        with killed_afterwards(f"{__package__}.receiver", port, tmp_path / "secret", events):
            terminal("market", "import", str(markets))
            wait_until(last_event, 120)
            assert last_event()["data"]["market"]["title"] == "Rain?"

            file.write_text(f'{text}{table}events = ["market.resolved"]\nsecret_version = 2\n')
            terminal("apply", str(file), "--yes")
            assert terminal("webhooks", "secret", "backend")["secret"] != secret
            terminal("market", "close", "1")
            terminal("resolution", "propose", "1", "1", "--yes")
            wait_until(lambda: last_event()["type"] == "market.resolved", 120)
        for name in ("exchange.toml", SETTINGS, "webhooks/output.log"):
            assert "whsec_" not in (terminal.data / name).read_text()
            assert ("hidden" in (terminal.data / name).read_text()) == (name == SETTINGS)
        assert (terminal.data / SETTINGS).stat().st_mode & 0o077 == 0

        file.write_text(text)
        terminal("apply", str(file), "--yes")
        assert "webhooks" not in {program["name"] for program in terminal("status")["programs"]}
    finally:
        if holds_cluster(terminal.data):
            stop_all(terminal.deployment)

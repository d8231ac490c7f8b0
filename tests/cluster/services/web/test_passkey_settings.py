"""When passkeys are on, and the manual's way to serve the page from the proxy."""

import os
import re
import shutil
import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.cluster.services.web.api.pages import EMBED_POLICY, OVERLAY_POLICY, PAGE_NAMES
from quorumbook.cluster.services.web.settings.web_settings import WebSettings, load_settings
from quorumbook.cluster.services.web.transport.http.page_headers import POLICY
from quorumbook.config import ConfigError
from tests.cluster.services.web.conftest import Venue
from tests.support.free_ports import free_ports
from tests.support.paths import ROOT
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

MANUAL = (ROOT / "docs/operate/site.md").read_text().partition("\n## Passkeys\n")[2]
PAGE_PATHS = (
    *("/", "/events/1", "/events/gen.g", "/series/eth", "/moderate/new", "/members/2"),
    *(f"/{name}{end}" for name in PAGE_NAMES for end in ("", "/")),
)
CHAIN = '[chain]\nurl = "http://127.0.0.1:1"\n'


def settings(folder: Path, text: str) -> WebSettings:
    """Return settings that end with this text."""
    head = 'nodes = ["127.0.0.1:1"]\nkey = "k"\nserver_key = "s"\ndatabase = "d"\n'
    (folder / "web.toml").write_text(head + text)
    return load_settings(folder / "web.toml")


@pytest.mark.parametrize(
    ("text", "is_on"),
    [
        ("", False),
        (f'{CHAIN}relayer = "127.0.0.1:2"', False),
        (f'passkeys = true\n{CHAIN}relayer = "127.0.0.1:2"', True),
        (f"{CHAIN}is_development = true", True),
        (f"passkeys = false\n{CHAIN}is_development = true", False),
    ],
)
def test_passkeys_are_off_with_real_money_until_they_are_turned_on(
    tmp_path: Path, text: str, *, is_on: bool
) -> None:
    assert settings(tmp_path, text).offers_passkeys is is_on


@pytest.mark.parametrize(
    ("text", "reason"),
    [(f"passkeys = true\n{CHAIN}", "needs `relayer`"), (f'{CHAIN}relayer = "a"', "not host:port")],
)
def test_passkeys_without_a_usable_relayer_stop_the_start(
    tmp_path: Path, text: str, reason: str
) -> None:
    with pytest.raises(ConfigError, match=reason):
        settings(tmp_path, text)


def accepts(port: int) -> bool:
    """Return whether a server of this machine listens at a port."""
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@pytest.fixture
def proxy(venue: Venue, tmp_path: Path) -> Iterator[Browser]:
    """Follow the manual with Caddy, and return a client of it."""
    if shutil.which("caddy") is None:
        pytest.skip("apt install caddy")
    (port,) = free_ports(1)
    commands, caddyfile = re.findall(r"```\w*\n(.*?)```", MANUAL, re.DOTALL)
    for theirs, ours in {
        "PACKAGE": str(ROOT),
        "/srv/page": str(tmp_path / "page"),
        "10.0.0.4:7500": venue.url.removeprefix("http://"),
        "trade.example {": f"http://127.0.0.1:{port} {{\nbind 127.0.0.1",
    }.items():
        commands, caddyfile = commands.replace(theirs, ours), caddyfile.replace(theirs, ours)
    own = {"PATH": os.environ["PATH"], "HOME": str(tmp_path)}
    subprocess.run(["bash", "-c", commands], check=True, env=own)
    for file in list(tmp_path.glob("page/assets/*")):  # An older version had other names.
        file.rename(file.with_name(f"old-{file.name}"))
    subprocess.run(["bash", "-c", commands], check=True, env=own)
    failing = commands.replace(f"{venue.url}/", f"{venue.url}/missing.js")
    assert subprocess.run(["bash", "-c", failing], check=False, env=own).returncode
    (tmp_path / "Caddyfile").write_text(caddyfile.replace("{\n", "{\nadmin off\n", 1))
    with subprocess.Popen(["caddy", "run"], cwd=tmp_path, env=own) as caddy:
        try:
            wait_until(lambda: caddy.poll() is not None or accepts(port))
            yield Browser(f"http://127.0.0.1:{port}")
        finally:
            caddy.terminate()


def test_server_and_manual_know_every_page_that_the_navigation_has() -> None:
    main = (ROOT / "cluster/web/page/src/main.ts").read_text()
    shown = set(re.findall(r"page === '(\w+)'", main))
    assert {"sports", "search"} < shown <= {*PAGE_NAMES, "series"}
    (listed,) = re.findall(r"@page path_regexp (\S+)", MANUAL)
    assert [path for path in PAGE_PATHS if not re.search(listed, path)] == []


@pytest.mark.integration
def test_web_process_serves_every_address_of_the_page(venue: Venue) -> None:
    assert {venue.reader("GET", path).status for path in PAGE_PATHS} == {200}


@pytest.mark.slow
def test_proxy_serves_the_page_itself_and_no_script_of_a_web_process_can_run(
    proxy: Browser,
) -> None:
    for path in (*PAGE_PATHS, "/.well-known/webauthn"):
        page = proxy("GET", path)
        assert b'<meta name="vault"' in page.content, path
        assert page.headers["content-security-policy"] == POLICY
    for script in re.findall(r'"(/assets/[^"]+\.js)"', proxy("GET", "/").content.decode()):
        assert "javascript" in proxy("GET", script).headers["content-type"]
    for path, policy in (
        ("/embed/events/1", EMBED_POLICY),
        ("/overlay/series/eth", OVERLAY_POLICY),
    ):
        embed = proxy("GET", path)
        assert b"/assets/embed-" in embed.content, path
        assert embed.headers["content-security-policy"] == policy
    for path in ("/v1/status", "/docs", "/unknown"):
        assert proxy("GET", path).headers["content-security-policy"].startswith("sandbox;"), path

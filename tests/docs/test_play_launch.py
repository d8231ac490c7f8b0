"""The page for founders, run as shown: its files, its commands, and Caddy with its settings."""

import os
import re
import shlex
import shutil
import ssl
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPException, HTTPSConnection
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.runtime.local.deployment import (
    DEFAULT_BASE_PORT,
    holds_cluster,
    open_deployment,
)
from quorumbook.cluster.runtime.local.processes import stop_all
from tests.support.free_ports import free_ports
from tests.support.paths import ROOT
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser, Wallet
from tests.support.web.play_exchange import await_grant

pytestmark = [pytest.mark.integration, pytest.mark.slow]

PAGE = ROOT / "docs" / "exchange" / "play-launch.md"
DATA = Path(".quorumbook")
FILES = {"csv": "markets.csv", "toml": "site.toml"}
ONLY_HERE = """{
    admin off
    skip_install_trust
    auto_https disable_redirects
    default_bind 127.0.0.1
}
"""
"""Caddy then changes nothing on this machine, and listens only on loopback."""


class Stranger(Browser):
    """Speaks TLS, and believes only the authority of this test's Caddy."""

    def send(self, method: str, path: str, content: bytes, headers: dict[str, str]) -> Answer:
        context = ssl.create_default_context(cafile="caddy/pki/authorities/local/root.crt")
        with closing(HTTPSConnection(urlsplit(self.url).netloc, context=context)) as connection:
            connection.request(method, path, content or None, {"Origin": self.url, **headers})
            answer = connection.getresponse()
            found = {name.lower(): value for name, value in answer.getheaders()}
            return Answer(answer.status, found, answer.read())

    def is_served(self) -> bool:
        try:
            return self("GET", "/readyz").status == 200
        except (OSError, HTTPException):
            return False


def type_in(block: str, base_port: int) -> list[str]:
    outputs = []
    for line in block.splitlines():
        program, *words = shlex.split(line)
        words += ["--base-port", str(base_port)] * (words[0] == "up")
        result = CliRunner().invoke(app, words)
        assert (program, result.exit_code) == ("quorumbook", 0), (line, result.output)
        outputs.append(result.stdout)
    return outputs


@contextmanager
def caddy(settings: str) -> Iterator[None]:
    Path("Caddyfile").write_text(ONLY_HERE.removesuffix("}\n") + settings.removeprefix("{\n"))
    homes = dict.fromkeys(("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"), str(Path.cwd()))
    with subprocess.Popen(["caddy", "run"], env={"PATH": os.environ["PATH"], **homes}) as proxy:
        try:
            yield
        finally:
            proxy.kill()


def join_and_bet(stranger: Stranger, link: str) -> None:
    page = stranger("GET", link.removeprefix(stranger.url)).content.decode()
    assert 'content="Acme Forecasts (play money)"' in page
    (picture,) = re.findall(rf'og:image" content="{stranger.url}(\S+)"', page)
    assert stranger("GET", picture).headers["content-type"].startswith("image/")
    assert stranger("GET", "/metrics").status == 403

    stranger.log_in(Wallet(os.urandom(32)))
    assert stranger("POST", "/v1/play/join", {}).json["code"] == "invitation_required"
    await_grant(stranger, link)
    wait_until(lambda: bool(stranger("GET", "/v1/markets/2/book").json["asks"]))
    order = {"market": 2, "side": "buy", "outcome": "yes", "price": "0.7", "shares": "10"}
    assert stranger("POST", "/v1/orders", order).json["filled"] == "10"


@pytest.mark.skipif(not shutil.which("caddy"), reason="needs Debian's package caddy")
def test_founder_gets_an_exchange_with_its_own_name_behind_tls(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("QUORUMBOOK_DATA", raising=False)
    base_port, (port,) = free_base_port(), free_ports(1)
    text = PAGE.read_text().replace("play.example", f"localhost:{port}")
    text = text.replace("/mnt/backups", str(tmp_path / "backups"))
    text = text.replace(f":{WEB.port_of(DEFAULT_BASE_PORT)}", f":{WEB.port_of(base_port)}")
    blocks = re.findall(r"```(\w*)\n(.*?)```", text, re.DOTALL)
    (proxy,) = (block for language, block in blocks if language == "caddyfile")
    # The installation is that of this test run.
    _, start, invite, run = (block for language, block in blocks if language == "sh")
    for language, block in blocks:
        if language in FILES:
            Path(FILES[language]).write_text(block)
    shutil.copy(ROOT / "config" / "examples" / "pictures" / "rocket.png", "logo.png")
    stranger = Stranger(f"https://localhost:{port}")
    try:
        assert type_in(start, base_port)[0].endswith(f"open {stranger.url}\n")
        with caddy(proxy):
            wait_until(stranger.is_served)
            join_and_bet(stranger, type_in(invite, base_port)[0].strip())
            link, shown, status = type_in(run, base_port)
        assert f"{stranger.url}/login" in link
        assert "users: 1;" in shown
        assert "First season" in shown
        assert "granter" in status
        type_in("quorumbook account create bot --deposit 10", base_port)
        for words in (
            "account list",
            "account show 2",
            "account deposit 2 5",
            "fees list",
            "agent create bot scout --spend 5",
        ):
            (text,) = type_in(f"quorumbook {words}", base_port)
            assert ("acorns" in text, "USDC" in text) == (True, False), text
    finally:
        if holds_cluster(DATA):
            stop_all(open_deployment(DATA))

"""The guide for play money, run as shown, on machines that are namespaces with real systemd."""

import json
import os
import re
import shutil
import socket
import ssl
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPException, HTTPSConnection
from pathlib import Path

import pytest

from tests.support.history.postgresql_server import find_programs
from tests.support.namespaces.guide import WAIT_SECONDS, blocks_of
from tests.support.namespaces.hosts import OPERATOR, PROGRAMS, S3, SERVER, URL, prepare_outside
from tests.support.namespaces.network import isolated_network
from tests.support.namespaces.team import Team
from tests.support.paths import ROOT
from tests.support.releases import commit_release
from tests.support.s3_server import running_s3
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser, Wallet
from tests.support.web.play_exchange import await_grant

pytestmark = [pytest.mark.soak, pytest.mark.timeout(1_800)]

PAGE = (ROOT / "docs/start/play-launch.md").read_text().replace("play.example", "trade.example")
MARKETS, FILE, HOSTS = re.findall(r"(?s)```(?:csv|toml)\n(.*?)```", PAGE)
LAUNCH, INVITE, RUN, APPLY, UPGRADE = blocks_of("../start/play-launch.md")
RESTORE = blocks_of("../on-call/restore.md")[4]
DOCTOR = "quorumbook doctor --json --data ~/exchange || true"
CERTIFICATE = " --certificate trade.pem"
"""Without it, the proxy would ask Let's Encrypt."""
ORDER = {"market": 2, "side": "buy", "outcome": "yes", "price": "0.7", "shares": "10"}


class Stranger(Browser):
    """Reaches the proxy with TLS, and believes only this test's authority."""

    authority: Path

    def send(self, method: str, path: str, content: bytes, headers: dict[str, str]) -> Answer:
        context = ssl.create_default_context(cafile=self.authority)
        with closing(HTTPSConnection("trade.example")) as connection:
            plain = socket.create_connection((f"10.0.0.{SERVER}", 443))
            connection.sock = context.wrap_socket(plain, server_hostname="trade.example")
            connection.request(method, path, content or None, {"Origin": self.url, **headers})
            answer = connection.getresponse()
            found = {name.lower(): value for name, value in answer.getheaders()}
            return Answer(answer.status, found, answer.read())

    def is_served(self) -> bool:
        try:
            return self("GET", "/readyz").status == 200
        except OSError, HTTPException:
            return False


@pytest.fixture
def team(tmp_path: Path) -> Iterator[Team]:
    if find_programs() is None:
        pytest.skip("PostgreSQL is not installed: apt install postgresql")
    with isolated_network(tmp_path / "machines", S3, (*PROGRAMS, "git", "make")) as network:
        prepare_outside(tmp_path / "outside")
        commit_release(tmp_path / "outside/source", "1")
        yield Team(network, tmp_path / "outside", "")


def add_server(team: Team, file: str = FILE) -> None:
    team.add(SERVER).run("mkdir -p /var/backups; mount -t tmpfs none /var/backups")
    home = team.home(SERVER)
    (home / "markets.csv").write_text(MARKETS)
    (home / "exchange.toml").write_text(file)
    shutil.copy(ROOT / "config/examples/pictures/rocket.png", home / "logo.png")


def join_and_bet(team: Team) -> Stranger:
    stranger = Stranger(URL)
    stranger.authority = team.outside / "authority.pem"
    wait_until(stranger.is_served, WAIT_SECONDS)
    link = re.findall(r"https://\S+", team.type(SERVER, INVITE))[0]
    page = stranger("GET", link.removeprefix(URL)).content.decode()
    assert 'content="You are invited to Acme Forecasts (play money)"' in page
    (picture,) = re.findall(rf'og:image" content="{URL}(\S+)"', page)
    assert stranger("GET", picture).headers["content-type"].startswith("image/")
    stranger.log_in(Wallet(os.urandom(32)))
    assert stranger("POST", "/v1/play/join", {}).json["code"] == "invitation_required"
    await_grant(stranger, link)
    wait_until(lambda: bool(stranger("GET", "/v1/markets/2/book").json["asks"]), WAIT_SECONDS)
    assert stranger("POST", "/v1/orders", ORDER).json["filled"] == "10"
    return stranger


def launch_one_server(team: Team) -> Stranger:
    add_server(team)
    team.type(SERVER, LAUNCH.replace("exchange.toml", f"exchange.toml{CERTIFICATE}"))
    return join_and_bet(team)


def test_founder_gets_an_exchange_with_its_own_name_behind_tls(team: Team) -> None:
    launch_one_server(team)

    shown = team.type(SERVER, RUN)
    for text in (f"{URL}/login", "users: 1;", "First season", "granter", "kind: play"):
        assert text in shown
    accounts = team.type(SERVER, "quorumbook account list --data ~/exchange")
    assert ("acorns" in accounts, "USDC" in accounts) == (True, False)
    assert len(list(team.home(SERVER).glob("*.safe"))) == 2


def test_one_server_is_changed_upgraded_and_restored(team: Team) -> None:
    stranger, home = launch_one_server(team), team.home(SERVER)
    (home / "exchange.toml").write_text(f'{FILE}\n[web]\ncors_origins = ["https://app.example"]\n')
    (home / "markets.csv").write_text(f"{MARKETS}Rain?,Rain?,,in 9d,50%,100,Weather,1\n")
    team.type(SERVER, APPLY.replace("exchange.toml", "exchange.toml --yes"))
    wait_until(stranger.is_served, WAIT_SECONDS)
    wait_until(lambda: bool(stranger("GET", "/v1/markets/4/book").json.get("asks")), WAIT_SECONDS)
    team.type(
        SERVER, "until grep -q app.example /var/lib/quorumbook/web-1/web.toml; do sleep 1; done"
    )

    shutil.rmtree(team.outside / "source")
    commit_release(team.outside / "source", "2")
    shutil.rmtree(home / "source")
    shutil.copytree(team.outside / "source", home / "source", symlinks=True)
    team.type(SERVER, UPGRADE)
    assert team.type(SERVER, "cat /opt/quorumbook/VERSION") == "2"
    wait_until(stranger.is_served, WAIT_SECONDS)
    cash = stranger("GET", "/v1/balances").json["cash"]

    team.type(SERVER, "quorumbook safe write --data ~/exchange; quorumbook safe write")
    team.type(SERVER, "quorumbook machine dump; systemctl stop 'quorumbook-backup@*'")
    team.type(SERVER, "tar -C /var/backups -cf backups.tar quorumbook")
    kept = {"backups.tar": (home / "backups.tar").read_bytes()}
    for name, owner in (("OWN_SAFE", "founder"), ("SERVERS_SAFE", "127")):
        kept[name] = max(home.glob(f"{owner}*.safe")).read_bytes()
    team.machines.pop(SERVER).lose_power()
    add_server(team)
    for name, content in kept.items():
        (team.home(SERVER) / name).write_bytes(content)
    team.type(SERVER, "tar -C /var/backups -xf backups.tar; rm exchange.toml markets.csv logo.png")
    team.type(SERVER, RESTORE.replace("restore", f"restore{CERTIFICATE}", 1))
    wait_until(stranger.is_served, WAIT_SECONDS)
    assert "app.example" in team.type(SERVER, "cat /var/lib/quorumbook/web-1/web.toml")
    account = json.loads(team.type(SERVER, "quorumbook account list --json --data ~/exchange"))
    assert cash != "1000"
    assert len(account) >= 3


def test_drifted_limit_and_failed_step_are_repaired(team: Team) -> None:
    stranger, home = launch_one_server(team), team.home(SERVER)
    apply = APPLY.strip().replace("exchange.toml", "exchange.toml --yes")
    team.type(SERVER, "quorumbook config limit challenge_seconds 0 --data ~/exchange")
    assert "challenge_seconds is 0 in the log" in team.type(SERVER, DOCTOR)
    team.type(SERVER, apply)
    assert "challenge_seconds is 0" not in team.type(SERVER, DOCTOR)

    # The servers take the new markets file, but the log has no room for its market.
    (home / "markets.csv").write_text(f"{MARKETS}Rain?,Rain?,,in 9d,50%,100,Weather,1\n")
    team.type(SERVER, "quorumbook config limit events 1 --data ~/exchange")
    team.type(SERVER, f"! {apply}")
    plan = team.type(SERVER, f"{apply} --plan")
    assert "A change is unfinished: markets" in plan
    assert "events is 1 in the log" in plan
    team.type(SERVER, f"{apply} --undo events")
    wait_until(lambda: bool(stranger("GET", "/v1/markets/4/book").json.get("asks")), WAIT_SECONDS)
    assert "unfinished" not in team.type(SERVER, f"{apply} --plan")


def test_three_servers_are_launched_and_a_node_is_replaced(team: Team, tmp_path: Path) -> None:
    with running_s3(tmp_path / "s3", host=S3) as s3:
        hosts = HOSTS.replace("10.0.0.11", f"10.0.0.{SERVER}")
        file = FILE.replace("/var/backups/quorumbook", "s3://backups/play")
        add_server(team, f"{file}\n{hosts}")
        for number in (OPERATOR, 12, 13):
            team.add(number)
        for name in ("exchange.toml", "markets.csv", "logo.png"):
            shutil.copy(team.home(SERVER) / name, team.home(OPERATOR))
        team.export(OPERATOR, s3.environment)
        launching, importing = LAUNCH.splitlines()
        team.begin(OPERATOR, launching)
        for number in (SERVER, 12, 13):
            team.accept(OPERATOR, number, "quorumbook join")
        team.call([OPERATOR], (SERVER, 12, 13))
        team.finish()
        team.type(OPERATOR, importing)
        stranger = join_and_bet(team)

        team.machines.pop(13).lose_power()
        team.add(13)
        team.begin(OPERATOR, "quorumbook apply --replace 10.0.0.13")
        team.accept(OPERATOR, 13, "quorumbook join --safe SAFE")
        team.call([OPERATOR], [13])
        team.finish()
        team.machines.pop(12).lose_power()
        wait_until(
            lambda: stranger("POST", "/v1/orders", ORDER).status < 300, WAIT_SECONDS, every=3
        )

"""The guide for a move from `up` to a launch, run as shown, on a machine with real systemd."""

import re
import shutil
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from playwright.sync_api import expect, sync_playwright

from tests.cluster.services.play.test_page import Phone
from tests.docs.test_play_launch import APPLY, CERTIFICATE, RESTORE, Stranger, add_server, team
from tests.released import comparison
from tests.released.installed import unpack
from tests.released.kinds.member import new_key
from tests.released.release import upgraded_release
from tests.support.namespaces.guide import WAIT_SECONDS, blocks_of, step
from tests.support.namespaces.hosts import SERVER, URL
from tests.support.namespaces.team import Team
from tests.support.paths import ROOT
from tests.support.releases import unpack_released
from tests.support.waiting import wait_until
from tests.support.web.browser import Wallet
from tests.support.web.chromium import FLAGS
from tests.support.web.play_exchange import MARKETS, await_grant

__all__ = ["team"]
pytestmark = [pytest.mark.soak, pytest.mark.timeout(2_400)]

RELEASE = "a4c0ee85"
"""The last commit whose manual has described production with `up`."""
HOME = "/var/lib/founder"
OLD = f"{HOME}/.quorumbook"
COPY, MOVE = (block.replace("OLD", OLD) for block in blocks_of("move.md"))
MOVE = MOVE.replace("exchange.toml", f"exchange.toml{CERTIFICATE}")
(KEYS,) = re.findall(r"(?s)```toml\n(.*?)```", (ROOT / "docs/operate/move.md").read_text())
FILE = f"""kind = "play"
currency = "acorns"
url = "{URL}"
markets = "markets.csv"

[site]
name = "Acme Forecasts"
logo = "logo.png"
"""
CADDYFILE = """{
auto_https disable_certs
}
trade.example {
tls /etc/caddy/own.pem /etc/caddy/own.pem
reverse_proxy 127.0.0.1:7500
}
"""
ORDER = {"market": 2, "side": "buy", "outcome": "yes", "price": "0.8", "shares": "10"}
KEPT = (
    *("/v1/balances", "/v1/positions", "/v1/orders", "/v1/fills", "/v1/activity"),
    *("/v1/markets/1/trades", "/v1/markets/2/trades"),
)


class Community:
    """The user who runs the old release, a member who is logged in, and that member's bot."""

    def __init__(self, team: Team, user: str) -> None:
        self.team, self.user = team, user
        self.member, self.bot = self.stranger(), self.stranger()
        self.invitation = ""

    def stranger(self) -> Stranger:
        stranger = Stranger(URL)
        stranger.authority = self.team.outside / "authority.pem"
        return stranger

    def old(self, command: str) -> str:
        """Run a command of the old release."""
        program = f"PYTHONPATH={HOME}/release {sys.executable} -m quorumbook.cluster"
        return self.team.machines[SERVER].run(f"cd {HOME}; {program} {command}", self.user)

    def answers(self) -> dict[str, Any]:
        """Return what the bot reads. A newer release may add fields."""
        found = {path: self.bot("GET", path) for path in KEPT}
        assert {answer.status for answer in found.values()} == {200}, found
        return {path: answer.json for path, answer in found.items()}

    def bet(self) -> None:
        """Let the bot trade, and wait until the history has that."""
        wait_until(self.bot.is_served, WAIT_SECONDS)
        before = self.bot("GET", "/v1/fills").json
        wait_until(lambda: bool(self.bot("GET", "/v1/markets/2/book").json["asks"]), WAIT_SECONDS)
        assert self.bot("POST", "/v1/orders", ORDER).json["filled"] == "10"
        wait_until(lambda: self.bot("GET", "/v1/fills").json != before, WAIT_SECONDS)


@contextmanager
def phone_in_the_network() -> Iterator[Phone]:
    if (program := shutil.which("chromium")) is None:
        pytest.skip("needs Debian's package chromium")
    flags = [f"--host-resolver-rules=MAP trade.example 10.0.0.{SERVER}", "--no-proxy-server"]
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=program, args=[*FLAGS, *flags, "--ignore-certificate-errors"]
        )
        yield Phone(browser, URL)
        browser.close()


@step
def begin_with_up(community: Community, options: str = "") -> None:
    team, home = community.team, community.team.machines[SERVER].root / HOME[1:]
    home.mkdir()
    unpack_released(home / "release", RELEASE, ":!tests", ":!docs")
    (home / "exchange.toml").write_text(FILE)
    (home / "markets.csv").write_text(MARKETS)
    (team.home(SERVER) / "Caddyfile").write_text(CADDYFILE)
    team.type(
        SERVER,
        f"rm exchange.toml markets.csv; mv logo.png {HOME}; useradd -U -d {HOME} founder\n"
        f"chown -R {community.user}: {HOME}; install -m 644 Caddyfile /etc/caddy\n"
        "install -m 644 trade.pem /etc/caddy/own.pem; systemctl restart caddy",
    )
    community.old(f"up exchange.toml --detach {options}")
    wait_until(community.member.is_served, WAIT_SECONDS)
    community.old("play set --invitation-only")
    community.invitation = re.findall(r"https://\S+", community.old("play invite --places 5"))[0]


@step
def become_the_founder_and_bet(community: Community, phone: Phone) -> None:
    phone.page.goto(re.findall(r"https://\S+", community.old("play founder"))[0])
    phone.tap("Continue with a new passkey")
    expect(phone.page.locator(".cash")).to_contain_text("acorns 1,000.00")
    phone.page.goto("/")
    phone.bet_as_member()


@step
def join_with_a_bot(community: Community) -> None:
    community.member.log_in(Wallet(b"\1" * 32))
    await_grant(community.member, community.invitation)
    key = new_key(community.member)
    community.bot.key = key["id"], key["secret"]
    assert community.bot("POST", "/v1/orders", {**ORDER, "price": "0.05"}).json["filled"] == "0"
    community.bet()
    community.old("snapshot create")  # From now on, only the database has the earlier events.


def copy_file(community: Community, keys: str = KEYS.replace("play.", "trade.")) -> None:
    file = community.team.home(SERVER) / "exchange.toml"
    community.team.type(SERVER, COPY)
    file.write_text(keys + re.sub(r"(?m)^(url|backups) = .*\n", "", file.read_text()))


@step
def refuse_another_domain(community: Community) -> None:
    copy_file(community, KEYS)
    shown = community.team.type(SERVER, f"! {MOVE.strip()} 2>&1")
    assert "passkeys work only at trade.example" in shown
    assert community.bot.is_served()


@step
def fail_and_go_on_with_the_old_exchange(community: Community) -> None:
    """Let the last step before the new nodes' start fail, when the database is filled already."""
    community.team.type(SERVER, f"touch {OLD}/moved")
    shown = community.team.type(SERVER, f"! {MOVE.strip()} 2>&1")
    assert f"quorumbook up --detach --data {OLD}" in shown
    assert "History: " in shown
    community.team.type(SERVER, f"rm {OLD}/moved")
    community.old("up --detach")
    community.bet()


@step
def kill_the_command_after_the_old_nodes_are_retired(community: Community) -> None:
    team = community.team
    team.begin(SERVER, MOVE)
    team.type(SERVER, f"until [ -e {OLD}/moved/node-3 -o -s code ]; do sleep 0.1; done")
    team.kill(SERVER)
    assert (team.home(SERVER) / "code").read_text() == "137\n"


def test_community_moves_with_its_members_keys_and_history(team: Team) -> None:
    add_server(team)
    with phone_in_the_network() as phone:
        community = Community(team, "founder")
        begin_with_up(community)
        become_the_founder_and_bet(community, phone)
        join_with_a_bot(community)
        refuse_another_domain(community)
        copy_file(community)
        fail_and_go_on_with_the_old_exchange(community)
        before = community.answers()
        kill_the_command_after_the_old_nodes_are_retired(community)

        assert "the move is done" in team.type(SERVER, MOVE)

        wait_until(community.bot.is_served, WAIT_SECONDS)
        assert list(comparison.state(before, community.answers())) == []
        assert community.member("GET", "/v1/balances").json == before["/v1/balances"]
        community.bet()
        newcomer = community.stranger()
        newcomer.log_in(Wallet(b"\2" * 32))
        assert newcomer("POST", "/v1/play/join", {}).json["code"] == "invitation_required"
        await_grant(newcomer, community.invitation)

        phone.page.evaluate("localStorage.clear()")
        phone.context.clear_cookies()
        phone.page.goto("/")
        phone.tap(phone.page.locator(".top").get_by_role("button", name="Log in"))
        phone.tap("Log in with your passkey")
        expect(phone.page.locator(".cash")).to_contain_text("acorns 900.00")
        expect(phone.page.get_by_role("link", name="Moderate")).to_be_visible()
        assert len(phone.device.passkeys()) == 1

    assert "holds no cluster" in community.old("up --detach 2>&1 || true")
    assert "the move is done" in team.type(SERVER, MOVE)
    assert "Acme Forecasts" in community.stranger()("GET", "/").content.decode()
    assert not (team.home(SERVER) / "exchange/moving/safes").exists()
    team.type(SERVER, "quorumbook upgrade --data ~/exchange")
    team.type(SERVER, "systemctl start quorumbook-backup-trial")
    team.type(SERVER, "sed -i 's/Acme Forecasts/Acme Bets/' exchange.toml")
    team.type(SERVER, APPLY.replace("exchange.toml", "exchange.toml --yes"))
    team.type(
        SERVER, "until grep -q 'Acme Bets' /var/lib/quorumbook/web-1/web.toml; do sleep 1; done"
    )


def test_community_with_postgresql_and_autostart_moves(team: Team) -> None:
    add_server(team)
    team.type(SERVER, "systemctl start postgresql; until pg_isready; do sleep 1; done")
    for statement in ("ROLE club LOGIN PASSWORD 'secret'", "DATABASE club OWNER club"):
        team.machines[SERVER].run(f'psql -c "CREATE {statement}"', "postgres")
    community = Community(team, "root")
    begin_with_up(community, "--history postgresql://club:secret@127.0.0.1/club")
    community.old("autostart")
    join_with_a_bot(community)
    before = community.answers()
    copy_file(community)
    assert list(team.machines[SERVER].root.glob("etc/systemd/system/quorumbook-exchange-*"))

    assert "the move is done" in team.type(SERVER, MOVE)

    wait_until(community.bot.is_served, WAIT_SECONDS)
    assert list(comparison.state(before, community.answers())) == []
    community.bet()
    assert not list(team.machines[SERVER].root.glob("etc/systemd/system/quorumbook-exchange-*"))


def test_stored_folder_moves_to_another_server_and_survives_its_loss(team: Team) -> None:
    """That exchange of the last release also has a scheduler, resolvers and a payer."""
    add_server(team)
    community, expected = Community(team, "root"), upgraded_release().read("play")
    community.bot.key = expected["key"]["id"], expected["key"]["secret"]
    unpack(upgraded_release().archive("play-data"), team.machines[SERVER].root / OLD[1:])
    team.type(SERVER, f"""echo 'urls = ["{URL}"]' >>{OLD}/web-1/web.toml""")
    copy_file(community)
    markets = f'markets = "{OLD}/accepted-markets/markets.toml"'
    team.type(SERVER, f"sed -i 's|^markets = .*|{markets}|' exchange.toml")

    team.type(SERVER, MOVE)

    wait_until(community.bot.is_served, WAIT_SECONDS)
    answers = {path: community.bot("GET", path).json for path in expected["answers"]}
    assert list(comparison.state(expected["answers"], answers)) == []
    fills = community.bot("GET", "/v1/fills").json
    assert fills["data"]

    team.type(SERVER, "until find /var/backups -path '*-dumps/*.hash' | grep .; do sleep 1; done")
    team.type(SERVER, "systemctl stop 'quorumbook-backup@*'; tar -C /var/backups -cf backups.tar .")
    home = team.home(SERVER)
    kept = {"backups.tar": (home / "backups.tar").read_bytes()}
    for name, owner in (("OWN_SAFE", "founder"), ("SERVERS_SAFE", "127")):
        kept[name] = max(home.glob(f"{owner}*.safe")).read_bytes()
    team.machines.pop(SERVER).lose_power()
    add_server(team)
    for name, content in kept.items():
        (team.home(SERVER) / name).write_bytes(content)
    team.type(SERVER, "tar -C /var/backups -xf backups.tar")
    shown = team.type(SERVER, RESTORE.replace("restore", f"restore{CERTIFICATE}", 1))

    assert "A restored exchange is halted" in shown
    wait_until(community.bot.is_served, WAIT_SECONDS)
    wait_until(lambda: community.bot("GET", "/v1/fills").json == fills, WAIT_SECONDS, every=3)

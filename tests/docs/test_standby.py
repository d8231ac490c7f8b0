"""The pages on the database's standby, under real systemd."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Final

import pytest

from tests.support.namespaces.changing import change, edit
from tests.support.namespaces.guide import WAIT_SECONDS, blocks_of
from tests.support.namespaces.hosts import DATABASE, SERVER, STANDBY, URL
from tests.support.namespaces.launching import (
    BEN,
    CLEO,
    FILE,
    ORDER,
    ORDERS,
    World,
    admit_traders,
    install,
    launch,
    make_api_keys,
    replace,
    running_world,
    shares_of,
    trade,
)
from tests.support.paths import ROOT
from tests.support.releases import commit_release
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.soak, pytest.mark.timeout(3_600)]

HOSTS: Final = re.findall(
    r"(?s)```toml\n(.*?)```", (ROOT / "docs/operate/database.md").read_text()
)[0]
STATUS, PROMOTE, FOLLOW = (one.strip() for one in blocks_of("../on-call/servers.md"))
_REVOKED: Final = "SELECT count(*) FROM web_keys WHERE revoked_at > 0"
_CURL: Final = "cd /media; export CURL_CA_BUNDLE=authority.pem\n"


def sql(world: World, number: int, query: str) -> str:
    return world.team.type(number, f'psql -U quorumbook -XAtc "{query}" quorumbook').strip()


def await_role(world: World, number: int, role: str) -> None:
    def has_role() -> bool:
        found = json.loads(world.team.type(SERVER, f"{STATUS} --json"))[f"10.0.0.{number}"]
        return bool(found and found["role"] == role)

    wait_until(has_role, WAIT_SECONDS, every=2)


def status_with_third_key(world: World) -> str:
    """Send an order that no other one matches."""
    order = ORDER.replace("alice", "third").replace("0.62", "0.01")
    options = "-o /dev/null -w '%{http_code}'"
    return world.team.type(BEN, _CURL + order.replace("--fail-with-body", options))


def fills_at(world: World, number: int) -> int:
    return int(sql(world, number, "SELECT count(*) FROM history_trades"))


def await_more_fills(world: World, number: int) -> None:
    before = fills_at(world, number)
    wait_until(lambda: fills_at(world, number) > before + 1, WAIT_SECONDS, every=2)


def await_every_fill(world: World, number: int) -> None:
    def has_all() -> bool:
        with suppress(AssertionError):  # A load has not created the table yet.
            lots = sql(world, number, "SELECT sum(lots) FROM history_trades")
            return shares_of(world) == [int(lots or 0)] * 2
        return False

    wait_until(has_all, WAIT_SECONDS, every=2)


def dump(world: World) -> None:
    """Let the primary make one. The standby's command does nothing."""
    for number in (DATABASE, STANDBY):
        world.team.type(number, "quorumbook machine dump")


@pytest.fixture(scope="module")
def world(tmp_path_factory: pytest.TempPathFactory) -> Iterator[World]:
    """Return an exchange that has traded. The tests share it, because a launch takes minutes."""
    servers = (11, 12, 13, DATABASE, STANDBY, SERVER)
    with running_world(tmp_path_factory.mktemp("standby"), servers) as world:
        world.file = FILE.partition("[hosts]")[0] + HOSTS
        install(world, commit_release(world.team.outside / "source", "1"))
        launch(world)
        admit_traders(world)
        make_api_keys(world)
        trade(world)
        yield world


def keep_trading(world: World) -> None:
    team = world.team
    old = team.machines[DATABASE]
    old.run("systemctl enable -q postgresql")  # As Debian's package does.
    tuned = "SELECT setting FROM pg_settings WHERE name IN ('max_connections', 'shared_buffers')"
    assert sql(world, STANDBY, tuned) == sql(world, DATABASE, tuned) != "100\n16384"
    example = f"python {ROOT}/docs/examples/api_key.py {URL} /media/safe/alice.key"
    key = team.type(BEN, f"SSL_CERT_FILE=/media/authority.pem {example}").strip()
    (team.outside / "third.api-key").write_text(f"{key}\n")
    assert status_with_third_key(world).startswith("20")
    loop = "".join(ORDERS.values())
    team.type(
        CLEO,
        f"set +e; {_CURL}"
        f"(until [ -e ~/enough ]; do\n{loop}sleep 1; done; rm ~/enough) &>~/orders &",
    )
    await_more_fills(world, STANDBY)
    with pytest.raises(AssertionError, match="still takes writes"):
        team.type(STANDBY, f"{PROMOTE} --switched-off")


def fail_over(world: World) -> None:
    """The standby misses the last fills and a revocation. Then the whole machine is cut off."""
    team, old = world.team, world.team.machines[DATABASE]
    old.run(f"ip route add blackhole 10.0.0.{STANDBY}")
    key_id = (team.outside / "third.api-key").read_text().split()[0]
    team.type(SERVER, f"quorumbook web revoke {key_id}")
    await_more_fills(world, DATABASE)
    assert [sql(world, one, _REVOKED) for one in (DATABASE, STANDBY)] == ["1", "0"]
    assert fills_at(world, DATABASE) > fills_at(world, STANDBY)
    old.run("ip link set eth0 down")
    with pytest.raises(AssertionError, match="add --switched-off"):
        team.type(STANDBY, PROMOTE)
    team.type(STANDBY, f"{PROMOTE} --switched-off")
    await_more_fills(world, STANDBY)
    wait_until(lambda: sql(world, STANDBY, _REVOKED) == "1", WAIT_SECONDS, every=2)
    team.type(STANDBY, "systemctl start quorumbook-dump")
    assert '.dump"' in team.type(STANDBY, "journalctl -o cat -u quorumbook-dump")


def let_the_old_machine_return(world: World) -> None:
    """First without a reboot, and unable to ask the new primary. Programs restart meanwhile."""
    team, old = world.team, world.team.machines[DATABASE]
    control = "/usr/lib/postgresql/*/bin/pg_controldata /var/lib/postgresql/*/main"
    wait_until(lambda: "shut down" in old.run(control), WAIT_SECONDS, every=2)
    stopped = old.run(control)
    old.run("ip link set eth0 up")
    await_role(world, DATABASE, "waiting")
    team.type(SERVER, "systemctl restart quorumbook-web@1")
    team.type(STANDBY, "systemctl restart quorumbook-recorder")
    await_more_fills(world, STANDBY)
    assert status_with_third_key(world) == "401"

    old.disconnect()
    old.switch_off()
    team.boot(DATABASE)
    await_role(world, DATABASE, "replaced")
    await_more_fills(world, STANDBY)
    assert old.run(control) == stopped


def follow_and_compare(world: World) -> None:
    team = world.team
    team.type(DATABASE, f"{FOLLOW} --yes")
    await_role(world, DATABASE, "standby")
    team.type(CLEO, "touch enough; while [ -e enough ]; do sleep 1; done")
    for number in (STANDBY, DATABASE):
        await_every_fill(world, number)
        assert sql(world, number, _REVOKED) == "1"
    assert status_with_third_key(world) == "401"
    team.type(DATABASE, "quorumbook machine sync")
    assert "only the machine with the primary" in team.type(
        DATABASE, "quorumbook machine dump --if-due"
    )


def test_promoted_standby_has_every_fill_and_no_revoked_key_returns(world: World) -> None:
    keep_trading(world)
    fail_over(world)
    let_the_old_machine_return(world)
    follow_and_compare(world)


def test_new_database_replaces_both_servers(world: World) -> None:
    team = world.team
    dump(world)
    trade(world)
    team.machines.pop(STANDBY).lose_power()

    replace(world, DATABASE, "--new-database")
    loaded = "journalctl -u quorumbook-load | grep -q 'was loaded from the newest dump'"
    team.type(DATABASE, f"until {loaded}; do sleep 3; done")
    trade(world)
    await_every_fill(world, DATABASE)

    replace(world, STANDBY)
    await_role(world, STANDBY, "standby")
    trade(world)
    await_every_fill(world, STANDBY)


def test_standby_gets_new_passwords_and_is_removed_and_added_again(world: World) -> None:
    team, both = world.team, '["10.0.0.7", "10.0.0.9"]'
    edit(world)
    change(world, world.servers, "--new-secrets", 3)
    trade(world)
    await_every_fill(world, STANDBY)

    # Node 3 makes no backups, so it has no address of the database, and takes no part.
    servers = (11, 12, DATABASE, STANDBY, SERVER)
    edit(world, (re.escape(both), '"10.0.0.7"'))
    change(world, servers, code=3)
    assert sql(world, DATABASE, "SELECT count(*) FROM pg_replication_slots") == "0"
    team.machines.pop(STANDBY).lose_power()
    team.type(DATABASE, "systemctl restart postgresql")
    trade(world)

    edit(world, ('database = "10.0.0.7"', f"database = {both}"))
    change(world, servers, code=3)
    await_role(world, STANDBY, "standby")
    team.type(13, "until grep -q 10.0.0.9 /etc/quorumbook/exchange.toml; do sleep 3; done")
    trade(world)
    await_every_fill(world, STANDBY)

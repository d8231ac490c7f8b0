"""Version 0.9.0 launches an exchange under systemd, which then upgrades while it trades."""

import os
from pathlib import Path

import pytest

from tests.support.monitoring.alert_stack import Notice
from tests.support.namespaces.guide import WAIT_SECONDS
from tests.support.namespaces.hosts import SERVER
from tests.support.namespaces.launching import (
    World,
    admit_traders,
    make_api_keys,
    running_world,
    trade,
    trading,
    withdraw,
)
from tests.support.namespaces.upgrading import (
    await_new_rules,
    await_well,
    crash_servers,
    doctors_errors,
    launch_with_last_release,
    reboot,
    renew_site_certificate,
    replace_settings_as_packages_do,
    switch,
    switch_rules,
    upgrade_all,
    upgrade_postgresql,
)
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.soak, pytest.mark.timeout(3_600)]


def check_commands(world: World) -> None:
    """`status` lists the units, `doctor` notices a stopped one, and `ok-to-stop` knows its node."""
    team = world.team
    listed = team.type(SERVER, "quorumbook status --wide")
    for name in ("quorumbook-recorder", "quorumbook-sync.timer", "caddy", "postgresql@"):
        assert name in listed
    team.type(SERVER, "systemctl stop quorumbook-recorder")
    errors = doctors_errors(world, SERVER)
    assert errors.keys() == {"quorumbook-recorder", "trading rules"}
    assert errors["quorumbook-recorder"] == "is stopped"
    team.type(SERVER, "systemctl start quorumbook-recorder")
    team.type(11, "echo mistake >>/etc/quorumbook/exchange.toml; quorumbook status")
    assert "units" in doctors_errors(world, 11)
    team.type(11, "sed -i /^mistake/d /etc/quorumbook/exchange.toml")
    for number, has in ((12, "node 2"), (SERVER, "no node")):
        with pytest.raises(AssertionError, match=f"this machine has {has}"):
            team.type(number, "quorumbook node ok-to-stop 1")


def go_back_and_forth(world: World) -> None:
    """Run 0.9.0 with the new settings. The new command then installs a missing one itself."""
    team, servers = world.team, (11, SERVER)
    switch(world, *servers, back=True)
    for number in servers:
        assert "0.9.0" in team.type(number, "grep -m1 ^version /opt/quorumbook/pyproject.toml")
    trade(world)
    switch(world, *servers)

    team.type(
        SERVER, "systemctl stop quorumbook-sync.{timer,service}; rm /etc/prometheus/alerts.yml"
    )
    switch(world, SERVER)
    team.type(SERVER, "test -s /etc/prometheus/alerts.yml; systemctl start quorumbook-sync.timer")


def test_one_command_on_each_machine_upgrades_everything_and_all_servers_come_back(
    tmp_path: Path,
) -> None:
    with running_world(tmp_path, (11, 12, 13, SERVER)) as world:
        launch_with_last_release(world)
        admit_traders(world)
        make_api_keys(world)
        trade(world)
        with trading(world, refused_most=0.5):  # Its only web process must restart.
            upgrade_all(world)
            await_well(world, but="trading rules")
            await_new_rules(world)
        assert world.ask("config rules")["rules"] == 9
        check_commands(world)
        go_back_and_forth(world)
        switch_rules(world)

        crash_servers(world)
        replace_settings_as_packages_do(world)
        renew_site_certificate(world)
        for number in (12, SERVER):
            reboot(world, number)
        if programs := os.environ.get("QUORUMBOOK_NEW_POSTGRESQL"):
            upgrade_postgresql(world, Path(programs))
        world.notices.clear()
        trade(world)
        withdraw(world)
        heartbeat = Notice("heartbeat", "Watchdog", "firing")
        wait_until(lambda: heartbeat in world.notices, WAIT_SECONDS, every=5)

"""An exchange that the last release has launched lives through a second year under systemd."""

from pathlib import Path

import pytest

from tests.support.namespaces.changing import (
    DAN,
    bot_trading,
    change,
    edit,
    finish_change,
    let_ana_leave,
    try_her_secrets,
)
from tests.support.namespaces.guide import await_targets
from tests.support.namespaces.hosts import JOBS, SERVER, WEB
from tests.support.namespaces.launching import (
    ANA,
    BEN,
    CLEO,
    World,
    admit_traders,
    await_settled,
    make_api_keys,
    renew_certificates,
    replace,
    restore,
    resume,
    running_world,
    trade,
    withdraw,
)
from tests.support.namespaces.upgrading import (
    await_well,
    launch_with_last_release,
    switch_rules,
    upgrade_all,
)

pytestmark = [pytest.mark.soak, pytest.mark.timeout(5_400)]
_NODES = ("10.0.0.11:7410", "10.0.0.12:7420", "10.0.0.13:7430")
_TARGETS = {"quorumbook-settler": 3, "quorumbook-claimer": 1, "quorumbook-machine": 5}


def add_web_server(world: World) -> None:
    edit(world, (r'web = \["10.0.0.8"\]', 'web = ["10.0.0.8", "10.0.0.4"]'))
    change(world, (WEB, SERVER))
    world.servers = (WEB, *world.servers)
    await_targets(world.team.machines[SERVER], JOBS | _TARGETS)
    world.team.type(13, "until grep -q 10.0.0.4 /etc/quorumbook/exchange.toml; do sleep 3; done")


def lose_and_restore(world: World) -> None:
    team, accounts = world.team, world.accounts()
    for number in list(team.machines):
        team.machines.pop(number).lose_power()
    for number in (BEN, CLEO, *world.servers):
        team.add(number)
    restore(world)
    assert world.accounts() == accounts
    resume(world)


def test_first_operator_leaves_and_the_exchange_goes_on(tmp_path: Path) -> None:
    with running_world(tmp_path, (11, 12, 13, SERVER)) as world:
        team = world.team
        launch_with_last_release(world)
        admit_traders(world)
        make_api_keys(world)
        trade(world)
        with bot_trading(world, _NODES):
            upgrade_all(world)
            switch_rules(world)
            let_ana_leave(world)
            trade(world)
            finish_change(world)
            try_her_secrets(world)
            for number in (ANA, 11, DAN):
                team.machines.pop(number).lose_power()
            await_well(world)

            add_web_server(world)
            renew_certificates(world)
            replace(world, SERVER)
            trade(world)
        await_settled(world)

        lose_and_restore(world)
        trade(world)
        withdraw(world)
        await_well(world)

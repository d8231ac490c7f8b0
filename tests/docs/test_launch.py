"""The pages on launch, upgrade and lost machines, block by block, under real systemd."""

from pathlib import Path

import pytest

from tests.support.monitoring.alert_stack import Notice
from tests.support.namespaces.guide import WAIT_SECONDS, await_targets
from tests.support.namespaces.hosts import (
    DATABASE,
    JOBS,
    SERVER,
)
from tests.support.namespaces.launching import (
    ANA,
    BEN,
    FILE,
    LARGE_HOSTS,
    World,
    add_house,
    add_programs,
    admit_traders,
    allow_origin,
    await_settled,
    block_a_country,
    describe,
    is_allowed_origin,
    launch,
    lose_all_machines,
    make_api_keys,
    renew_certificates,
    replace,
    restore,
    resume,
    running_world,
    standing,
    trade,
    upgrade,
    withdraw,
)
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.soak, pytest.mark.timeout(3_600)]
_CLAIMER = {"quorumbook-claimer": 1}
_ORIGIN = "https://app.example"
_IS_LOADED = "journalctl -u quorumbook-load | grep -q 'was loaded from the newest dump'"


def back_up_api_keys(world: World) -> None:
    """Restart a node's backups, which copy the keys once a minute and before they are ready."""
    world.team.type(11, "systemctl restart quorumbook-backup@1")
    world.team.type(11, "until curl -fs http://10.0.0.11:7403/readyz; do sleep 1; done")


def test_exchange_is_launched_upgraded_and_restored_and_pays_a_withdrawal(tmp_path: Path) -> None:
    with running_world(tmp_path) as world:
        world.file = FILE.partition("[hosts]")[0] + LARGE_HOSTS
        describe(world)
        launch(world)
        admit_traders(world)
        make_api_keys(world)
        trade(world)
        upgrade(world)
        await_settled(world)
        accounts, lost = world.accounts(), world.nodes_keys()

        lose_all_machines(world)
        restore(world)
        restored = world.nodes_keys()
        assert len(restored) == len(restored - lost) == 10
        assert world.accounts() == accounts
        resume(world)
        trade(world)

        replace(world, 13)
        assert len(world.nodes_keys() ^ restored) == 4
        withdraw(world)
        world.team.type(DATABASE, "systemctl start quorumbook-backup-trial")
        jobs = {**JOBS, "quorumbook": 5, "quorumbook-settler": 5, "quorumbook-backup": 3}
        await_targets(world.team.machines[DATABASE], jobs | _CLAIMER | {"quorumbook-machine": 9})


def test_small_exchange_is_changed_upgraded_and_restored_without_its_founder(
    tmp_path: Path,
) -> None:
    with running_world(tmp_path, (11, 12, 13, SERVER)) as world:
        team, heartbeat = world.team, Notice("heartbeat", "Watchdog", "firing")
        describe(world)
        world.file = world.file.replace(claimer := 'claimer = "10.0.0.8"\n', "")
        launch(world)
        add_programs(world, claimer, SERVER)
        wallet = team.read(BEN, r"claimer-wallet: (\w+)")[1]
        world.chain.ask("anvil_setBalance", wallet, hex(10**16))
        team.type(SERVER, "until curl -fs http://10.0.0.8:7408/readyz; do sleep 3; done")
        admit_traders(world)
        make_api_keys(world)
        trade(world)
        block_a_country(world)
        assert standing(world, "US") != standing(world, "CH") == "ok"
        team.type(SERVER, "systemctl start quorumbook-dump")
        wait_until(lambda: heartbeat in world.notices, WAIT_SECONDS, every=5)
        accounts = world.accounts()
        back_up_api_keys(world)

        team.machines.pop(ANA).lose_power()
        replace(world, SERVER)
        team.read(SERVER, "The history will load behind the running site")
        team.type(SERVER, f"until {_IS_LOADED}; do sleep 3; done")
        world.notices.clear()
        renew_certificates(world)

        assert standing(world, "US") != standing(world, "CH") == "ok"
        assert world.accounts() == accounts
        trade(world)
        team.type(SERVER, "curl -fsS http://10.0.0.8:7404/readyz; quorumbook machine sync")
        jobs = {**JOBS, "quorumbook-web": 1, "quorumbook-settler": 3, "quorumbook-machine": 4}
        await_targets(team.machines[SERVER], jobs | _CLAIMER)
        wait_until(lambda: heartbeat in world.notices, WAIT_SECONDS, every=5)

        add_house(world, 14)
        assert not is_allowed_origin(world, _ORIGIN)
        allow_origin(world, _ORIGIN)
        assert is_allowed_origin(world, _ORIGIN)
        keys = world.nodes_keys()
        replace(world, 13)
        assert len(world.nodes_keys() ^ keys) == 4
        upgrade(world, refused_most=0.5)  # Its only web process restarts.
        await_settled(world)
        accounts = world.accounts()

        lose_all_machines(world)
        restore(world)
        assert world.accounts() == accounts
        resume(world)
        trade(world)
        assert is_allowed_origin(world, _ORIGIN)
        assert standing(world, "US") != standing(world, "CH") == "ok"
        team.type(14, "systemctl is-active quorumbook-maker")
        withdraw(world)

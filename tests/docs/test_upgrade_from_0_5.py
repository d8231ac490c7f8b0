"""Version 0.5.0 launches an exchange under systemd. It upgrades by the manual, and uses `apply`."""

import json
import re
from pathlib import Path
from typing import Final

import pytest

from tests.support.monitoring.alert_stack import Notice
from tests.support.namespaces.guide import WAIT_SECONDS
from tests.support.namespaces.hosts import (
    SERVER,
)
from tests.support.namespaces.launching import (
    ANA,
    CLEO,
    FILE,
    PROPOSE,
    SIGN,
    World,
    admit_traders,
    block_a_country,
    install,
    launch,
    make_api_keys,
    renew_certificates,
    running_world,
    standing,
    trade,
    withdraw,
)
from tests.support.namespaces.upgrading import upgrade_all
from tests.support.releases import commit_released
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.soak, pytest.mark.timeout(3_600)]

_NEW_SETTINGS: Final = (
    r"(?m)^(named_outcomes|late_limit|keep_unfilled|\[alerts|pager|chat|heartbeat).*\n"
)
_SHARED: Final = 13
"""This node's machine also has a web process, which 0.5.0 allowed."""
_WITH_BUCKET: Final = """python - <<END
import os, pathlib, time
from quorumbook.cluster.services.backups.store import open_files
from quorumbook.cluster.operations.launch.operator_folder import own_files
own = own_files(pathlib.Path("exchange"))
files, folder = open_files(own.file.backups, os.environ), "settings/" + own.cluster_id
applied = [one.name for one in files.below(folder + "/applied")]
{}
END"""
_OFFER_AS_NEWEST: Final = (
    'files.write(folder + "/applied/%d.json" % time.time_ns(), b"".join(files.parts({})))'
)


def launch_with_old_code(world: World) -> None:
    """Launch with the guide's file, without the settings that 0.5.0 does not know."""
    world.file = FILE.replace('["10.0.0.8"]', f'["10.0.0.8", "10.0.0.{_SHARED}"]')
    install(world, commit_released(world.team.outside / "source", "5034f98e"))
    whole, world.file = world.file, re.sub(_NEW_SETTINGS, "", world.file)
    with pytest.raises(AssertionError, match="exit code 2"):
        world.team.type(ANA, "quorumbook apply --help")
    launch(world)
    world.file = whole


def take_steps_after_upgrade(world: World) -> None:
    """Follow steps 1 to 5 of "After an upgrade from 0.5.0"."""
    team = world.team
    for number in world.servers:
        team.type(number, "quorumbook machine setup")
    for number in (11, 12, 13):
        keys = team.type(ANA, f"quorumbook keys export {number - 10}")
        (team.home(number) / "keys.json").write_text(keys)
        team.type(number, "quorumbook keys install <keys.json")
    passwords = json.loads(team.type(ANA, "cat exchange/authority/passwords.json"))
    file = team.machines[SERVER].root / "var/lib/quorumbook-join/secrets.json"
    file.write_text(json.dumps(json.loads(file.read_text()) | {"passwords": passwords}))
    for number in team.machines:
        team.begin(number, "quorumbook safe write")
    team.finish()


def propose(world: World, text: str) -> None:
    """Let Ana sign a file."""
    (world.team.home(ANA) / "exchange.toml").write_text(text)
    with pytest.raises(AssertionError, match="exit code 3"):
        world.team.type(ANA, f"echo y | {PROPOSE}")


def apply_new_settings(world: World) -> None:
    """Follow step 6. The server with Prometheus gets the webhooks from its administrator."""
    propose(world, world.file)
    world.team.export(CLEO, world.bucket)
    world.team.type(CLEO, f"echo y | {SIGN.strip()} --no-wait")
    world.team.type(SERVER, "quorumbook machine sync")


def check_refusals(world: World) -> None:
    """Neither Ana's signature alone nor an older file lifts the block of a country."""
    team = world.team
    propose(world, world.file)
    for source, reason in (
        ('folder + "/proposed.json"', "2 operators must sign a change"),
        ("applied[0]", "older than the settings in use"),
    ):
        team.type(ANA, _WITH_BUCKET.format(_OFFER_AS_NEWEST.format(source)))
        for number in (11, SERVER):
            with pytest.raises(AssertionError, match=reason):
                team.type(number, "quorumbook machine sync")
        assert standing(world, "US") != standing(world, "CH") == "ok"
        team.type(ANA, _WITH_BUCKET.format("files.delete(applied[-1:])"))
    team.type(SERVER, "quorumbook machine sync")


def check_hidden_keys(world: World) -> None:
    """The web process beside a node sees only that node's public files."""
    root = "/proc/$(systemctl show -P MainPID quorumbook-web@2)/root"
    places = f"node-3 settler-3 keys/stopper.key {root}/run/quorumbook-signer"
    search = f"cd {root}/var/lib/quorumbook; find {places} -type s -o -type f -size +0"
    seen = {Path(one).name for one in world.team.type(_SHARED, search).split()}
    assert seen - {"members.toml"} == {"node.toml", "genesis.bin", "authorities.pem"}
    world.team.type(
        _SHARED, f"until curl -fs http://10.0.0.{_SHARED}:7501/readyz; do sleep 1; done"
    )


def test_upgraded_exchange_applies_only_newer_files_that_a_quorum_has_signed(
    tmp_path: Path,
) -> None:
    with running_world(tmp_path, (11, 12, 13, SERVER)) as world:
        launch_with_old_code(world)
        admit_traders(world)
        make_api_keys(world)
        trade(world)
        accounts = world.accounts()

        upgrade_all(world)
        take_steps_after_upgrade(world)
        assert b"qb1-" not in (world.team.home(ANA) / "exchange/invitations.txt").read_bytes()
        apply_new_settings(world)
        assert standing(world, "US") == "ok"
        block_a_country(world)
        check_refusals(world)
        renew_certificates(world)
        check_hidden_keys(world)

        assert world.accounts() == accounts
        withdraw(world)
        wait_until(
            lambda: Notice("heartbeat", "Watchdog", "firing") in world.notices,
            WAIT_SECONDS,
            every=5,
        )

"""The last release launches an exchange under systemd. It upgrades, and then uses `apply`."""

import re
from pathlib import Path
from typing import Final

import pytest

from tests.released import comparison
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
    launch,
    make_api_keys,
    renew_certificates,
    running_world,
    standing,
    trade,
    withdraw,
)
from tests.support.namespaces.upgrading import install_last_release, upgrade_all
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.soak, pytest.mark.timeout(3_600)]

_LATER_SETTINGS: Final = (
    r"(?m)^(named_outcomes|late_limit|keep_unfilled|\[alerts|pager|chat|heartbeat).*\n"
)
_SHARED: Final = 13
"""This node's machine also has a web process."""
_ALLOW_SHARING: Final = (
    "cluster/operations/public_file/file_checks.py",
    '("web", "proxy", ',
    '("proxy", ',
)
"""Only version 0.5.0 could launch that. Its exchanges may still have it after their upgrades."""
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
    """Launch with the guide's file, without the settings that are applied later."""
    world.file = FILE.replace('["10.0.0.8"]', f'["10.0.0.8", "10.0.0.{_SHARED}"]')
    install_last_release(world, _ALLOW_SHARING)
    whole, world.file = world.file, re.sub(_LATER_SETTINGS, "", world.file)
    launch(world)
    world.file = whole


def propose(world: World, text: str) -> None:
    """Let Ana sign a file."""
    (world.team.home(ANA) / "exchange.toml").write_text(text)
    with pytest.raises(AssertionError, match="exit code 3"):
        world.team.type(ANA, f"echo y | {PROPOSE}")


def apply_new_settings(world: World) -> None:
    """Apply the whole file. The server with Prometheus gets the webhooks from its administrator."""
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
        assert b"qb1-" not in (world.team.home(ANA) / "exchange/invitations.txt").read_bytes()
        apply_new_settings(world)
        assert standing(world, "US") == "ok"
        block_a_country(world)
        check_refusals(world)
        renew_certificates(world)
        check_hidden_keys(world)

        assert not [*comparison.state(accounts, world.accounts())]  # It may show more fields.
        withdraw(world)
        wait_until(
            lambda: Notice("heartbeat", "Watchdog", "firing") in world.notices,
            WAIT_SECONDS,
            every=5,
        )

"""Steps of a launched exchange's later life under systemd: upgrades, crashes and new packages.

They are for the small exchange, in which SERVER has all of Debian's servers.
"""

import json
import re
import shutil
import time
from pathlib import Path
from typing import Final

import pytest
from cryptography.hazmat.primitives.serialization import Encoding

from quorumbook.cluster.runtime.local.certificates import make_authority, make_client_port
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.support.monitoring.rule_file import read_rules
from tests.support.namespaces.guide import WAIT_SECONDS, blocks_of, step
from tests.support.namespaces.hosts import OPERATORS, SERVER, URL
from tests.support.namespaces.launching import (
    BEN,
    CLEO,
    UPGRADE,
    World,
    install,
    launch,
    sign_next_release,
    upgrade_operator,
)
from tests.support.releases import commit_released
from tests.support.waiting import wait_until

DEBIANS: Final = ("caddy", "postgresql@*-main", "prometheus", "prometheus-alertmanager")
_OF_THIS_COMPUTER: Final = ("disk", "clock", "open files", "swap")
"""The checks of `doctor` whose results depend on where the test runs."""


@step
def install_last_release(world: World, *edits: tuple[str, str, str]) -> None:
    """Install it on all machines. `commit_released` explains `edits`."""
    install(world, commit_released(world.team.outside / "source", *edits))


def launch_with_last_release(world: World) -> None:
    """Launch the guide's exchange with the last release's code."""
    install_last_release(world)
    # Their packages do this.
    world.team.type(SERVER, "systemctl enable caddy postgresql prometheus prometheus-alertmanager")
    launch(world)


@step
def upgrade_all(world: World) -> None:
    """Sign the release, and run one command everywhere."""
    team = world.team
    sign_next_release(team)
    switch(world, *world.servers)
    for number in OPERATORS:
        upgrade_operator(team, number)


@step
def switch(world: World, *servers: int, back: bool = False) -> None:
    """Let servers go to the release that was signed last, or back from it, all at once."""
    for number in servers:
        world.team.begin(number, UPGRADE.strip() + " --back" * back)
    world.team.finish()


@step
def switch_rules(world: World) -> None:
    """Two operators take the upgrade's last step, which `doctor` has asked for."""
    await_well(world, but="trading rules")
    assert "trading rules" in doctors_errors(world, 11)
    with pytest.raises(AssertionError, match="exit code 3"):
        world.team.type(BEN, "quorumbook upgrade")
    world.team.type(CLEO, "quorumbook upgrade")
    wait_until(lambda: world.ask("config rules")["rules"] == NEWEST_RULES, WAIT_SECONDS, every=3)


def doctors_errors(world: World, number: int) -> dict[str, str]:
    """Return what `doctor` has found, by the check's name."""
    output = world.team.type(number, "quorumbook doctor --json && echo 0 || echo $?")
    text, _, code = output.rstrip().rpartition("\n")
    errors = {
        one["check"]: one["found"] for one in json.loads(text)["checks"] if one["status"] == "error"
    }
    assert code == ("1" if errors else "0")
    return {name: one for name, one in errors.items() if not name.startswith(_OF_THIS_COMPUTER)}


def await_well(world: World, *servers: int, but: str = "") -> None:
    """Wait until `doctor` finds no error `but` that of one check, without any other command."""
    end = time.monotonic() + WAIT_SECONDS / 2
    for number in servers or world.servers:
        while (errors := doctors_errors(world, number)).keys() - {but}:
            assert time.monotonic() < end, errors
            time.sleep(5)


@step
def await_new_rules(world: World) -> None:
    """Wait until Prometheus evaluates exactly this release's rules, and reads Alertmanager."""

    def ask(path: str) -> str:
        return world.team.type(SERVER, f"curl -gs 'http://127.0.0.1:9090/api/v1/{path}' || :")

    def is_current() -> bool:
        rules = set(re.findall(r'"name":"(Quorumbook\w+|Watchdog)"', ask("rules")))
        servers, builds = (
            ask(f"query?query={one}").count('"metric"')
            for one in ("quorumbook_machine_server_up==1", "alertmanager_build_info")
        )
        return (rules, servers, builds) == ({one.alert for one in read_rules()}, len(DEBIANS), 1)

    wait_until(is_current, WAIT_SECONDS / 2, every=3)


@step
def crash_servers(world: World) -> None:
    """Kill each of Debian's servers, and wait until all are back."""
    for name in DEBIANS:
        process = f"systemctl show -P MainPID '{name}.service'"
        # systemd gives up after five quick failures, unless it is told otherwise.
        for _ in range(1 if "postgresql" in name else 6):
            world.team.type(
                SERVER,
                f"old=$({process}); [ $old != 0 ]; kill -KILL $old\n"
                f'until {process} | grep -qvx "0\\|$old"; do sleep 0.2; done',
            )
    await_well(world, SERVER)


@step
def reboot(world: World, number: int) -> None:
    """Cut a server's power. Its address returns only after its units have tried to start."""
    machine = world.team.machines[number]
    machine.disconnect()
    machine.switch_off()
    world.team.boot(number, address_after=20)
    await_well(world, number)


@step
def replace_settings_as_packages_do(world: World) -> None:
    """Put Debian's own files back and restart their servers. The timer must repair that."""
    root = world.team.machines[SERVER].root
    for name in ("caddy/Caddyfile", "prometheus/prometheus.yml", "default/prometheus-alertmanager"):
        shutil.copyfile(f"/etc/{name}", root / "etc" / name)
    world.team.type(SERVER, "systemctl restart caddy prometheus prometheus-alertmanager")
    await_well(world, SERVER)


@step
def renew_site_certificate(world: World) -> None:
    """Replace the proxy's certificate: first by half a file, which is refused."""
    team, authority = world.team, make_authority()
    new = make_client_port(authority, "trade.example")
    file = team.machines[SERVER].root / "etc/caddy/certificate.pem"
    file.unlink()
    file.touch(0o600)
    file.write_bytes(new[: len(new) // 2])
    assert "will not start again" in team.type(SERVER, "quorumbook machine sync 2>&1 || :")
    file.write_bytes(new)
    trusted = team.outside / "authority.pem"
    trusted.write_bytes(trusted.read_bytes() + authority.certificate.public_bytes(Encoding.PEM))
    (team.home(SERVER) / "new.pem").write_bytes(authority.certificate.public_bytes(Encoding.PEM))
    team.type(SERVER, f"until curl -fs --cacert new.pem {URL}/readyz; do sleep 3; done")


@step
def upgrade_postgresql(world: World, programs: Path) -> None:
    """Follow "A new PostgreSQL" with the version in the folder `programs`. A reboot hides it."""
    team, prefix = world.team, programs.parent
    shutil.copytree(prefix, team.machines[SERVER].root / prefix.relative_to("/"), symlinks=True)
    new = team.type(SERVER, f"{programs}/pg_config --version").split()[1].partition(".")[0]
    old = team.type(SERVER, "ls /etc/postgresql").strip()
    team.type(
        SERVER,
        f"mkdir -p /opt/both/{old}; mount --bind /usr/lib/postgresql/{old} /opt/both/{old}\n"
        f"ln -s {prefix} /opt/both/{new}; mount --rbind /opt/both /usr/lib/postgresql\n"
        "systemctl stop 'quorumbook-*'",
    )
    # These machines have no PAM, which runuser needs.
    as_postgres = "setpriv --reuid postgres --regid postgres --init-groups"
    steps = "".join(blocks_of("servers.md")).replace("runuser -u postgres --", as_postgres)
    team.type(SERVER, f"cd /; OLD={old} NEW={new}; export PGHOST=/run/postgresql\n{steps}")
    team.type(SERVER, "systemctl start multi-user.target timers.target")
    await_well(world, SERVER)
    assert f"postgresql@{new}-main" in team.type(SERVER, "quorumbook status --wide")
    team.type(
        SERVER, f"quorumbook machine dump; pg_dropcluster {old} main; quorumbook machine sync"
    )

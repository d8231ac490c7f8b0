"""With `quorumbook autostart`, real systemd brings an exchange back."""

import json
import os
import subprocess
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.operations.deploy.autostart import (
    autostart_state,
    pause_autostart,
    save_variables,
)
from quorumbook.cluster.operations.deploy.autostart_units import unit_files
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.support.namespaces.network import Machine, isolated_network
from tests.support.waiting import wait_until

FOLDER = "/var/lib/founder/100% $of it"
USERS = {"founder": 7_410}
MARKETS = "event,market,price,liquidity\nSnow?,Snow?,40%,2000\n"


class Server:
    """A machine with a founder's exchange."""

    def __init__(self, machine: Machine) -> None:
        self.machine = machine

    def __call__(self, words: str, user: str = "founder") -> Any:
        return json.loads(self.machine.run(f"quorumbook {words} --data '{FOLDER}' --json", user))

    def count(self, pattern: str = "quorumbook.(node|cluster.app)") -> int:
        return int(self.machine.run(f"pgrep -c -u founder -f '{pattern}' || true"))

    def await_health(self) -> None:
        def is_well() -> bool:
            text = self.machine.run(f"sleep 2; quorumbook status --data '{FOLDER}' --json || true")
            status = json.loads(text)
            answers = [one["answers"] for one in status["nodes"]]
            return all(answers) and {one["health"] for one in status["programs"]} == {"ok"}

        wait_until(is_well, 300)


@pytest.mark.integration
@pytest.mark.soak
def test_exchange_returns_after_crashes_and_a_power_loss_but_not_after_down(tmp_path: Path) -> None:
    disks = {"home": "/var/lib/founder", "units": "/etc/systemd/system"}
    mounts = [(str(tmp_path / name), place, True) for name, place in disks.items()]
    with isolated_network(tmp_path / "machines", "10.0.0.1", ["pgrep"]) as network:
        for name in disks:
            (tmp_path / name).mkdir()
        os.chown(tmp_path / "home", 7_410, 7_410)
        (tmp_path / "home" / "markets.csv").write_text(MARKETS)
        server = Server(network.start("10.0.0.2", USERS, mounts, has_systemd=True))
        server("up --play acorns --markets markets.csv --detach")
        unit, processes = server("autostart", "root")["unit"], server.count()
        check = f"systemctl start {unit}-check.service"

        server.machine.run("pkill -9 -u founder -f 'node-2|web run|maker run'")
        server.await_health()
        assert "node 2" in server.machine.run("journalctl -t quorumbook")

        server.machine.run("pkill -STOP -u founder -f node-3")
        wait_until(lambda: "hung, killed: node 3" in server.machine.run("sleep 2; journalctl"), 300)
        server.await_health()

        (tmp_path / "home" / "markets.csv").write_text(f"{MARKETS}Draft,Draft,40%,2000\n")
        server.machine.lose_power()
        server = Server(network.start("10.0.0.3", USERS, mounts, has_systemd=True))
        server.machine.run("systemctl start multi-user.target")
        server.await_health()
        assert server.count() == processes
        assert server("status")["nodes"][0]["venue"]["markets"] == 1
        assert "markets.csv" in server("status")["markets_file_trouble"]
        (tmp_path / "home" / "markets.csv").write_text(MARKETS)
        assert server("upgrade")["restarted"] == []

        server("node stop 3")
        server.machine.run(f"{check} || {check}")  # The first may be one that began before.
        assert (server.count("node-3"), server("status")["autostart"]) == (0, "paused")

        data = tmp_path / "home" / Path(FOLDER).name
        with (data / "node-3/log/node.jsonl").open("a") as log:
            log.write('{"event": "digest_diverged", "level": "critical"}\n')
        server.machine.run("pkill -9 -u founder -f 'web run'")
        (data / "autostart" / "paused").unlink()
        wait_until(lambda: server.machine.run(f"{check} || echo failed") == "failed\n")
        wait_until(lambda: server.count("web run") == 1)
        assert server.count("node-3") == 0

        server("down")
        server.machine.run(f"{check} || {check}")
        assert server.count() == 0
        server("up --detach")
        assert server("status")["autostart"] == "on"
        server("autostart --off", "root")
        assert (server.count(), server("status")["autostart"]) == (processes, "off")
        assert not list((tmp_path / "units").rglob("quorumbook*"))


@pytest.mark.integration
def test_saved_variables_are_private_and_never_code(tmp_path: Path) -> None:
    value = "a'b $(exit 1) `c`\n\\"
    names = save_variables(tmp_path, {"AWS_SECRET_ACCESS_KEY": value, "TERM": "x", "AWS_;": ""})
    file = tmp_path / "autostart" / "variables"
    words = ["sh", "-c", '. "$0"; printenv AWS_SECRET_ACCESS_KEY', str(file)]

    assert names == ["AWS_SECRET_ACCESS_KEY"]
    assert subprocess.check_output(words, text=True) == f"{value}\n"
    assert file.stat().st_mode & 0o777 == 0o600


def test_file_for_one_programs_watchdog_is_not_saved_for_all(tmp_path: Path) -> None:
    environment = {"QUORUMBOOK_ALIVE_FILE": "web-1/alive", "QUORUMBOOK_DATA": "data"}

    assert save_variables(tmp_path, environment) == ["QUORUMBOOK_DATA"]


def test_copied_folder_does_not_claim_to_have_autostart(tmp_path: Path) -> None:
    save_variables(tmp_path, {})

    assert (autostart_state(tmp_path), pause_autostart(tmp_path)) == ("off", False)


def test_name_of_a_folder_adds_no_line_to_a_unit(tmp_path: Path) -> None:
    with pytest.raises(DeploymentError, match="plainer name"):
        unit_files(tmp_path / "a\nUser=0")

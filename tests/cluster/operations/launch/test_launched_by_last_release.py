"""An exchange that 0.8.0 has launched can use `apply`, and needs no first operator."""

import os
import shutil
import subprocess
import sys
from contextlib import ExitStack, suppress
from pathlib import Path

import pytest

from quorumbook.cluster.operations.launch.machine_keys import write_machine_safe
from quorumbook.cluster.operations.launch.messages import encode
from quorumbook.cluster.operations.launch.operator_folder import write_operator_safe
from quorumbook.cluster.operations.launch.upkeep.configuring import set_up
from quorumbook.cluster.operations.launch.upkeep.syncing import sync as sync_machine
from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.cluster.releases.readable import require_readable
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.key_transfer import export_keys, install_keys
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.failure import VotesMissingError
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.runtime.venue.trading_rules import OLDEST_RULES, switch_rules
from quorumbook.config.sealed_files import is_sealed
from tests.cluster.operations.launch.changes import (
    BLOCKING,
    agree,
    changed,
    lose,
    start_reporters,
    sync,
    web_file,
    web_settings,
)
from tests.cluster.operations.launch.founders import NODES, WEBS, Founders
from tests.support.releases import FORMAT_8, unpack_released
from tests.support.settlement.development_chain import Development
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
_LAUNCH = """
import contextlib, pathlib, sys
from tests.cluster.launch.founders import Development, Founders, messages
assert pathlib.Path(messages.__file__).is_relative_to(pathlib.Path.cwd())
with contextlib.ExitStack() as ending:
    founders = Founders(pathlib.Path(sys.argv[1]), Development(sys.argv[2], 3), ending)
    founders.run_until("to find a leader")
    founders.start_nodes()
    founders.run_until("to start")
"""


def launch_with_old_code(founders: Founders, source: Path) -> None:
    """Replace the founders' files by those of an exchange that 0.8.0 has launched."""
    unpack_released(source, FORMAT_8)
    for name in founders.keys:
        shutil.rmtree(founders.folder / name)
    words = [sys.executable, "-c", _LAUNCH, str(founders.folder), founders.chain.url]
    subprocess.run(words, cwd=source, env={**os.environ, "PYTHONPATH": str(source)}, check=True)


def test_upgraded_exchange_applies_a_change_and_replaces_a_machine(
    tmp_path_factory: pytest.TempPathFactory, chain: Development
) -> None:
    with ExitStack() as ending:
        founders, web = Founders(tmp_path_factory.mktemp("old"), chain, ending), WEBS[1]
        launch_with_old_code(founders, tmp_path_factory.mktemp("source"))
        file, data = web_file(founders, web), founders.folder / "ana"
        file.write_text(f'{file.read_text()}[access]\nunknown_country = "allow"\n')
        founders.start_nodes()
        for host, machine in founders.machines.items():
            set_up(machine, read_exchange(founders.file))
            write_machine_safe(machine, founders.person(host))
        assert "web.toml: access.unknown_country\n" in founders.screens[web]
        write_operator_safe(data, founders.person("ana"))
        assert is_sealed(data / "authority/authority.pem")
        node = founders.machines[NODES[0]]
        install_keys(open_deployment(node.data), encode(export_keys(open_deployment(data), 1)))
        start_reporters(founders, ending)
        wait_until(
            lambda: all(one and one.leader for one in poll_status(open_deployment(data)).values())
        )

        with suppress(VotesMissingError):
            trade(founders.folder / "ben", lambda client: switch_rules(client, OLDEST_RULES))
        trade(data, lambda client: switch_rules(client, OLDEST_RULES))
        nodes = open_deployment(data)
        wait_until(lambda: all(one.rules.current > 8 for one in poll_status(nodes).values()))
        require_readable(data)

        agree(founders, changed(founders, BLOCKING))
        assert sync(founders) == ["access"]  # The local setting stays, and raises an alert.
        access = web_settings(founders, web).access
        assert (access.blocked_countries, access.unknown_country) == (("US",), "allow")
        assert sync_machine(node, founders.person(NODES[0]), renews=True).failed == []

        lose(founders, web)
        founders.run_until("to start", (web, "cleo"))
        assert founders.step(web, "ben", "cleo") == ""
        assert web_settings(founders, web).access.blocked_countries == ("US",)

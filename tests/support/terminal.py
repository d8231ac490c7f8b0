"""The command line as a person would type it, for tests of whole clusters."""

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from pathlib import Path
from typing import Any

from click.testing import CliRunner, Result

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import (
    Deployment,
    Plan,
    create_deployment,
    open_deployment,
)
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.support.protect_option import protect_option
from tests.support.waiting import PATIENCE_SECONDS, wait_until

settle = wait_until
"""Only for scripts outside this repository, which import it by this name."""


class Terminal:
    """Runs CLI commands for one cluster, and returns their JSON output."""

    def __init__(self, data: Path) -> None:
        """Work on the cluster in `data`."""
        self.data = data

    def __call__(self, *words: str, code: int = 0) -> Any:
        """Run a command with --json, check its exit code, and return the parsed output.

        `status` fails without a leader. A busy machine causes elections, so it is tried again.
        """
        command = [*words, "--data", str(self.data), "--json"]
        result = self.invoke(command)
        deadline = time.monotonic() + PATIENCE_SECONDS
        awaits_leader = words == ("status",) and not code
        while awaits_leader and result.exit_code and time.monotonic() < deadline:
            time.sleep(0.1)
            result = self.invoke(command)
        assert result.exit_code == code, (words, result.output, result.exception)
        lines = result.stdout.strip().splitlines()
        return json.loads(lines[-1]) if lines and not code else result.output

    def invoke(self, words: list[str]) -> Result:
        """Run the command line in this process."""
        with protect_option() if "--protect" in words else nullcontext():
            return CliRunner().invoke(app, words)

    @property
    def deployment(self) -> Deployment:
        """Return the cluster's files."""
        return open_deployment(self.data)


@contextmanager
def running_cluster(
    data: Path, settings: str = "", rules: int = NEWEST_RULES, base_port: int = 0
) -> Iterator[Terminal]:
    """Run a new cluster of three in `data`, with extra settings for each node."""
    terminal = Terminal(data)
    deployment = create_deployment(data, Plan(3, base_port or free_base_port(), "dev", rules=rules))
    for member in deployment.members:
        with deployment.config_file(member.number).open("a") as file:
            file.write(settings)
    try:
        terminal("up", "--detach")
        yield terminal
    finally:
        stop_all(deployment)

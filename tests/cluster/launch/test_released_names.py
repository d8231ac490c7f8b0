"""Programs that were written for version 0.5.0 can still call the launch's functions."""

from importlib import import_module
from inspect import signature

import pytest


@pytest.mark.parametrize("module", ["launch.messages", "releases.signing"])
def test_default_quorum_keeps_its_name(module: str) -> None:
    assert import_module(f"quorumbook.cluster.{module}").QUORUM == 2


@pytest.mark.parametrize(
    ("path", "arguments"),
    [
        ("launch.voting.Voting", "operator agreement is_first"),
        ("launch.restored_data.restore_node", "store restore node folder person"),
        ("rehearsal.local_file.check_file", "path file folder"),
    ],
)
def test_function_requires_its_released_arguments(path: str, arguments: str) -> None:
    module, _, name = path.rpartition(".")
    found = signature(getattr(import_module(f"quorumbook.cluster.{module}"), name)).parameters
    assert [one.name for one in found.values() if one.default is one.empty] == arguments.split()

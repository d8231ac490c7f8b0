"""A server is checked before it joins."""

from pathlib import Path

import pytest

from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.waiting import FixedTextError


def test_python_in_a_private_home_is_refused(tmp_path: Path) -> None:
    python = Path("/home/founder/python")
    for folder in ("home", "home/founder", "home/founder/python"):
        (tmp_path / folder).mkdir()
        (tmp_path / folder).chmod(0o755)
    Machine(tmp_path).check_python(python)

    (tmp_path / "home/founder").chmod(0o750)
    with pytest.raises(FixedTextError, match="Python is in a private folder"):
        Machine(tmp_path).check_python(python)

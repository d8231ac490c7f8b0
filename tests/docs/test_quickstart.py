"""The example of the operator's client, run as shown."""

import asyncio
import re
import subprocess
import sys
from pathlib import Path

import pytest
from nacl.signing import SigningKey

from tests.support.node.single_node import OPERATOR, SingleNode, single_node
from tests.support.paths import ROOT

pytestmark = pytest.mark.integration

EXAMPLE = ROOT / "docs" / "examples" / "quickstart.py"


def deploy(folder: Path, node: SingleNode, key: SigningKey) -> None:
    """Lay out a data folder as `quorumbook up` does, as far as a client reads it."""
    home = folder / ".quorumbook" / "node-1"
    home.mkdir(parents=True)
    member = f"number = 1\nhost = '127.0.0.1'\nclient_port = {node.port}\n"
    (home / "node.toml").write_text(f"number = 1\n\n[[members]]\n{member}")
    file = home.parent / "operator.key"
    file.write_text(bytes(key).hex())
    file.chmod(0o600)


def test_quickstart_example_places_an_order_and_prints_the_depth(tmp_path: Path) -> None:
    async def run() -> list[str]:
        async with single_node() as node:
            deploy(tmp_path, node, OPERATOR)
            outputs = []
            for _ in range(2):
                process = await asyncio.create_subprocess_exec(
                    sys.executable,
                    str(EXAMPLE),
                    cwd=tmp_path,
                    env={"PYTHONPATH": str(ROOT)},
                    stdout=subprocess.PIPE,
                )
                out, _ = await process.communicate()
                assert process.returncode == 0
                outputs.append(out.decode())
            return outputs

    first, second = asyncio.run(run())
    assert re.fullmatch(r"order 1 at log index \d+: \[LevelRecord\(price=4000, .*\)\]\n", first)
    assert second.startswith("order 2 ")


def test_manual_contains_the_quickstart_example() -> None:
    assert f"```python\n{EXAMPLE.read_text()}```" in (ROOT / "docs/traders/python.md").read_text()

"""The cookbook, recipe by recipe, as a reader would paste it."""

import ast
import asyncio
import io
import re
import time
from contextlib import redirect_stdout
from pathlib import Path

import pytest

from quorumbook.client import Client
from tests.docs.test_quickstart import deploy
from tests.support.cookbook import read_cookbook
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode, single_node

pytestmark = pytest.mark.integration

EVENT = re.compile(r"^quorumbook event create (\w+)(.*)$", re.MULTILINE)
RECIPE = re.compile(r"```python\n(.*?)```\n(?:\n```text\n(.*?)```\n)?", re.DOTALL)


async def prepare(folder: Path, node: SingleNode) -> None:
    """Do the page's setup: a cluster, alice and bob with 1,000 USDC each, and a market."""
    deploy(folder, node, OPERATOR)
    keys = folder / ".quorumbook" / "keys"
    keys.mkdir()
    node.begins_ns = time.time_ns()
    async with Client([("127.0.0.1", node.port)], OPERATOR) as operator:
        for number, name in enumerate(("alice", "bob"), 1):
            key = TRADERS[number]
            public = bytes(key.verify_key)
            (keys / f"{name}.key").write_text(bytes(key).hex())
            (keys / f"{name}.key").chmod(0o600)
            await operator.admin.open_account(public[:20], public)
            await operator.admin.deposit(number, 1_000_000_000, number)
        event = EVENT.search(read_cookbook())
        assert event is not None
        await operator.admin.create_event(event[1], exclusive="--independent" not in event[2])
        await operator.admin.create_market(1, "Rain tomorrow")
        await operator.admin.open_market(1)


def test_every_recipe_prints_its_documented_output(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """All blocks run in order, in one namespace, with top-level await."""
    monkeypatch.chdir(tmp_path)
    recipes = RECIPE.findall(read_cookbook())
    assert len(recipes) > 10

    async def run() -> None:
        async with single_node() as node:
            await prepare(tmp_path, node)
            names: dict[str, object] = {}
            for source, expected in recipes:
                code = compile(source, "cookbook", "exec", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT)
                with redirect_stdout(io.StringIO()) as output:
                    waiting = eval(code, names)  # noqa: S307 - our own page
                    if waiting is not None:
                        await waiting
                assert output.getvalue() == expected, source

    asyncio.run(run())

"""Run the cookbook as its readers do: the commands on the page, then each recipe.

python cookbook.py PAGE QUORUMBOOK, in an empty folder, with the Python that has the client.
It imports nothing else of the project: QUORUMBOOK, the command, may belong to another installation.
"""

import ast
import asyncio
import io
import re
import shlex
import subprocess
import sys
from contextlib import ExitStack, redirect_stdout, suppress
from pathlib import Path
from random import SystemRandom
from socket import socket

COMMAND = re.compile(r"^quorumbook (.+)$", re.MULTILINE)
RECIPE = re.compile(r"```python\n(.*?)```\n(?:\n```text\n(.*?)```\n)?", re.DOTALL)


def free_base_port() -> int:
    """Return where a cluster finds free ports, also when others start at the same time."""
    while True:
        base = SystemRandom().randrange(10_000, 30_000, 50)
        with ExitStack() as tried, suppress(OSError):
            for port in range(base, base + 50):
                tried.enter_context(socket()).bind(("127.0.0.1", port))
            return base


async def run(recipes: list[tuple[str, str]]) -> int:
    """Run all recipes in one session. Return how many printed output that differs from the page."""
    names: dict[str, object] = {}
    wrong = 0
    for source, expected in recipes:
        code = compile(source, "cookbook.md", "exec", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT)
        with redirect_stdout(io.StringIO()) as output:
            waiting = eval(code, names)  # noqa: S307 - our own page
            if waiting is not None:
                await waiting
        if output.getvalue() != expected:
            wrong += 1
            print(f"{source}\nprinted {output.getvalue()!r}, not {expected!r}\n", file=sys.stderr)
    return wrong


def main(page: str, quorumbook: str) -> int:
    """Start a cluster, run the recipes, stop the cluster."""
    text = Path(page).read_text("utf-8")
    setup = text[: text.index("```python")]
    try:
        for words in COMMAND.findall(setup):
            command = [quorumbook, *shlex.split(words)]
            if command[1] == "up":
                command += ["--base-port", str(free_base_port())]
            subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
        recipes = RECIPE.findall(text)
        wrong = asyncio.run(run(recipes))
    finally:
        subprocess.run([quorumbook, "down"], check=True, stdout=subprocess.DEVNULL)
    print(f"{len(recipes) - wrong} of {len(recipes)} recipes print what the page says")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))

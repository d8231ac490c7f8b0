"""Our TypeScript client installs from its tarball, and trades on a real exchange."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_taker_delay import Delayed
from tests.support.paths import ROOT
from tests.support.web.public_clients.environment import needs_clients
from tests.support.web.web_process import new_program

SOURCES = ROOT / "cluster/web/typescript"
PROGRAMS = ROOT / "tests/support/web/typescript"
pytestmark = [
    pytest.mark.slow,
    needs_clients,
    pytest.mark.skipif(shutil.which("npm") is None, reason="npm is not installed"),
]


def run(folder: Path, *words: object, fails: bool = False, **variables: str) -> str:
    """Run a command in a folder, and return what it prints."""
    done = subprocess.run(
        list(map(str, words)),
        cwd=folder,
        env=os.environ | {"PYTHON": sys.executable} | variables,
        capture_output=True,
        text=True,
        timeout=600,
        check=False,
    )
    assert bool(done.returncode) is fails, done.stdout[-3_000:] + done.stderr[-3_000:]
    return done.stdout + done.stderr


def new_package(parent: Path) -> Path:
    """Return a copy of the client's sources, with its tools."""
    folder = parent / "package"
    shutil.copytree(SOURCES, folder, ignore=shutil.ignore_patterns("node_modules", "dist", "*.tgz"))
    run(folder, "npm", "ci", "--no-audit")
    return folder


def new_project(package: Path) -> Path:
    """Return a user's project that has installed the tarball."""
    folder = package.parent / "project"
    folder.mkdir()
    (folder / "package.json").write_text('{"type": "module"}')
    run(package, "npm", "pack", "--pack-destination", folder)
    run(folder, "npm", "install", "--no-audit", *folder.glob("*.tgz"), "@types/node@20")
    return folder


@pytest.fixture(scope="module")
def package(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return new_package(tmp_path_factory.mktemp("typescript"))


@pytest.fixture(scope="module")
def project(package: Path) -> Path:
    return new_project(package)


def compile_program(package: Path, project: Path, text: str, *more: str) -> Path:
    """Check the types of a program strictly, and return its JavaScript."""
    (project / "program.ts").write_text(text)
    options = ("--strict", "--target", "es2022", "--module", "nodenext", *more)
    run(project, package / "node_modules/.bin/tsc", *options, "program.ts")
    return project / "program.js"


def new_key(venue: Venue) -> tuple[str, str]:
    """Return ID and secret of an API key for a new account."""
    key = new_program(venue.trader()).key
    assert key is not None
    return key


def test_client_trades_and_recovers_from_a_broken_network(
    venue: Venue, package: Path, project: Path
) -> None:
    text = (PROGRAMS / "trading.ts").read_text()
    market, keys = venue.open_market("TypeScript"), (*new_key(venue), *new_key(venue))
    run(project, "node", compile_program(package, project, text), venue.url, market, *keys)


def test_writes_keep_their_order_and_an_idle_client_lets_the_program_end(
    venue: Venue, package: Path, project: Path
) -> None:
    text = (PROGRAMS / "ordered.ts").read_text()
    markets = venue.open_market("Ordered"), venue.event, Delayed(venue).market
    program = compile_program(package, project, text)
    run(project, "node", program, venue.url, *markets, *new_key(venue))


def test_commonjs_program_finds_the_package(package: Path, project: Path) -> None:
    (project / "old.cts").write_text(
        "import * as client from 'quorumbook';\n"
        "import type * as schema from 'quorumbook/schema';\n"
        "console.log(Object.keys(client).length > 0);\n"
    )
    options = ("--strict", "--target", "es2022", "--module", "commonjs")
    run(project, package / "node_modules/.bin/tsc", *options, "old.cts")
    assert run(project, "node", "old.cjs").startswith("true")


def test_example_in_the_docs_runs(venue: Venue, package: Path, project: Path) -> None:
    page = (ROOT / "docs/traders/web-api.md").read_text().partition("### A parlay in TypeScript")[0]
    (text,) = re.findall(r"```ts\n(.*?)```", page, re.DOTALL)
    program = compile_program(package, project, text.replace("http://127.0.0.1:7500", venue.url))
    name, secret = new_key(venue)
    assert "accepted" in run(project, "node", program, KEY=name, SECRET=secret)


def test_check_fails_when_the_types_are_out_of_date(package: Path) -> None:
    """`.ci/run` checks the committed file."""
    schema = package / "src/schema.ts"
    run(package, "node", "generate.mjs")
    current = schema.read_text()
    run(package, "node", "generate.mjs", "--check")
    schema.write_text(current.replace("public_positions", "positions"))
    assert "out of date" in run(package, "node", "generate.mjs", "--check", fails=True)
    schema.write_text(current)

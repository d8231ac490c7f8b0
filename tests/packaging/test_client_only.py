"""`quorumbook-client`: the same client from the same sources, in plain Python."""

import ast
import asyncio
import re
import shutil
import subprocess
import sys
import venv
from importlib.metadata import distribution
from importlib.util import find_spec
from pathlib import Path

import pytest

from tests.client.test_client import client_of, set_up
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode, single_node
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

BUILDER = "cluster/runtime/client_package"
NEEDED = ("_cffi_backend", "blake3", "msgspec", "mypy_extensions", "nacl")
PROGRAM = """\
import asyncio, os, random, subprocess, sys, tempfile, uuid  # Each has code for Windows.

for name in ("fork", "register_at_fork", "geteuid", "getuid", "fchown", "O_CLOEXEC", "O_DIRECTORY"):
    delattr(os, name)
for name in ("fcntl", "pwd", "grp", "termios", "resource"):
    sys.modules[name] = None
import quorumbook.client.history.queries, quorumbook.client.history.sqlite
from quorumbook import Intent, OrderRested, SyncClient, Client, load_key

port, key_file = sys.argv[1:]
key = load_key(key_file)
with SyncClient(lambda: Client([("127.0.0.1", int(port))], key)) as venue:
    events = venue.market_data.executions()
    venue.orders.place(1, Intent.BUY_YES, price="0.40", shares="5")
    event = next(venue.iterate(events))
    assert isinstance(event, OrderRested)
    print(event.price_usdc, event.shares_left, "librt" in sys.modules)
try:
    from quorumbook import Wallet
except ImportError as error:
    print(error)
"""


def clone_without_links(folder: Path) -> Path:
    """Copy the client's sources as git does on Windows, where a link becomes a text file."""
    skipped = shutil.ignore_patterns("__pycache__", "*.so")
    for name in ("client", "config", "node", "quorumbook", "quorumbook-client", BUILDER):
        shutil.copytree(ROOT / name, folder / name, symlinks=True, ignore=skipped)
    shutil.copy(ROOT / "LICENSE", folder)
    for link in filter(Path.is_symlink, list((folder / "quorumbook").iterdir())):
        target = link.readlink()
        link.unlink()
        link.write_text(str(target))
    return folder


@pytest.fixture(scope="module")
def packages(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the packages of an environment with the client and what it needs, and no more."""
    folder = tmp_path_factory.mktemp("environment")
    venv.create(folder, with_pip=False)
    (found,) = folder.glob("lib/python3*/site-packages")
    clone = clone_without_links(tmp_path_factory.mktemp("clone"))
    subprocess.run([sys.executable, clone / BUILDER / "sources.py", found], check=True)
    for name in NEEDED:
        spec = find_spec(name)
        assert spec is not None
        assert spec.origin is not None
        origin = Path(spec.origin)
        place = origin.parent if origin.name == "__init__.py" else origin
        (found / place.name).symlink_to(place)
    return found


def python(packages: Path, *words: str) -> subprocess.CompletedProcess[str]:
    """Run the environment's Python."""
    return subprocess.run(
        [str(packages.parents[2] / "bin" / "python"), *words],
        cwd=packages.parent,
        capture_output=True,
        text=True,
        check=False,
        env={},
    )


def test_client_package_trades_on_imitated_windows(packages: Path, tmp_path: Path) -> None:
    key = tmp_path / "alice.key"
    key.write_text(f"{bytes(TRADERS[0]).hex()}\r\n", "utf-16")  # As PowerShell writes it.
    key.chmod(0o666)

    async def run(node: SingleNode) -> subprocess.CompletedProcess[str]:
        words = ("-c", PROGRAM, str(node.port), str(key))
        return await asyncio.to_thread(python, packages, *words)

    async def trade() -> subprocess.CompletedProcess[str]:
        async with single_node() as node:
            async with client_of([node], OPERATOR) as operator:
                await set_up(operator)
            return await run(node)

    done = asyncio.run(trade())
    assert done.stdout.splitlines() == [
        "0.4 5 False",
        "Wallet needs more packages: pip install 'quorumbook-client[wallet]'",
    ], done.stderr


def test_wallet_extra_has_all_that_a_wallet_imports(packages: Path, tmp_path: Path) -> None:
    setup = (ROOT / BUILDER / "sources.py").read_text()
    (line,) = re.findall(r"WALLET = (.*)", setup)
    for name in (*ast.literal_eval(line), "pycryptodome", "cffi", "pycparser"):
        installed = distribution(name)
        for top in {file.parts[0] for file in installed.files or ()} - {"..", "__pycache__"}:
            (tmp_path / top).symlink_to(str(installed.locate_file(top)))

    program = f"import sys; sys.path.append({str(tmp_path)!r}); from quorumbook import Wallet"
    done = python(packages, "-c", f"{program}; print(Wallet(bytes(31) + bytes([1])).address.hex())")
    assert done.stdout.strip() == "7e5f4552091a69125d5dfcb7b8c2659029395bdf", done.stderr


def test_web_client_names_its_missing_packages_and_is_left_out_of_all(packages: Path) -> None:
    program = "import quorumbook; print('WebClient' in quorumbook.__all__); quorumbook.WebClient"
    done = python(packages, "-c", program)
    assert done.stdout == "False\n"
    assert "pip install httpx2 websockets" in done.stderr


def test_client_package_warns_when_the_full_package_is_also_installed(packages: Path) -> None:
    """The two packages share files, so uninstalling one breaks the other."""
    assert python(packages, "-c", "import quorumbook").stderr == ""
    other = packages / "quorumbook-0.1.0.dist-info"
    other.mkdir()
    stderr = python(packages, "-c", "import quorumbook").stderr
    other.rmdir()
    assert "quorumbook and quorumbook-client are both installed" in stderr

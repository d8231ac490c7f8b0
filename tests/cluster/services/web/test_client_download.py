"""A user installs the client from the exchange's site, and places a first order with it."""

import subprocess
import sys
from importlib.metadata import Distribution
from pathlib import Path
from zipfile import Path as InZip

import pytest

from quorumbook.cluster.runtime.client_package.wheel import make_wheel
from quorumbook.cluster.runtime.output.version import installed_version
from tests.cluster.services.web.conftest import Venue
from tests.support.web.browser import Browser
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.integration

PROGRAM = """\
import sys
sys.meta_path = [one for one in sys.meta_path if "editable" not in repr(one).lower()]
import quorumbook.client.agent.server
from quorumbook import SyncWebClient

url, key, number = sys.argv[1:]
with SyncWebClient(url, key) as client:
    market = client.market(int(number))
    print(client.place(market, "buy", "yes", price=market.tick, shares=100).status)
print(quorumbook.__file__)
"""


def test_client_from_the_site_places_an_order(venue: Venue, tmp_path: Path) -> None:
    path = Browser(venue.url)("GET", "/v1/status").json["client_package"]
    install = ["-m", "uv", "pip", "install", "--no-config", "--no-cache", "--no-deps"]
    wanted = [
        "--python",
        sys.executable,
        "--target",
        tmp_path,
        f"quorumbook-client @ {venue.url}{path}",
    ]
    subprocess.run([sys.executable, *install, *wanted], check=True)
    key = new_program(venue.trader()).key
    assert key is not None

    words = [
        sys.executable,
        "-c",
        PROGRAM,
        venue.url,
        ":".join(key),
        str(venue.open_market("First")),
    ]
    done = subprocess.run(words, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert done.stdout.split() == ["accepted", str(tmp_path / "quorumbook/__init__.py")], (
        done.stderr
    )
    assert not (tmp_path / "quorumbook/cluster").exists()
    assert "Apache License" in (tmp_path / "quorumbook/LICENSE").read_text()


def test_wheel_is_the_same_everywhere_and_names_what_it_needs(venue: Venue, tmp_path: Path) -> None:
    visitor, version = Browser(venue.url), installed_version()
    path = visitor("GET", "/v1/status").json["client_package"]
    (file := tmp_path / "client.whl").write_bytes(visitor("GET", path).content)

    assert file.read_bytes() == make_wheel(version)
    needs = (
        Distribution.at(_unpacked(file, f"quorumbook_client-{version}.dist-info")).requires or []
    )
    always = {one.partition(">")[0] for one in needs if "extra" not in one}
    assert always == {
        *("blake3", "certifi", "httpx2", "msgspec", "mypy_extensions", "pynacl", "websockets")
    }
    assert any(one.startswith("mcp") and one.endswith('extra == "agent"') for one in needs)
    older = visitor("GET", path.replace(version, "0.1.0"))
    assert (older.status, path in older.json["message"]) == (410, True)


def _unpacked(wheel: Path, folder: str) -> Path:
    (found := wheel.with_name(folder)).mkdir()
    (found / "METADATA").write_bytes(InZip(wheel, f"{folder}/METADATA").read_bytes())
    return found

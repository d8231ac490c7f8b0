"""A rehearsal does its exercises, and reaches nothing that is real."""

import re
import select
import socket
from pathlib import Path

import pytest
from click.testing import CliRunner
from msgspec import structs

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.rehearsal.local_file import local_file
from quorumbook.cluster.demo.rehearsal.rehearsing import rehearsal_of
from quorumbook.cluster.operations.public_file.exchange_file import (
    exchange_text,
    parse_exchange,
    read_exchange,
)
from tests.cluster.operations.machines.example_file import EXAMPLE, GUARDIAN, PUBLIC, REFUSALS
from tests.support.paths import ROOT


@pytest.mark.integration
def test_nothing_real_stays_in_its_file(tmp_path: Path) -> None:
    names = "proxy database recorder prometheus scheduler maker claimer payer audit resolvers"
    hosts = "".join(f'{name} = "192.0.2.{n}"\n' for n, name in enumerate(names.split(), 20))
    text = EXAMPLE.replace("[vault]", f'{hosts}[vault]\naddress = "{GUARDIAN}"\nleast_cap = 7')
    real = parse_exchange(f'markets = "real.csv"\n{text}', "x")
    own = dict.fromkeys(("guardian", "fee_owner", "usdc"), "own")
    made = local_file(real, tmp_path, {}, own)
    for value in ("192.0.2.", "s3:", "trade.example", "= 42161", "real.csv", "0x", *PUBLIC):
        assert value not in exchange_text(made).replace(str(tmp_path), "")
    assert (made.vault.least_cap, len(made.hosts.all)) == (7, 11)


def test_folder_with_files_is_left_alone(tmp_path: Path) -> None:
    (file := tmp_path / "exchange.toml").write_text(EXAMPLE + REFUSALS)
    done = CliRunner().invoke(app, ["rehearse", str(file), "--folder", str(tmp_path)])
    assert "is not empty" in done.output
    assert list(tmp_path.iterdir()) == [file]


@pytest.mark.soak
@pytest.mark.timeout(2_400)
def test_guides_file_passes_all_exercises(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    page = (ROOT / "docs/start/real-money-launch.md").read_text()
    text = re.findall(r"(?s)```toml\n(.*?)```", page)[0]
    (file := tmp_path / "exchange.toml").write_text(text)
    with socket.create_server(("127.0.0.1", 0)) as real:
        place = f"127.0.0.1:{real.getsockname()[1]}"
        for name in ("QUORUMBOOK_RPC", "AWS_ENDPOINT_URL", "HTTPS_PROXY"):
            monkeypatch.setenv(name, f"http://{place}")
        monkeypatch.setenv("QUORUMBOOK_HISTORY", f"postgresql://{place}/real")
        with rehearsal_of(file, tmp_path / "my rehearsal", print) as rehearsal:
            rehearsal.launch()
            rehearsal.order()
            rehearsal.apply()
            rehearsal.replace()
            rehearsal.pause()
            rehearsal.restore()
            assert rehearsal.chain.settled_money(rehearsal.vault) == 200_000_000
            written = read_exchange(rehearsal.first.data / "exchange.toml")
        assert not select.select([real], [], [], 0)[0]
    site = {"name": "Renamed in the rehearsal"}
    assert written == structs.replace(rehearsal.file, site=site)

"""`doctor` asks the providers through which programs read Chainlink."""

from pathlib import Path

import pytest

from quorumbook.cluster.cli.commands.doctor_chain import check_chain
from tests.support.settlement.rpc_provider import KEY, CannedResponse, Provider

pytestmark = pytest.mark.integration


@pytest.mark.parametrize(
    ("file", "text"),
    [
        ("env/resolver-1.env", "QUORUMBOOK_CHAINS={},{}\n"),
        ("markets/markets.toml", '[resolvers]\nchains = ["{}", "{}"]\n'),
    ],
)
def test_doctor_names_a_failing_provider_and_a_chain_with_too_few(
    tmp_path: Path, file: str, text: str
) -> None:
    good = Provider(lambda *_: "0x1")
    denying = Provider(good.answer, lambda _: CannedResponse("", 401))
    (tmp_path / file).parent.mkdir()
    with good.running(), denying.running():
        (tmp_path / file).write_text(text.format(good.url, denying.url))
        failing, few = (one.found for one in check_chain(tmp_path))
    assert failing.startswith(denying.url.split("/")[2])
    assert KEY not in failing
    assert few == f"Chainlink on chain 1 is read only through {good.url.split('/')[2]}"

"""`settlement deploy --check` compares the transaction that created a vault, like `approve`."""

import pytest
from click.testing import CliRunner, Result
from web3.eth import Eth

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.chain import deployment
from quorumbook.contracts import deploy
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration


def create(chain: Development, code: deploy.Code, extra: bytes = b"") -> deploy.Deployed:
    """Deploy a vault as the release with that code did."""
    terms = chain.terms._replace(least_amount=10**6)
    arguments = [*terms[:-2], *[deploy.WITHDRAWAL_DELAY_S] * code.sets_delay]
    data = deploy.creation_code(chain.web3, code.artefact, *arguments)
    return deployment._create(chain.web3, chain.accounts[0], data + extra)


def check(chain: Development, vault: deploy.Deployed) -> Result:
    """Run the command."""
    terms = chain.terms
    words = (
        f"settlement deploy --rpc {chain.url} --check {vault.address} --block {vault.block} "
        f"--usdc {terms.usdc} --guardian {terms.guardian} --fee-owner {terms.fee_owner} "
        f"--least-cap {terms.least_cap // 10**6} --signer {' --signer '.join(terms.signers)}"
    )
    return CliRunner().invoke(app, words.split())


@pytest.mark.parametrize("code", [(1, 1), (2, 1), (3, 1), (3, 2)])
def test_released_vaults_pass(chain: Development, code: tuple[int, int]) -> None:
    vault = create(chain, deploy.Code(*code))
    result = check(chain, vault)
    assert result.exit_code == 0, result.output
    assert "constructor" in result.output
    later = chain.terms._replace(least_amount=10**6, guardian=chain.terms.usdc)
    assert deployment.has_plain_creation(chain.web3, vault, later, any_guardian=True)
    assert deployment.has_plain_creation(chain.web3, vault, later) is False


def test_other_creation_fails_and_an_unknown_one_warns(
    chain: Development, monkeypatch: pytest.MonkeyPatch
) -> None:
    vault = create(chain, deploy.newest_code(3), bytes(32))
    result = check(chain, vault)
    assert result.exit_code == 1
    assert "another one" in result.output
    ask = Eth.get_transaction
    monkeypatch.setattr(Eth, "get_transaction", lambda eth, _: ask(eth, eth.w3.keccak(b"none")))
    result = check(chain, vault)
    assert result.exit_code == 0, result.output
    assert "warning: the providers do not show" in result.output

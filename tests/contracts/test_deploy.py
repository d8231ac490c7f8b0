"""Deploying a vault, and verifying it against the committed code and the requested terms."""

import asyncio
import json
import re
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from hexbytes import HexBytes

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.chain import executing
from quorumbook.cluster.runtime.chain.deployment import deploy_usdc, deploy_vault
from quorumbook.contracts import deploy
from tests.cluster.services.settlement.test_rpc_nodes import FaultyNode
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration


def wrong(development: Development, terms: deploy.Terms) -> list[str]:
    """Return the names of the checks that fail when the vault is compared with `terms`."""
    findings = deploy.compare(development.web3, development.deployed, terms)
    return [finding.what for finding in findings if not finding.holds]


def test_deployed_vault_matches_the_committed_code_and_its_terms(development: Development) -> None:
    assert wrong(development, development.terms) == []


def test_verification_names_each_differing_constructor_argument(development: Development) -> None:
    terms = development.terms
    somebody = development.accounts[7].address

    assert wrong(development, terms._replace(guardian=somebody)) == ["guardian"]
    assert wrong(development, terms._replace(fee_owner=somebody)) == ["fee owner"]
    assert wrong(development, terms._replace(least_amount=2)) == ["least amount, micro-USDC"]
    assert wrong(development, terms._replace(least_cap=2)) == [
        "least cap of its extension",
        "least cap, micro-USDC",
    ]
    assert wrong(development, terms._replace(threshold=3)) == ["threshold"]
    assert wrong(development, terms._replace(signers=terms.signers[:2])) == ["signers"]


def test_verification_detects_one_changed_byte_of_code(development: Development) -> None:
    code = bytearray(development.web3.eth.get_code(development.deployed.address))
    assert deploy.is_committed("VaultV3Revision3", bytes(code))

    code[100] ^= 1

    assert not deploy.is_committed("VaultV3Revision3", bytes(code))
    assert not deploy.is_committed("VaultV3Revision3", HexBytes("0x"))


def test_invalid_signers_or_threshold_are_refused_before_deployment(
    development: Development,
) -> None:
    payer = development.accounts[0]
    signers = development.terms.signers
    for terms in (
        development.terms._replace(signers=signers[::-1]),
        development.terms._replace(signers=signers[:2], threshold=1),
        development.terms._replace(threshold=4),
    ):
        with pytest.raises(deploy.DeploymentRefusedError):
            deploy_vault(development.web3, payer, terms)


@pytest.mark.parametrize("version", [1, 2, 3])
def test_old_version_is_not_deployed_and_its_check_on_a_public_chain_warns(
    development: Development, version: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(deploy, "DEVELOPMENT_CHAINS", frozenset())
    terms, key = development.terms, tmp_path / "wallet.key"
    key.touch(0o600)
    key.write_text(bytes(development.accounts[0].key).hex())
    words = ["settlement", "deploy", "--rpc", development.url, "--wallet", str(key), "--json"]
    words += ["--usdc", terms.usdc, "--guardian", terms.guardian, "--fee-owner", terms.fee_owner]
    words += [f"--vault-version={version}", *(f"--signer={one}" for one in terms.signers)]

    result = CliRunner().invoke(app, words)
    if version < 3:
        assert (result.exit_code, "no longer deployed" in result.stderr) == (2, True)
        old_terms = terms._replace(version=version, least_amount=10**6, least_cap=10_000 * 10**6)
        old = deploy_vault(development.web3, development.accounts[0], old_terms)
        words += ["--check", old.address, f"--block={old.block}", f"--threshold={terms.threshold}"]
        result = CliRunner().invoke(app, words)

    assert result.exit_code == 0, result.output
    for text in (result.stderr, result.stdout):
        assert (f"version {version} of the vault has known security flaws" in text) == (version < 3)


def test_deploy_command_deploys_and_verifies_a_vault(development: Development) -> None:
    signers = [text for signer in development.terms.signers[::-1] for text in ("--signer", signer)]
    people = ["--guardian", development.terms.guardian, "--fee-owner", development.terms.fee_owner]
    arguments = ["settlement", "deploy", "--rpc", development.url, *signers, *people, "--json"]

    result = CliRunner().invoke(app, arguments)

    assert result.exit_code == 0, result.output
    output = json.loads(result.output)
    assert output["verified"] is True
    assert output["chain_id"] == development.web3.eth.chain_id
    place = ["--check", output["vault"], "--block", str(output["block"]), "--usdc", output["usdc"]]
    assert CliRunner().invoke(app, [*arguments, *place]).exit_code == 0
    assert "--block" in CliRunner().invoke(app, [*arguments, *place, "--block", "0"]).output
    assert CliRunner().invoke(app, [*arguments, *place, "--vault-version", "1"]).exit_code == 1
    checked = CliRunner().invoke(app, [*arguments, *place, "--least-cap", "7"])
    assert checked.exit_code == 1
    assert json.loads(checked.output.splitlines()[0])["verified"] is False


def test_version_3_takes_its_withdrawal_delay_at_deployment(development: Development) -> None:
    terms = development.terms
    people = ["--guardian", terms.guardian, "--fee-owner", terms.fee_owner, "--usdc", terms.usdc]
    words = ["settlement", "deploy", "--rpc", development.url, "--signer", terms.signers[0]]
    arguments, short = [*words, *people, "--json"], ["--withdrawal-delay", "20"]

    result = CliRunner().invoke(app, [*arguments, *short])

    assert result.exit_code == 0, result.output
    output = json.loads(result.output)
    place = ["--check", output["vault"], "--block", str(output["block"])]
    assert CliRunner().invoke(app, [*arguments, *place, *short]).exit_code == 0
    assert CliRunner().invoke(app, [*arguments, *place]).exit_code == 1
    settings = development.settings(vault=bytes.fromhex(output["vault"][2:]))
    while development.web3.eth.get_block("finalized")["number"] < output["block"]:
        development.ask("evm_mine")
    assert development.run(lambda chain: chain.terms(), settings).version == 3


@pytest.mark.parametrize(
    ("version", "delay", "reason"),
    [(2, 20, "needs version 3"), (3, 599, "ten minutes or more"), (3, 10**6, "seven days")],
)
def test_withdrawal_delay_that_the_vault_cannot_have_is_refused(
    development: Development, monkeypatch: pytest.MonkeyPatch, version: int, delay: int, reason: str
) -> None:
    monkeypatch.setattr(deploy, "DEVELOPMENT_CHAINS", frozenset())
    terms = development.terms._replace(version=version, withdrawal_delay=delay)

    with pytest.raises(deploy.DeploymentRefusedError, match=reason):
        deploy_vault(development.web3, development.accounts[0], terms)


def test_vault_without_a_guardian_is_refused(development: Development) -> None:
    terms = development.terms._replace(guardian=deploy.address("0x" + 40 * "0"))

    with pytest.raises(deploy.DeploymentRefusedError, match="BadGuardian"):
        deploy_vault(development.web3, development.accounts[0], terms)


def test_payer_without_ether_learns_what_the_deployment_costs(development: Development) -> None:
    payer = deploy.local_account(bytes([9]) * 32)

    with pytest.raises(deploy.DeploymentRefusedError, match=f"{payer.address} has 0.0+ ETH"):
        deploy_vault(development.web3, payer, development.terms)


class LosingAnswers(FaultyNode):
    """Forwards every call, but returns an invalid response for one method."""

    def __init__(self, real: str, method: str) -> None:
        super().__init__(real)
        self.method = method

    async def answer(self, asked: dict[str, Any]) -> Any:
        """Pass every call on."""
        response = await super().answer(asked)
        return {} if asked["method"] == self.method else response


def test_error_after_sending_names_the_transaction_hash(
    development: Development, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The transaction was paid for. Without its hash, the user would send another."""
    monkeypatch.setattr(executing, "RECEIPT_SECONDS", 1)

    async def main() -> None:
        node = LosingAnswers(development.url, "eth_getTransactionReceipt")
        async with node.running():
            with deploy.connect(node.address) as web3:
                await asyncio.to_thread(deploy_usdc, web3, development.accounts[0])

    with pytest.raises(deploy.DeploymentRefusedError, match="before you repeat") as caught:
        asyncio.run(main())

    sent = re.findall("0x[0-9a-f]{64}", str(caught.value))
    assert len(sent) == 1
    receipt = development.web3.eth.wait_for_transaction_receipt(HexBytes(sent[0]))
    assert receipt["contractAddress"]


@pytest.mark.parametrize("option", ["--guardian", "--fee-owner", "--signer", "--usdc"])
def test_mistyped_address_is_refused_before_anything_is_deployed(
    development: Development, option: str
) -> None:
    """The guardian and the fee owner can never be changed."""
    terms, web3 = development.terms, development.web3
    named: dict[str, str] = {
        "--guardian": terms.guardian,
        "--fee-owner": terms.fee_owner,
        "--signer": terms.signers[0],
        "--usdc": terms.usdc,
    }
    named[option] = named[option][:-1] + ("0" if named[option][-1] != "0" else "1")
    words = [word for pair in named.items() for word in pair]
    before = web3.eth.get_transaction_count(development.accounts[0].address)

    result = CliRunner().invoke(app, ["settlement", "deploy", "--rpc", development.url, *words])

    assert (result.exit_code, "has a typing error" in result.output) == (1, True), result.output
    assert web3.eth.get_transaction_count(development.accounts[0].address) == before


def test_deploy_refuses_a_missing_or_world_readable_key_file(
    development: Development, tmp_path: Path
) -> None:
    (tmp_path / "key").write_text("11" * 32)
    (tmp_path / "key").chmod(0o644)
    terms = development.terms
    people = ["--guardian", terms.guardian, "--fee-owner", terms.fee_owner]
    arguments = ["--rpc", development.url, "--signer", terms.signers[0], *people]
    for name, reason in (("key", "others may read"), ("none", "there is no key file")):
        key = ["--wallet", str(tmp_path / name)]
        result = CliRunner().invoke(app, ["settlement", "deploy", *arguments, *key])
        assert (result.exit_code, reason in result.output) == (1, True), result.output

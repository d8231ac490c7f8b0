"""An explorer that compiles the launch's input gets the code of both deployed contracts."""

import json
import subprocess
from pathlib import Path

import pytest
from eth_abi.abi import decode

from quorumbook.cluster.runtime.chain.deployment import write_explorer_input
from quorumbook.contracts import artefacts, deploy, explorer_input, toolchain
from tests.contracts.test_forge import needs_node
from tests.support.settlement.development_chain import Development

pytestmark = [pytest.mark.integration, needs_node]
SOLC = toolchain.FOLDER / "tools/solc"


def test_committed_input_has_the_sources_and_settings_of_the_vault() -> None:
    toolchain.install()

    assert explorer_input.INPUT.read_text() == explorer_input.from_sources()


@pytest.mark.slow
def test_input_compiles_to_the_deployed_code(development: Development, tmp_path: Path) -> None:
    toolchain.install()
    web3, vault = development.web3, development.deployed
    write_explorer_input(web3, vault.address, development.terms, tmp_path)
    forms = json.loads((tmp_path / "contracts.json").read_text())
    with (tmp_path / "input.json").open() as given, (tmp_path / "output.json").open("w") as written:
        subprocess.run([SOLC, "--standard-json"], stdin=given, stdout=written, check=True)
    compiled = json.loads((tmp_path / "output.json").read_text())["contracts"]

    assert forms[0]["compiler"][1:] in subprocess.check_output([SOLC, "--version"], text=True)
    assert [one["address"] for one in forms] == [
        vault.address,
        development.vault.functions.extension().call(),
    ]
    creations = []
    for form, name in zip(forms, ("VaultV3Revision3", "VaultV3Revision3Extension"), strict=True):
        file, contract = form["contract"].split(":")
        code = compiled[file][contract]["evm"]
        artefact = json.loads(artefacts.committed(name).read_text())
        assert "0x" + code["deployedBytecode"]["object"] == artefact["runtime"]
        creations.append("0x" + code["bytecode"]["object"] + form["constructor_arguments"])
    (sent,) = web3.eth.get_block(vault.block)["transactions"]
    assert web3.eth.get_transaction(sent)["input"].to_0x_hex() == creations[0]  # type: ignore[arg-type]
    # The vault has created its extension, so no transaction shows those arguments.
    file, contract = forms[1]["contract"].split(":")
    (constructor,) = (
        one for one in compiled[file][contract]["abi"] if one["type"] == "constructor"
    )
    names, types = zip(*((one["name"], one["type"]) for one in constructor["inputs"]), strict=True)
    values = decode(types, bytes.fromhex(forms[1]["constructor_arguments"]))
    terms = development.terms
    assert dict(zip(names, values, strict=True)) == {
        "usdc_": terms.usdc.lower(),
        "guardian_": terms.guardian.lower(),
        "leastAmount_": terms.least_amount,
        "leastCap_": terms.least_cap,
        "threshold_": terms.threshold,
        "signers": tuple(one.lower() for one in terms.signers),
    }
    assert deploy.is_committed(
        "VaultV3Revision3Extension", bytes(web3.eth.get_code(forms[1]["address"]))
    )

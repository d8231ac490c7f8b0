"""The class of each version of the vault agrees with the contract that is committed."""

import json

import pytest

from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.contracts import artefacts

_ARTEFACTS = {1: "Vault", 2: "VaultV2", 3: "VaultV3"}


@pytest.mark.parametrize("version", _ARTEFACTS)
def test_version_can_do_what_its_contract_has_functions_for(version: int) -> None:
    abi = json.loads(artefacts.committed(_ARTEFACTS[version]).read_text())["abi"]
    inputs = {one["name"]: one["inputs"] for one in abi if one["type"] == "function"}
    contract = contract_of(version)

    assert contract.number == version
    assert contract.has_root is ("isCashLoaded" in inputs)
    assert contract.settles_parts is ("partsOf" in inputs)
    assert contract.cancels_withdrawals is ("cancelWithdrawals" in inputs)
    assert contract.delays_prices is ("proposePrices" in inputs)
    assert contract.names_proposers is ("rotationProposer" in inputs)
    assert contract.needs_consent is ("approveRotation" in inputs)
    assert contract.moves_balances is ("announceMove" in inputs)
    assert contract.names_last_batch is bool(inputs.get("beginMove"))


def test_unknown_version_counts_as_the_nearest_one() -> None:
    assert contract_of(0) is contract_of(1)
    assert contract_of(len(_ARTEFACTS) + 1) is contract_of(len(_ARTEFACTS))

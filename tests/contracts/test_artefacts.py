"""The committed contract artefacts are well formed."""

import json
import re
from typing import Any

import pytest

from quorumbook.contracts import artefacts
from quorumbook.contracts.toolchain import FOLDER

ADDRESS_BYTES = 20
WORD_BYTES = 32


PARTS = ("Vault", *artefacts.EXTENSIONS, *artefacts.EXTENSIONS.values())


def vault(name: str = "Vault") -> dict[str, Any]:
    """Return the artefact of a vault or of a part of one."""
    content: dict[str, Any] = json.loads(artefacts.committed(name).read_text())
    return content


def functions(name: str) -> set[str]:
    """Return the functions that can be called at a vault's address."""
    return {entry["name"] for entry in vault(name)["abi"] if entry["type"] == "function"}


@pytest.mark.parametrize("name", PARTS)
@pytest.mark.parametrize("part", ["bytecode", "runtime"])
def test_bytecode_is_valid_hex_without_library_placeholders(part: str, name: str) -> None:
    assert re.fullmatch(r"0x([0-9a-f]{2})+", vault(name)[part])


@pytest.mark.parametrize("name", PARTS)
def test_vault_code_is_within_the_evm_size_limits(name: str) -> None:
    assert len(vault(name)["runtime"]) // 2 - 1 <= artefacts.RUNTIME_SIZE_MAX
    assert len(vault(name)["bytecode"]) // 2 - 1 <= artefacts.INIT_CODE_SIZE_MAX


def test_version_3_can_be_deployed_with_32_signers() -> None:
    """The constructor's arguments count towards the limit, too."""
    arguments = (8 + 1 + 32) * WORD_BYTES
    size = len(vault("VaultV3Revision3")["bytecode"]) // 2 - 1

    assert size + arguments <= artefacts.INIT_CODE_SIZE_MAX


def test_revisions_1_and_2_of_version_3_have_the_same_interface() -> None:
    first, second = (
        sorted(json.dumps(entry, sort_keys=True) for entry in vault(name)["abi"])
        for name in ("VaultV3", "VaultV3Revision2")
    )

    assert first == second


def test_revision_3_keeps_the_whole_interface_of_revision_2() -> None:
    """Programs read the interface of all revisions from the newest artefact."""
    older, newest = (
        {json.dumps(entry, sort_keys=True) for entry in vault(name)["abi"]}
        for name in ("VaultV3Revision2", "VaultV3Revision3")
    )

    assert older < newest


def test_revision_2_keeps_every_variable_of_revision_1_in_its_place() -> None:
    first, second = (
        {(one["name"].lstrip("_"), one["slot"], one["offset"]) for one in vault(name)["storage"]}
        for name in ("VaultV3", "VaultV3Revision2")
    )

    assert first - second == set()


def test_bytecode_has_no_compiler_metadata() -> None:
    """Without metadata, the bytecode depends only on the sources and the compiler."""
    assert b"solc".hex() not in vault()["bytecode"]
    assert b"ipfs".hex() not in vault()["bytecode"]


def test_vault_abi_has_the_functions_that_settlement_calls() -> None:
    assert functions("Vault") >= {
        "settle",
        "batchDigest",
        "progress",
        "deposit",
        "depositWithPermit",
        "depositWithAuthorization",
        "bindKey",
        "claim",
        "requestExit",
        "freeze",
        "escape",
        "redeem",
        "pause",
        "returnWithdrawal",
        "proposeRotation",
        "vetoRotation",
    }


def test_vault_version_2_has_every_function_of_version_1() -> None:
    assert functions("Vault") - functions("VaultV2") == set()
    assert functions("VaultV2") >= {"cancelWithdrawals", "proposePrices", "announceMove", "move"}


@pytest.mark.parametrize(("name", "extension"), artefacts.EXTENSIONS.items())
def test_vault_and_its_extension_contract_share_a_storage_layout(name: str, extension: str) -> None:
    """The vault runs the extension's code on its own storage."""
    storage = vault(name)["storage"]

    assert storage == vault(extension)["storage"][: len(storage)]


def test_balances_are_in_the_same_storage_slot_in_both_vault_versions() -> None:
    """Settlers read balances directly from storage."""
    places = [
        entry["slot"]
        for name in ("Vault", "VaultV2")
        for entry in vault(name)["storage"]
        if entry["name"] == "_words"
    ]

    assert places == [8, 8]


@pytest.mark.parametrize("name", PARTS)
def test_vault_abi_has_no_upgrade_or_destroy_function(name: str) -> None:
    names = {entry["name"].lower() for entry in vault(name)["abi"] if "name" in entry}

    assert not {
        name
        for name in names
        if any(word in name for word in ("upgrade", "implementation", "owner_", "destroy", "sweep"))
    }


@pytest.mark.parametrize("name", PARTS)
def test_storage_variables_do_not_overlap(name: str) -> None:
    """The variables that every batch reads also share one slot."""
    taken: set[tuple[int, int]] = set()
    for entry in vault(name)["storage"]:
        start = entry["slot"] * WORD_BYTES + entry["offset"]
        for byte in range(start, start + entry["bytes"]):
            place = divmod(byte, WORD_BYTES)
            assert place not in taken, entry["name"]
            taken.add(place)
    slots = {entry["name"]: entry["slot"] for entry in vault(name)["storage"]}
    assert slots["keySet"] == slots["threshold"] == slots["frozenAt"] == slots["guardian"]


def test_npm_lock_file_names_no_registry() -> None:
    """Each machine configures its own npm registry."""
    lock = json.loads((FOLDER / "package-lock.json").read_text())

    assert [name for name, entry in lock["packages"].items() if "resolved" in entry] == []

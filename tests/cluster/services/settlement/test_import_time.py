"""Settlers and commands start without loading the BLS curve, which they never use."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.integration

_CHECKS = """
import sys
import quorumbook.cluster.runtime.chain.web3_chain
assert "py_ecc.bls" not in sys.modules, "the curve was computed"

import eth_keyfile
validator = eth_keyfile.create_keyfile_json(b"1" * 32, b"password", version=4, iterations=2)
assert eth_keyfile.decode_keyfile_json(validator, b"password") == b"1" * 32
from py_ecc.bls12_381 import curve_order
assert eth_keyfile.keyfile.curve_order == curve_order
"""


def test_bls_curve_is_imported_only_on_demand() -> None:
    # Runs in a new process, because other tests may have imported the curve here.
    result = subprocess.run(
        [sys.executable, "-c", _CHECKS], capture_output=True, text=True, check=False
    )

    assert result.returncode == 0, result.stderr


_NESTED = """
import json, tomllib, msgspec
from concurrent.futures import ThreadPoolExecutor
nested = "[" * 1_000_000
for parse, text in (
    (json.loads, nested),
    (msgspec.json.decode, nested),
    (msgspec.msgpack.decode, b"\\x91" * 1_000_000),
    (tomllib.loads, "a = " + nested),
):
    assert isinstance(ThreadPoolExecutor().submit(parse, text).exception(), RecursionError)
"""


@pytest.mark.parametrize(
    "modules", ["quorumbook.contracts, py_ecc", "py_ecc, quorumbook.contracts"]
)
def test_nested_input_does_not_kill_a_process_with_the_libraries_of_web3(modules: str) -> None:
    program = [sys.executable, "-c", f"import {modules}{_NESTED}"]
    result = subprocess.run(program, capture_output=True, text=True, check=False)

    assert result.returncode == 0, result.stderr

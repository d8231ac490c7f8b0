"""Registering a key from a web page, whose wallet reads JSON and signs with MetaMask's code."""

import json
import subprocess
import time

import pytest

from quorumbook.client.wallet import Wallet
from quorumbook.contracts.toolchain import install, missing
from quorumbook.node.domain.rights import Rights
from quorumbook.node.protocol.encoding import encode_register
from quorumbook.node.wallet.registration import Registration, SigningDomain, is_signed_by_owner
from tests.client.test_client import client_of, with_nodes
from tests.client.test_wallet_keys import ALICE, LAPTOP, PUBLIC, registry_of
from tests.support.node.single_node import SingleNode
from tests.support.paths import ROOT

FOLDER = ROOT / "tests/support/browser_wallet"
SECRET = bytes([1]) * 32
pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(missing() is not None, reason=f"a browser's wallet: {missing()}"),
]


def sign(registration: Registration) -> bytes:
    """Sign the typed data as a browser wallet does."""
    install(FOLDER)
    done = subprocess.run(
        ["node", "sign.mjs", SECRET.hex()],
        cwd=FOLDER,
        input=json.dumps(registration.typed_data()),
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return bytes.fromhex(done.stdout.strip().removeprefix("0x"))


@with_nodes
async def test_registration_signed_by_a_browser_wallet_is_accepted(nodes: list[SingleNode]) -> None:
    """The nonce is a time in nanoseconds, which a JavaScript number cannot hold exactly."""
    registry = await registry_of(nodes)
    registration = await registry.prepare(ALICE.address, PUBLIC, nonce=time.time_ns() | 1)
    done = await registry.register(registration, sign(registration))
    async with client_of(nodes, LAPTOP) as client:
        assert client.session.account == done.account


@pytest.mark.parametrize("chain_id", [42_161, 2**63 - 1])
def test_browser_wallet_signs_the_largest_field_values_without_rounding(chain_id: int) -> None:
    domain = SigningDomain(bytes(range(16)), chain_id, bytes(range(20)))
    owner = Wallet(SECRET).address
    registration = Registration(
        domain, owner, PUBLIC, Rights.TRADE, 2**63 - 1, 2**63 - 3, 2**31 - 1
    )
    assert is_signed_by_owner(encode_register(1, registration.said(), sign(registration)))

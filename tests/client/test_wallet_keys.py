"""Keys that a wallet registers, through the typed client, against three nodes."""

import random
import time

import pytest
from nacl.signing import SigningKey

from quorumbook.client import LoginRefusedError, NotRegisteredError, RejectedError
from quorumbook.client.wallet import KeyRegistry, Wallet
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.rights import Rights
from quorumbook.node.domain.terms import Intent, Role
from quorumbook.node.protocol.refusals import Refusal
from tests.client.test_client import QUICK, client_of, with_nodes
from tests.support.node.single_node import OPERATOR, SingleNode, set_leader

pytestmark = pytest.mark.integration

ALICE = Wallet(bytes([1]) * 32)
LAPTOP = SigningKey(b"laptop".ljust(32, b"."))
PUBLIC = bytes(LAPTOP.verify_key)


async def registry_of(nodes: list[SingleNode]) -> KeyRegistry:
    """Return a registry that asks a follower first, and open Alice's account: number 3."""
    async with client_of(nodes, OPERATOR) as operator:
        await operator.admin.open_account(ALICE.address, bytes(32))
        await operator.admin.deposit(3, 10_000_000, 3)
    addresses = [("127.0.0.1", node.port) for node in reversed(nodes)]
    return KeyRegistry(addresses, timing=QUICK, random=random.Random(3))


@with_nodes
async def test_key_registered_by_a_wallet_can_trade_until_revoked(nodes: list[SingleNode]) -> None:
    registry = await registry_of(nodes)
    registration = await registry.prepare(ALICE.address, PUBLIC)
    done = await registry.register(registration, ALICE.sign(registration))
    set_leader(nodes, nodes[1])
    assert await registry.register(registration, ALICE.sign(registration)) == done
    assert done.account == 3
    async with client_of(nodes, LAPTOP) as client:
        await client.orders.place(1, Intent.BUY_YES, 4_000, 100)
        with pytest.raises(RejectedError, match="NOT_PERMITTED"):
            await client.accounts.request_withdrawal(1)
        first, own = await client.queries.keys()
        assert (first.public_key, first.rights, first.revoked) == (bytes(32), 0, 0)
        assert own == (done.key, Role.TRADER, 3, 0, PUBLIC, Rights.TRADE, registration.expiry_ns)
    ended = await registry.prepare(ALICE.address, PUBLIC, Rights.REVOKED)
    await registry.register(ended, ALICE.sign(ended))
    with pytest.raises(LoginRefusedError, match="KEY_REVOKED"):
        await client_of(nodes, LAPTOP).open()


@with_nodes
async def test_refused_registration_raises_a_typed_error(nodes: list[SingleNode]) -> None:
    # The last step checks that a signature with v = 0 or 1, as some wallets make, is accepted.
    registry = await registry_of(nodes)
    registration = await registry.prepare(ALICE.address, PUBLIC)
    good = ALICE.sign(registration)
    with pytest.raises(LoginRefusedError) as refused:
        await registry.register(registration, Wallet(bytes([2]) * 32).sign(registration))
    assert refused.value.reason == Refusal.SIGNATURE_INVALID
    elsewhere = await registry.prepare(ALICE.address, PUBLIC, vault=(1, bytes(20)))
    with pytest.raises(NotRegisteredError) as caught:
        await registry.register(elsewhere, ALICE.sign(elsewhere))
    assert caught.value.code == Code.DOMAIN_INVALID
    await registry.register(registration, good[:64] + bytes([good[64] - 27]))


@with_nodes
async def test_nonce_from_the_future_does_not_block_a_revocation(nodes: list[SingleNode]) -> None:
    registry = await registry_of(nodes)
    ahead = time.time_ns() + 30 * 86_400 * 10**9
    registration = await registry.prepare(ALICE.address, PUBLIC, nonce=ahead)
    done = await registry.register(registration, ALICE.sign(registration))
    again = await registry.prepare(ALICE.address, PUBLIC)
    with pytest.raises(NotRegisteredError, match="NONCE_USED"):
        await registry.register(again, ALICE.sign(again))
    ended = await registry.prepare(ALICE.address, PUBLIC, Rights.REVOKED)
    assert (await registry.register(ended, ALICE.sign(ended))).key == done.key

"""Approvals with a wallet's signature, from the wallet through the leader to the audit."""

import struct

import pytest
from eth_account import Account
from nacl.signing import SigningKey

from quorumbook.node.audit.registrations import check_registrations
from quorumbook.node.audit.replay import COMMANDS_KIND
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.domain import commands, rights
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Role
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_approve, encode_key_register
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.wallet.approval import Approval, read_approval
from quorumbook.node.wallet.registration import Registration, SigningDomain
from quorumbook.node.wallet.signed_frames import is_authorised, is_well_formed
from tests.node.gateway.test_key_registrations import ALICE, HERE, set_up
from tests.support.commands import basic as c
from tests.support.node.gateway_node import BUY_YES, place, replies, with_single_node
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import SingleNode

BROKER = SigningKey(b"broker".ljust(32, b"."))
PUBLIC = bytes(BROKER.verify_key)
VAULT = SigningDomain(bytes(range(16)), 42_161, bytes(range(20)))


@pytest.mark.parametrize("allowed", [(), (3, commands.EVENT_ENTRY | 1)])
@pytest.mark.parametrize("domain", [HERE, VAULT])
def test_signature_of_an_independent_wallet_is_accepted(
    domain: SigningDomain, allowed: tuple[int, ...]
) -> None:
    grant = Registration(domain, ALICE.address, PUBLIC, rights.WITHDRAW, 1 << 62, 1 << 61)
    approval = Approval(grant, 0, 0, 0, 86_400 * 10**9, 10**18, 500_250_000, allowed)
    data = approval.typed_data()
    assert (data["message"]["budgetUsdc"], data["message"]["periodSeconds"]) == ("500.25", "86400")
    signature = bytes(Account.sign_typed_data(ALICE.key.secret, full_message=data).signature)
    frame = encode_approve(1, approval.body(signature))
    assert read_approval(frame) == approval
    assert is_well_formed(frame)
    assert is_authorised(frame)


def test_no_byte_of_a_signed_approval_can_be_changed() -> None:
    frame = ALICE.approve(VAULT, PUBLIC, 1)
    for at in range(commands.REGISTER_OWNER, len(frame)):
        changed = frame[:at] + bytes([frame[at] ^ 4]) + frame[at + 1 :]
        assert not (is_well_formed(changed) and is_authorised(changed)), at


def test_audit_finds_an_approval_that_the_wallet_has_not_signed() -> None:
    signed = ALICE.approve(HERE, PUBLIC, 1)
    raised = bytearray(signed)
    struct.pack_into("<q", raised, commands.APPROVE_SPEND, 10**12)
    entries = [
        JournalEntry(index=index, term=1, kind=COMMANDS_KIND, payload=c.group([record], 1))
        for index, record in enumerate(map(encode_key_register, (signed, bytes(raised))), 1)
    ]
    (finding,) = check_registrations(entries)
    assert finding.startswith("entry 2 ")


@pytest.mark.integration
@with_single_node()
async def test_approval_counts_once_and_lets_the_broker_trade_in_its_slot(node: SingleNode) -> None:
    operator = await set_up(node)
    frames = CommandFrames(12)
    frames.key_grant(Role.BROKER, 0, PUBLIC)
    operator.send(frames.take())
    assert [reply.code for reply in await replies(operator, 1)] == [Code.OK]
    signed = ALICE.approve(HERE, PUBLIC, 1, slot=3)
    client = await RawClient.connect(node.port)
    for _ in range(2):
        client.send(signed)
        kind, frame = await client.read_frame()
        assert (kind, struct.unpack_from("<i", frame, 20)) == (messages.REGISTERED, (5,))
    subaccount = node.venue.account(5)
    assert subaccount is not None
    assert subaccount.cash_free == 5 * 10**6

    assert await client.login(BROKER) is not None
    frames = CommandFrames(1)
    frames.slot = 3
    place(frames, 5, BUY_YES, 4_000, 100)
    place(frames, 5, BUY_YES, 4_000, 300)
    client.send(frames.take())
    codes = [reply.code for reply in await replies(client, 2)]
    assert codes == [Code.OK, Code.AGENT_ORDER_TOO_LARGE]

    forger = await RawClient.connect(node.port)
    forger.send(signed[:-1] + b"\1")
    assert (await forger.read_refusal()).reason == Refusal.MESSAGE_INVALID
    forger = await RawClient.connect(node.port)
    forger.send(signed[: commands.APPROVE_SLOT] + b"\4" + signed[commands.APPROVE_SLOT + 1 :])
    assert (await forger.read_refusal()).reason == Refusal.SIGNATURE_INVALID

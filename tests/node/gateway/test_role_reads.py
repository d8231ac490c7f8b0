"""Which role may send which query, and follow which stream."""

import pytest
from nacl.signing import SigningKey

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Role
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_query, encode_subscribe
from quorumbook.node.protocol.fields import field_i16
from quorumbook.node.protocol.refusals import Refusal
from tests.support.node.gateway_node import replies, set_up_market, with_single_node
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import OPERATOR, SingleNode

pytestmark = pytest.mark.integration

ALL = {Role.BROKER, Role.OPERATOR, Role.READER}
ROLES = set(Role) - {Role.TRADER}
READS = [
    (encode_query(1, messages.MARKET, 1, 0, 0, 0, 0), ROLES),
    (encode_query(2, messages.PROTECTION, 0, 0, 0, 0, 0), ROLES),
    (encode_query(3, messages.ACCOUNT, 1, 0, 0, 0, 0), ALL),
    (encode_query(4, messages.OPEN_ORDERS, 1, 0, 0, 0, 0), ALL),
    (encode_query(5, messages.ACCOUNTS, 0, 0, 0, 0, 0), ALL),
    (encode_query(6, messages.VOTES, 0, 0, 0, 0, 0), ALL),
    (encode_query(7, messages.STOPS, 0, 0, 0, 0, 0), ALL | {Role.STOPPER}),
    (encode_query(8, messages.KEYS, 0, 0, 0, 0, 0), ALL | {Role.STOPPER}),
    (encode_query(9, messages.HOLDERS, 0, 0, 0, 0, 0), ALL | {Role.REPLICA}),
    (encode_query(14, messages.WITHDRAWAL_TERMS, 0, 0, 0, 0, 0), ROLES),
    (encode_query(15, messages.SIGNING, 0, 0, 0, 0, 0), ROLES),
    (encode_query(16, messages.CONFIRMATION, 0, 0, 0, 0, 0), ROLES),
    (encode_query(17, messages.NOTES, 0, 0, 0, 0, 0), ROLES),
    (encode_query(18, messages.STAFF_VOTES, 0, 0, 0, 0, 0), ALL | {Role.STAFF}),
    (encode_query(19, messages.STAFF_MEMBERS, 0, 0, 0, 0, 0), ALL | {Role.STAFF}),
    (encode_subscribe(10, messages.MARKET_DATA, 1, 0, 0, 0), ROLES),
    (encode_subscribe(11, messages.EXECUTIONS, 1, 0, 0, 0), ALL),
    (encode_subscribe(12, messages.EXECUTIONS, 0, 0, 0, 0), ALL),
    (encode_subscribe(13, messages.VENUE, 0, 0, 0, 0), ALL),
]


async def is_permitted(client: RawClient, request: bytes) -> bool:
    client.send(request)
    kind, frame = await client.read_frame()
    is_refused = kind == messages.REFUSED
    return not is_refused or field_i16(frame, messages.REFUSED_REASON) != Refusal.NOT_PERMITTED


@with_single_node()
async def test_each_role_reads_only_what_it_needs(node: SingleNode) -> None:
    await set_up_market(node)
    operator = await RawClient.connect_trader(node.port, OPERATOR)
    keys = {role: SigningKey(bytes([100 + role]) * 32) for role in ROLES}
    out = CommandFrames(1)
    for role, key in keys.items():
        if role is Role.STAFF:
            out.staff_appoint(bytes(key.verify_key), "staff")
        else:
            out.key_grant(role, 0, bytes(key.verify_key))
    operator.send(out.take())
    assert {reply.code for reply in await replies(operator, len(keys))} == {Code.OK}
    clients = {role: await RawClient.connect_reader(node.port, key) for role, key in keys.items()}

    for request, expected in READS:
        found = {role for role, client in clients.items() if await is_permitted(client, request)}
        assert found == expected, request[8]

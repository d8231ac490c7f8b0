"""A login without the SDK, for clients that misbehave afterwards."""

from struct import Struct
from typing import Final

from nacl.signing import SigningKey

from quorumbook.node.protocol.encoding import encode_login
from quorumbook.node.protocol.login import login_statement
from quorumbook.node.protocol.versions import choose_version

CHALLENGE: Final = Struct("<8xhhi16s32s8x")


def answer_challenge(challenge: bytes, key: SigningKey, purpose: int, window: int = 0) -> bytes:
    """Return the LOGIN for a new session by which `key` answers a node's CHALLENGE."""
    oldest, newest, node, cluster_id, nonce = CHALLENGE.unpack(challenge)
    version, public = choose_version(oldest, newest), bytes(key.verify_key)
    statement = login_statement(cluster_id, node, nonce, version, purpose, 0, window, public)
    return encode_login(version, purpose, 0, window, public, key.sign(statement).signature)

"""Signed writes, encoded independently of the node, and a venue whose traders can sign."""

import struct
from collections.abc import Sequence
from typing import NamedTuple

from blake3 import blake3
from nacl.signing import SigningKey

from quorumbook.node.domain.codes import Code
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.engine.protected_venue import CASH, ProtectedVenue
from tests.support.wallets import Wallet

SIGNED = 107


def secret_of(name: str) -> SigningKey:
    """Return a key that is always the same for a name."""
    return SigningKey(name.encode().ljust(32, b"."))


class Write(NamedTuple):
    """A SIGNED frame, and the frames of its commands."""

    session: int
    header: bytes
    frames: Sequence[bytes]
    hash: bytes

    @property
    def wire(self) -> bytes:
        """The bytes that a client sends."""
        return self.header + b"".join(self.frames)

    @property
    def records(self) -> list[bytes]:
        """The records that a leader writes."""
        return [c.record(0, self.header), *(c.record(self.session, one) for one in self.frames)]


def signed_write(
    key: SigningKey,
    cluster_id: bytes,
    session: int,
    frames: Sequence[bytes],
    time_ns: int,
    previous: bytes = bytes(32),
) -> Write:
    """Return a write of these commands."""
    commands = b"".join(frames)
    statement = struct.pack("<iiq32s", session, len(commands), time_ns, previous)
    digest = blake3(statement + commands).digest()
    signature = key.sign(b"quorumbook write" + cluster_id + digest).signature
    header = struct.pack("<ihhq", 128, SIGNED, 0, 0) + statement + signature
    return Write(session, header, frames, digest)


ALICE, BOB = secret_of("alice"), secret_of("bob")
ACCOUNTS = {ALICE: 4, BOB: 5}
WALLETS = {ALICE: Wallet(4), BOB: Wallet(5)}


class SigningVenue(ProtectedVenue):
    """A protected venue in which ALICE and BOB have real keys and wallets, and a session each."""

    def __init__(self) -> None:
        """Create it, still without the need for signatures."""
        super().__init__()
        assert self.vault is not None
        for key, wallet in WALLETS.items():
            self.deposit(wallet.address, CASH)
            self.report_entry(self.vault.bind_key(wallet.address, bytes(key.verify_key)))
        self.sessions = {key: self.open_session(bytes(key.verify_key)) for key in WALLETS}
        self.protect()

    def require_signatures(self) -> SigningVenue:
        """Let two operators vote for the switch."""
        assert self.agree(r.SignaturesRequire()) == Code.OK
        return self

    def write(
        self, key: SigningKey, *commands: c.Command, previous: bytes = bytes(32), age_ns: int = 0
    ) -> Write:
        """Return the next commands of a key's session, signed for the time of the next entry."""
        session = self.sessions[key]
        frames = [self.record(command, session)[8:] for command in commands]
        time_ns = self.venue.stamp_ns + self.step_ns - age_ns
        return signed_write(key, self.genesis.cluster_id, session, frames, time_ns, previous)

"""A signer in a process of its own, and what one says to it: a line of JSON each way.

The signer greets with its address. It is told the fields of a batch, never a digest alone, so
that it can sign nothing else and remember what it signed.
"""

import asyncio
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.cluster.services.settlement.signers.signers import SignerError, Vault
from quorumbook.node.wallet.keccak import keccak

LINE_BYTES_MAX: Final = 4_096
_TIMEOUT_S: Final = 10.0


class Greeting(msgspec.Struct, frozen=True):
    """The first line: the signer's address, and why it could not sign now."""

    address: bytes
    trouble: str = ""


class Request(msgspec.Struct, frozen=True):
    """The fields of a batch to sign."""

    vault: Vault
    header: Header
    payload_hash: bytes


class Answer(msgspec.Struct, frozen=True):
    """A signature, or why there is none."""

    signature: bytes = b""
    refusal: str = ""


class RemoteSigner:
    """Lets another process sign. It connects again for each batch, so that either may restart."""

    def __init__(self, socket: Path, address: bytes) -> None:
        """Use `connect`, which asks for the address."""
        self._socket: Final = socket
        self.address = address

    @classmethod
    async def connect(cls, socket: Path) -> RemoteSigner:
        """Return the signer at a socket. Raises SignerError."""
        greeting, _ = await _exchange(socket, None)
        return cls(socket, greeting.address)

    async def sign(self, vault: Vault, header: Header, payload: bytes) -> bytes:
        """Return the 65 bytes of a signature. Raises SignerError with the signer's reason."""
        request = Request(vault, header, keccak(payload))
        greeting, answer = await _exchange(self._socket, request)
        self._check_key(greeting)
        if not answer.signature:
            raise SignerError(f"the signer refuses: {answer.refusal}")
        return answer.signature

    async def check(self) -> None:
        """Raise SignerError if the signer could not sign now. This is its health check."""
        greeting, _ = await _exchange(self._socket, None)
        self._check_key(greeting)
        if greeting.trouble:
            raise SignerError(f"the signer at {self._socket} cannot sign: {greeting.trouble}")

    def _check_key(self, greeting: Greeting) -> None:
        if greeting.address != self.address:
            raise SignerError(f"the signer at {self._socket} has another key now: start again")


async def _exchange(socket: Path, request: Request | None) -> tuple[Greeting, Answer]:
    """Read the greeting; send `request`, if there is one, and read the answer."""
    try:
        async with asyncio.timeout(_TIMEOUT_S):
            reader, writer = await asyncio.open_unix_connection(socket, limit=LINE_BYTES_MAX)
            try:
                greeting = msgspec.json.decode(await reader.readline(), type=Greeting)
                if request is None:
                    return greeting, Answer()
                writer.write(msgspec.json.encode(request) + b"\n")
                return greeting, msgspec.json.decode(await reader.readline(), type=Answer)
            finally:
                writer.close()
    except TimeoutError as error:
        raise SignerError(f"no answer from the signer at {socket} in {_TIMEOUT_S:.0f} s") from error
    except OSError as error:
        reason = error.strerror or str(error)
        raise SignerError(f"no answer from the signer at {socket}: {reason}") from error
    except ValueError as error:  # It ended, or another program listens there.
        raise SignerError(f"no answer from the signer at {socket} that makes sense") from error

"""The process that keeps a replica's key for the vault and signs batches, one history of them."""

import asyncio
import fcntl
import os
import socket as sockets
import stat
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

import msgspec
import structlog

from quorumbook.cluster.runtime.chain.typed_data import digest_by_hash, domain_separator
from quorumbook.cluster.runtime.service.log_rotation import reopen_on_signal
from quorumbook.cluster.services.settlement.signers.remote_signer import (
    LINE_BYTES_MAX,
    Answer,
    Greeting,
    Request,
)
from quorumbook.cluster.services.settlement.signers.signatures import address, sign
from quorumbook.cluster.services.settlement.signers.signed_batches import SignedBatches
from quorumbook.cluster.services.settlement.signers.signers import SignerError
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.node.stop_signals import stopping_with

__all__ = ["SignedBatches", "SignerServer"]

log = structlog.get_logger("signer")

_ADDRESS_SIZE: Final = 20
_HASH_SIZE: Final = 32
_NUMBER_MAX: Final = 2**63 - 1  # the largest number in the record


class SignerServer:
    """Answers on a UNIX socket."""

    def __init__(self, key: bytes, record: SignedBatches) -> None:
        """Sign with a private key of 32 bytes what `record` allows."""
        self._key: Final = PrivateKey(key)
        self._record: Final = record
        self.address: Final = address(self._key)

    async def serve(self, socket: Path) -> None:
        """Answer on a socket until SIGTERM or SIGINT. Raises SignerError if that cannot be.

        Only the user that runs this can connect; and the group of the socket's folder, if that
        hands its group on (setgid).
        """
        stop = asyncio.Event()
        with stopping_with(stop.set):
            reopen_on_signal()
            await self._serve_until(stop, socket)

    async def _serve_until(self, stop: asyncio.Event, socket: Path) -> None:
        try:
            with _free(socket):
                shared = socket.parent.stat().st_mode & stat.S_ISGID
                umask = os.umask(0o117 if shared else 0o177)
                try:
                    server = await asyncio.start_unix_server(
                        self._talk, socket, limit=LINE_BYTES_MAX
                    )
                finally:
                    os.umask(umask)
        except OSError as error:
            raise SignerError(
                f"no socket can be made at {socket}: {error.strerror or error}"
            ) from error
        log.info("signer_started", address="0x" + self.address.hex(), socket=str(socket))
        await stop.wait()
        server.close()  # without waiting for clients that only listen
        socket.unlink(missing_ok=True)  # noqa: ASYNC240 - the last thing this loop does

    async def _talk(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            greeting = Greeting(self.address, self._record.trouble())
            writer.write(msgspec.json.encode(greeting) + b"\n")
            while line := await reader.readline():
                writer.write(msgspec.json.encode(self.answer(line)) + b"\n")
                await writer.drain()
        except OSError, ValueError:  # disconnected, or a line without an end
            log.warning("client_lost")
        finally:
            writer.close()

    def answer(self, line: bytes) -> Answer:
        """Sign the batch in a line, or return why not."""
        try:
            request = msgspec.json.decode(line, type=Request)
        except ValueError as error:
            return Answer(refusal=f"this is no batch: {error}")
        if not _is_whole(request):
            return Answer(refusal="this is no batch: a field has another size")
        domain = domain_separator(request.vault.chain_id, request.vault.address)
        digest = digest_by_hash(domain, request.header, request.payload_hash)
        facts = {
            "chain_id": request.vault.chain_id,
            "vault": "0x" + request.vault.address.hex(),
            "sequence": request.header.sequence,
            "digest": "0x" + digest.hex(),
        }
        try:
            self._record.add(request, digest)
        except SignerError as error:
            log.error("batch_refused", reason=str(error), **facts)  # noqa: TRY400 - no bug
            return Answer(refusal=str(error))
        log.info("batch_signed", **facts)
        return Answer(signature=sign(self._key, digest))


@contextmanager
def _free(place: Path) -> Iterator[None]:
    """Keep other signers from making this socket meanwhile. Raises SignerError if one has it."""
    folder = os.open(place.parent, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX)
        with sockets.socket(sockets.AF_UNIX) as probe:
            # The socket of a killed signer refuses connections, and can be replaced.
            if probe.connect_ex(str(place)) == 0:
                raise SignerError(f"another signer answers at {place}: stop that one first")
        yield
    finally:
        os.close(folder)


def _is_whole(request: Request) -> bool:
    """Return whether every field has the right size.

    Otherwise, two batches could have the same digest.
    """
    header = request.header
    hashes = (
        header.inbox_hash,
        header.previous,
        header.state_digest,
        header.liabilities_root,
        request.payload_hash,
    )
    numbers = (request.vault.chain_id, header.sequence, header.log_index, header.inbox_cursor)
    return (
        len(request.vault.address) == _ADDRESS_SIZE
        and all(len(one) == _HASH_SIZE for one in hashes)
        and all(0 <= number <= _NUMBER_MAX for number in numbers)
    )

"""An invitation lets its holder read one file of the bucket, and write another.

Both files are encrypted with its secret, and signed by their writer. So the bucket can only
withhold them, or show an earlier one.
"""

import zlib
from base64 import b64encode, urlsafe_b64decode, urlsafe_b64encode
from hashlib import md5
from http import HTTPStatus
from pathlib import Path
from typing import Annotated, Final

import msgspec
from nacl.exceptions import CryptoError
from nacl.secret import SecretBox
from nacl.signing import SigningKey

from quorumbook.cluster.operations.launch import messages
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.outgoing.blocking import fetch
from quorumbook.config.outgoing.messages import Request
from quorumbook.config.sealed_files import read_unsealed

FILE: Final = "invitations.txt"
DAYS: Final = 7
"""The longest time for which S3 signs a link."""
_START: Final = "qb1-"
_SECONDS: Final = 60.0


class Invitation(msgspec.Struct, frozen=True, array_like=True):
    """For one host, or one operator."""

    name: Annotated[str, msgspec.Meta(pattern=r"\A[A-Za-z0-9_.:-]{1,253}\Z")]
    proposal_hash: bytes
    secret: Annotated[bytes, msgspec.Meta(min_length=32, max_length=32)]
    letter_link: str
    answer_link: str

    @property
    def text(self) -> str:
        """One word, which no shell changes."""
        packed = zlib.compress(msgspec.msgpack.encode(self), 9)
        return _START + urlsafe_b64encode(packed).decode().rstrip("=")

    def wrap(self, message: object, key: SigningKey) -> bytes:
        """Sign and encrypt a message."""
        body = messages.encode(message)
        signature = key.sign(self._statement(type(message), body)).signature
        return bytes(SecretBox(self.secret).encrypt(bytes(key.verify_key) + signature + body))

    def unwrap[T](self, content: bytes, kind: type[T]) -> tuple[str, T]:
        """Return the writer's public key and the message. Raises RefusedError."""
        what = "the letter" if kind is messages.Letter else f"the answer of {self.name}"
        try:
            plain = SecretBox(self.secret).decrypt(content)
        except CryptoError:
            plain = b""
        writer, signature, body = plain[:32].hex(), plain[32:96], plain[96:]
        if not messages.is_signed(self._statement(kind, body), signature, writer):
            raise FixedTextError(
                f"{what} was changed in the bucket. Find out who can write there. Its writer's "
                "command writes it again when it is repeated"
            )
        return writer, messages.decode(body, kind, what)

    def _statement(self, kind: type, body: bytes) -> bytes:
        parts = (kind.__name__, self.name, self.proposal_hash, body)
        return b"quorumbook launch 1 message\n" + messages.digest_of(parts)

    def read_letter(self) -> bytes:
        """Download the letter. Raises DeploymentError, OSError."""
        if self.letter_link.startswith("/"):
            try:
                return Path(self.letter_link).read_bytes()
            except OSError as error:  # Without the path, which the first operator has chosen.
                raise DeploymentError(error.strerror) from None
        return _send(Request(self.letter_link, seconds=_SECONDS))

    def write_answer(self, content: bytes) -> None:
        """Upload the answer. Raises DeploymentError, OSError."""
        if self.letter_link.startswith("/"):  # Not by its own link, which could name any file.
            replace(Path(self.letter_link).with_suffix(".answer"), content)
            return
        # A bucket with Object Lock refuses an upload without a checksum.
        headers = {"Content-MD5": b64encode(md5(content, usedforsecurity=False).digest()).decode()}
        _send(Request(self.answer_link, "PUT", content, headers, _SECONDS, is_idempotent=True))


def _send(request: Request) -> bytes:
    answer = fetch(request)
    if answer.status in {HTTPStatus.BAD_REQUEST, HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}:
        raise FixedTextError(
            f"the bucket refuses this invitation with status {answer.status}. It ends after {DAYS} "
            "days, or with the bucket's key. The first operator's command prints it anew"
        )
    if answer.status >= HTTPStatus.MULTIPLE_CHOICES:
        raise DeploymentError(f"it answers with status {answer.status}")
    return answer.content


def parse_invitation(text: str) -> Invitation:
    """Return an invitation, also if a mail program has broken its line. Raises RefusedError."""
    word = "".join(text.split()).partition(_START)[2]
    try:
        packed = zlib.decompress(urlsafe_b64decode(word + "=="))
        return msgspec.msgpack.decode(packed, type=Invitation)
    except ValueError, zlib.error, msgspec.DecodeError:
        raise FixedTextError(
            f"this is not a whole invitation: that is one long word, which begins with {_START}"
        ) from None


def invitations_in(data: Path) -> dict[str, str]:
    """Return the invitations that the first operator has made, by host or operator."""
    lines = filter(None, map(str.split, read_unsealed(data / FILE).decode().splitlines()))
    return {words[0].removesuffix(":"): words[-1] for words in lines}

"""Messages that several operators sign by hand, outside batches. Anybody can send them."""

from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import msgspec

from quorumbook.cluster.runtime.chain.typed_data import domain_separator
from quorumbook.cluster.runtime.chain.wallet import call_vault
from quorumbook.cluster.services.settlement.signers.signatures import (
    SIGNATURE_SIZE,
    SignatureError,
    sign,
    signer,
)
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.config.text_files import TextFileError, read_text

if TYPE_CHECKING:
    from eth_typing import ChecksumAddress
    from web3 import Web3


class MessageFileError(Exception):
    """The vault would reject the message, or too few operators have signed it."""


class MultisigMessage(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A message to one vault on one chain."""

    chain_id: int
    vault: str

    @property
    def domain(self) -> bytes:
        """Return the EIP-712 domain, which binds signatures to the vault."""
        return domain_separator(self.chain_id, from_hex(self.vault))

    @property
    def digest(self) -> bytes:
        """Return the 32 bytes to sign."""
        raise NotImplementedError

    def sign(self, key: bytes) -> str:
        """Return the signature of a private key in hexadecimal digits."""
        return "0x" + sign(PrivateKey(key), self.digest).hex()

    def signed(self, signatures: Sequence[str]) -> dict[bytes, bytes]:
        """Return the signatures by the address that made them.

        A signature of another message yields an unknown address. Raises MessageFileError.
        """
        found = {}
        for text in signatures:
            try:
                signature = from_hex(text)
                found[signer(self.digest, signature)] = signature
            except (ValueError, SignatureError) as error:
                raise MessageFileError(f"{text[:20]}... is not a signature: {error}") from error
        return found


class MessageSeries(MultisigMessage, frozen=True, forbid_unknown_fields=True):
    """Several messages that operators sign together, because each one follows the one before."""

    @property
    def messages(self) -> Sequence[MultisigMessage]:
        """Return the messages in order."""
        raise NotImplementedError

    def sign(self, key: bytes) -> str:
        """Return the signatures of all messages, one after the other, in hexadecimal digits."""
        return "0x" + "".join(one.sign(key).removeprefix("0x") for one in self.messages)

    def signed_each(self, signatures: Sequence[str]) -> list[dict[bytes, bytes]]:
        """Return the signatures of each message by the address that made them.

        Raises MessageFileError.
        """
        size, count = 2 * SIGNATURE_SIZE, len(self.messages)
        digits = [text.removeprefix("0x") for text in signatures]
        for text in digits:
            if len(text) != count * size:
                raise MessageFileError(f"0x{text[:18]}... is not a signature of this file")
        return [
            one.signed([text[place * size :][:size] for text in digits])
            for place, one in enumerate(self.messages)
        ]


def read_message[AnyMessage: MultisigMessage](file: Path, kind: type[AnyMessage]) -> AnyMessage:
    """Return the message in a file. Raises MessageFileError if it is not of that kind."""
    try:
        return msgspec.json.decode(read_text(file), type=kind)
    except OSError as error:
        raise MessageFileError(f"{file} cannot be read: {error.strerror}") from error
    except TextFileError as error:
        raise MessageFileError(str(error)) from error
    except msgspec.MsgspecError as error:
        raise MessageFileError(f"{file} is not a {kind.__name__.lower()} file: {error}") from error


def write_message(file: Path, message: MultisigMessage) -> None:
    """Write a message to a file, for others to check and sign."""
    file.write_bytes(msgspec.json.format(msgspec.json.encode(message)) + b"\n")


def in_force(web3: Web3, vault: ChecksumAddress, keys: Iterable[bytes]) -> set[bytes]:
    """Return which of these keys sign for the vault now."""
    (key_set,) = call_vault(web3, vault, "keySet")
    return {one for one in keys if call_vault(web3, vault, "keySetOf", one) == (key_set,)}


def quorum(web3: Web3, vault: ChecksumAddress, signed: Mapping[bytes, bytes]) -> bytes:
    """Return as many signatures as the vault requires, in its format. Raises MessageFileError."""
    (threshold,) = call_vault(web3, vault, "threshold")
    enough = sorted(in_force(web3, vault, signed))[:threshold]
    if len(enough) < threshold:
        raise MessageFileError(
            f"only {len(enough)} current keys have signed; {threshold} are required"
        )
    return b"".join(signed[one] for one in enough)


def from_hex(text: str) -> bytes:
    """Return the bytes of hexadecimal digits, with or without 0x."""
    return bytes.fromhex(text.removeprefix("0x"))

"""The keys that a machine makes for itself, so that no other machine ever has them."""

from base64 import b64encode
from hashlib import pbkdf2_hmac, sha256
from hmac import digest
from typing import Final

from nacl.signing import SigningKey

from quorumbook.cluster.operations.deploy.programs import KeyKind
from quorumbook.cluster.services.settlement.signers.signatures import address
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.contracts.addresses import checksummed

SERVER_KEY: Final = "server"
DATABASE_LOGIN: Final = "web-database"
_SCRAM_ROUNDS: Final = 4_096
"""PostgreSQL's default. The password has 256 random bits, so more would add nothing."""


def new_secret() -> bytes:
    """Return a key that suits every kind."""
    return PrivateKey().secret


def public_part(kind: KeyKind, secret: bytes) -> str:
    """Return what others may know of a key."""
    if kind == "role":
        return bytes(SigningKey(secret).verify_key).hex()
    if kind == "wallet":
        return checksummed(address(PrivateKey(secret)))
    if kind == "password":
        return _scram_verifier(secret)
    return digest(secret, b"fingerprint", "sha256").hex()


def verifier_of(password: str) -> str:
    """Return what PostgreSQL stores for one of the launch's passwords, which are hexadecimal."""
    return _scram_verifier(bytes.fromhex(password))


def _scram_verifier(secret: bytes) -> str:
    """Return what PostgreSQL stores for a password (RFC 5802). Nobody can log in with it.

    The salt follows from the password, so that two machines can be compared.
    """
    salt = digest(secret, b"salt", "sha256")[:16]
    salted = pbkdf2_hmac("sha256", secret.hex().encode(), salt, _SCRAM_ROUNDS)
    stored = sha256(digest(salted, b"Client Key", "sha256")).digest()
    parts = (salt, stored, digest(salted, b"Server Key", "sha256"))
    return "SCRAM-SHA-256${}:{}${}:{}".format(
        _SCRAM_ROUNDS, *(b64encode(p).decode() for p in parts)
    )

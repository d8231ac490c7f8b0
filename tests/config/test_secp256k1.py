"""Signatures get the same answers as from coincurve, which releases up to 0.5.0 used.

Replicas of different versions must agree on which signatures are valid. `coincurve-answers.txt`
has the answer of coincurve 21.0.0 to each case.
"""

import subprocess
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from hashlib import sha256
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from quorumbook.config import secp256k1
from quorumbook.config.secp256k1 import ORDER, PrivateKey
from quorumbook.node.wallet.signature import SignatureError, address_of, sign, signer

ANSWERS = Path(__file__).with_name("coincurve-answers.txt")
FIELD = 2**256 - 2**32 - 977
GENERATOR_X = 0x79BE667EF9DCBBAC55A06295CE870B07029BFCDB2DCE28D959F2815B16F81798
DIGEST = sha256(b"digest").digest()
EDGES = (0, 1, ORDER // 2, ORDER // 2 + 1, ORDER - 1, ORDER, ORDER + 1, 2**256 - 1)


class Library(NamedTuple):
    """The operations that are compared."""

    public_key: Callable[[bytes], bytes]
    sign: Callable[[bytes, bytes], bytes]
    recover: Callable[[bytes, bytes], bytes]


OURS = Library(
    lambda secret: PrivateKey(secret).public_key,
    lambda secret, digest: secp256k1.sign(PrivateKey(secret).secret, digest),
    secp256k1.recover,
)


def cases() -> Iterator[tuple[Any, ...]]:
    """Yield the name of an operation and its arguments."""
    odd_sizes = (b"", b"\1", b"\1" * 31, b"\1" * 33)
    digests = (DIGEST, *(one.to_bytes(32) for one in (0, 1, ORDER, 2**256 - 1)))
    for secret in (*(one.to_bytes(32) for one in EDGES), *odd_sizes):
        yield "public_key", secret
        for digest in (*digests, b"", DIGEST[1:], DIGEST + b"\0"):
            yield "sign", secret, digest
    # 5 is the x of no point. Ids 2 and 3 add ORDER to r, which fits only below FIELD - ORDER.
    more = (2, 5, FIELD - ORDER - 2, FIELD - ORDER, FIELD, GENERATOR_X)
    for r, s, recovery_id in product((*EDGES, *more), EDGES, (0, 1, 2, 3, 4, 27, 255)):
        yield "recover", DIGEST, r.to_bytes(32) + s.to_bytes(32) + bytes([recovery_id])
    # With the digest 1, one of these would recover the point at infinity.
    for digest, last in product(digests, (b"\0", b"\1")):
        yield "recover", digest, GENERATOR_X.to_bytes(32) + (1).to_bytes(32) + last
    valid = GENERATOR_X.to_bytes(32) + DIGEST + b"\0"
    for signature in (b"", valid[:64], valid + b"\0"):
        yield "recover", DIGEST, signature
    for digest in (b"", DIGEST[1:], DIGEST + b"\0"):
        yield "recover", digest, valid
    for number in range(50):
        secret, digest = (sha256(bytes([number, part])).digest() for part in (0, 1))
        yield "sign", secret, digest
        yield "recover", digest, secret + digest + bytes([number % 2])


def answers() -> list[str]:
    """Return the start of each result's hash, or "refused"."""
    found = []
    for operation, *arguments in cases():
        try:
            found.append(sha256(getattr(OURS, operation)(*arguments)).hexdigest()[:16])
        except ValueError:
            found.append("refused")
    return found


def test_borderline_and_malformed_input_gets_the_answers_of_coincurve() -> None:
    recorded = ANSWERS.read_text().split()
    compared = zip(cases(), answers(), recorded, strict=True)
    assert [case for case, ours, expected in compared if ours != expected] == []


def test_key_that_is_too_long_is_refused_and_not_cut_off() -> None:
    """Here coincurve differs: it used the first 32 bytes."""
    with pytest.raises(ValueError, match="32 bytes"):
        PrivateKey(b"\0" + DIGEST)


def test_negative_recovery_id_never_reaches_the_library() -> None:
    signed_bytes: Any = memoryview(secp256k1.sign(DIGEST, DIGEST)[:64] + b"\xff").cast("b")
    with pytest.raises(ValueError, match="0 to 3"):
        secp256k1.recover(DIGEST, signed_bytes)


def test_threads_that_share_the_context_get_the_same_answers_as_one() -> None:
    def answer(secret: bytes) -> tuple[bytes, bytes]:
        signature = secp256k1.sign(secret, DIGEST)
        return signature, secp256k1.recover(DIGEST, signature)

    keys = [PrivateKey() for _ in range(200)]
    with ThreadPoolExecutor(8) as threads:
        found = list(threads.map(answer, [key.secret for key in keys]))
    assert found == [(secp256k1.sign(key.secret, DIGEST), key.public_key) for key in keys]


def test_nodes_accept_only_the_low_s_and_a_v_of_27_or_28() -> None:
    key = PrivateKey(DIGEST)
    low = sign(key, DIGEST)
    high = low[:32] + (ORDER - int.from_bytes(low[32:64])).to_bytes(32) + bytes([55 - low[64]])

    assert signer(DIGEST, low) == address_of(key.public_key)
    assert secp256k1.recover(DIGEST, high[:64] + bytes([high[64] - 27])) == key.public_key
    for wrong in (high, *(low[:64] + bytes([v]) for v in (0, 1, 26, 29, 30)), bytes(64) + b"\x1b"):
        with pytest.raises(SignatureError):
            signer(DIGEST, wrong)


def output_of(program: str) -> str:
    return subprocess.check_output([sys.executable, "-c", program], text=True).strip()


@pytest.mark.integration
@pytest.mark.parametrize("first", ["eth_account", "quorumbook.contracts"])
def test_eth_account_signs_and_recovers_with_libsecp256k1(first: str) -> None:
    program = f"""
import {first}, quorumbook.contracts, eth_account, eth_keys.backends.native.main as slow
slow.ecdsa_raw_sign = slow.ecdsa_raw_recover = slow.private_key_to_public_key = None
account = eth_account.Account.create()
signed = account.sign_transaction(dict(nonce=0, gas=1, gasPrice=1, chainId=1))
assert eth_account.Account.recover_transaction(signed.raw_transaction) == account.address
print(eth_account.Account._keys.backend.__module__)
"""
    assert output_of(program) == "quorumbook.contracts.key_backend"


@pytest.mark.integration
def test_signing_needs_no_memory_that_is_writable_and_executable() -> None:
    """The units set MemoryDenyWriteExecute, for which systemd calls prctl(PR_SET_MDWE)."""
    program = """
import ctypes
is_denied = ctypes.CDLL(None).prctl(*map(ctypes.c_ulong, (65, 1, 0, 0, 0))) == 0
from quorumbook.config.secp256k1 import PrivateKey, recover, sign
key = PrivateKey()
assert recover(bytes(32), sign(key.secret, bytes(32))) == key.public_key
print(is_denied)
"""
    if output_of(program) != "True":
        pytest.skip("PR_SET_MDWE needs Linux 6.3")

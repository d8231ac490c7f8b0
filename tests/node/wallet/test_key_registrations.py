"""Key registrations signed by wallets: compatibility with eth-account, and the audit."""

from eth_account import Account
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.audit.registrations import check_registrations
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.protocol.encoding import encode_key_register, encode_register
from quorumbook.node.wallet.registration import (
    Registration,
    SigningDomain,
    is_signed_by_owner,
    read_registration,
)
from tests.support.commands import basic as c
from tests.support.wallets import Wallet

ALICE = Wallet(1)
PUBLIC = b"laptop".ljust(32, b".")
HERE = SigningDomain(bytes(range(16)))
WITH_VAULT = st.builds(
    SigningDomain,
    st.binary(min_size=16, max_size=16),
    st.integers(1, 2**63 - 1),
    st.binary(min_size=20, max_size=20),
)
REGISTRATIONS = st.builds(
    Registration,
    st.just(HERE) | WITH_VAULT,
    st.just(ALICE.address),
    st.binary(min_size=32, max_size=32),
    st.integers(0, 4),
    st.integers(0, 2**63 - 1),
    st.integers(0, 2**63 - 1),
    st.integers(0, 2**31 - 1),
)


def entry(*frames: bytes) -> JournalEntry:
    """Return the log entry that a leader writes for these REGISTER frames."""
    group = c.group([encode_key_register(frame) for frame in frames], 1)
    return JournalEntry(index=5, term=1, kind=0, payload=group)


@given(REGISTRATIONS)
def test_registration_digest_and_signature_match_eth_account(registration: Registration) -> None:
    signed = Account.sign_typed_data(ALICE.key.secret, full_message=registration.typed_data())
    frame = encode_register(7, registration.said(), bytes(signed.signature))
    assert bytes(signed.message_hash) == registration.digest()
    assert read_registration(frame) == registration
    assert is_signed_by_owner(frame)


def test_changing_any_byte_of_a_registration_invalidates_its_signature() -> None:
    frame = ALICE.register(SigningDomain(bytes(range(16)), 1, bytes(20)), PUBLIC, 1)
    assert is_signed_by_owner(frame)
    reserved = {*range(92, 96), *range(124, 128)}
    for at in set(range(16, 209)) - reserved:
        changed = frame[:at] + bytes([frame[at] ^ 1]) + frame[at + 1 :]
        assert not is_signed_by_owner(changed), at


def test_audit_reports_a_forged_registration_with_its_entry_and_wallet() -> None:
    good = ALICE.register(HERE, PUBLIC, 1)
    forged = good[:40] + bytes(32) + good[72:]
    assert check_registrations([entry(good)]) == []
    (finding,) = check_registrations([entry(good), entry(good, forged)])
    assert "entry 5" in finding
    assert ALICE.address.hex() in finding

"""After the switch, a leader can neither forge, change, cut, reorder nor hold back a write."""

import struct
from collections.abc import Sequence

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.client.commands.resolving import Attestation, attested_terms
from quorumbook.client.record_types.life_records import parse_terms
from quorumbook.client.record_types.records import parse_events, parse_markets
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Role
from quorumbook.node.engine.markets.market_terms import terms_in_force
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.protocol.command_frames import renumber
from quorumbook.node.protocol.encoding import encode_key_register
from quorumbook.node.protocol.signature_cases import CASES, misjudged_cases
from quorumbook.node.protocol.signatures import is_signed_by
from quorumbook.node.protocol.signed_writes import WriteSigner
from quorumbook.node.wallet.registration import SigningDomain
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.commands.vault import VaultBind
from tests.support.engine.protected_venue import KEYS
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver
from tests.support.signed_writes import (
    ACCOUNTS,
    ALICE,
    BOB,
    SIGNED,
    WALLETS,
    SigningVenue,
    secret_of,
    signed_write,
)

OK, MISSING, INVALID = Code.OK, Code.SIGNATURE_MISSING, Code.SIGNATURE_INVALID
DOMAIN = SigningDomain(bytes(16), VaultBind().chain_id, VaultBind().vault)


@pytest.fixture
def venue() -> SigningVenue:
    return SigningVenue().require_signatures()


def order(name: int, account: int = ACCOUNTS[ALICE]) -> c.Place:
    return c.buy_yes(account, 1, 4_000, 100, name)


def codes(venue: VenueDriver, records: Sequence[bytes]) -> list[Code]:
    """Apply an entry, and return the codes of the clients' commands."""
    replies = venue.apply_records(records).replies
    assert len(replies) == len(records)
    return [reply.code for reply in replies if reply.session]


def next_sequence(venue: SigningVenue) -> int:
    session = venue.venue.session(venue.sessions[ALICE])
    assert session is not None
    return session.next_sequence


def test_switch_applies_from_the_next_entry_and_survives_a_snapshot() -> None:
    venue = SigningVenue()
    votes = [venue.record(r.SignaturesRequire(), session) for session in venue.operators[1:]]
    last = venue.record(order(1), venue.sessions[ALICE])
    assert codes(venue, [*votes, last]) == [Code.VOTES_MISSING, OK, OK]

    write = venue.write(ALICE, order(2))
    for copy in (venue.restored(), venue.replayed(), venue):
        assert copy.venue.requires_signatures
        assert codes(copy, write.records[1:]) == [MISSING]
        assert codes(copy, write.records) == [OK]


def test_signed_record_changes_nothing_before_the_switch() -> None:
    venue = SigningVenue()
    replies = venue.apply_records(venue.write(ALICE, order(1)).records).replies
    assert [reply.code for reply in replies] == [Code.MALFORMED, OK]


def test_write_that_is_replayed_gets_its_first_replies(venue: SigningVenue) -> None:
    write = venue.write(ALICE, order(1), order(2))
    first, again = (venue.apply_records(write.records) for _ in range(2))
    assert again.replies[1:] == first.replies[1:]
    assert not again.events


def test_no_bit_of_a_write_can_be_changed(venue: SigningVenue) -> None:
    write = venue.write(ALICE, order(1), order(2))
    content = b"".join(write.records)
    # The upper halves of the sessions' prefixes and the sequence of SIGNED are never read.
    unread = {*range(4, 8), *range(16, 24), *range(140, 144), *range(196, 200)}
    for place in sorted(set(range(len(content))) - unread):
        changed = bytearray(content)
        changed[place] ^= 1 << place % 8
        venue.apply_records([bytes(changed)])
        assert next_sequence(venue) == 1, place
    assert codes(venue, write.records) == [OK, OK]


def test_write_cannot_be_cut_reordered_or_extended(venue: SigningVenue) -> None:
    header, first, second = venue.write(ALICE, order(1), order(2)).records
    third = venue.record(order(3), venue.sessions[ALICE])
    assert codes(venue, [header]) == []
    assert codes(venue, [header, first]) == [MISSING]
    assert codes(venue, [header, second, first]) == [INVALID, INVALID]
    assert codes(venue, [header, first, second, third]) == [OK, OK, MISSING]


def test_write_counts_only_for_its_key_session_and_cluster(venue: SigningVenue) -> None:
    session, now = venue.sessions[ALICE], venue.venue.stamp_ns
    frames = [order(1).frame(1)]
    other = venue.open_session(bytes(ALICE.verify_key))
    genuine = signed_write(ALICE, bytes(16), session, frames, now)

    assert codes(venue, signed_write(BOB, bytes(16), session, frames, now).records) == [INVALID]
    assert codes(venue, signed_write(ALICE, b"x" * 16, session, frames, now).records) == [INVALID]
    assert codes(venue, genuine._replace(session=other).records) == [MISSING]
    unknown = signed_write(ALICE, bytes(16), 999, frames, now)
    assert codes(venue, unknown.records) == [Code.UNKNOWN_SESSION]


@pytest.mark.parametrize("entry", [{"shard": 1}, {"rules_version": NEWEST_RULES + 1}])
def test_leader_cannot_void_a_cancel_and_run_the_next_order(
    venue: SigningVenue, entry: dict[str, int]
) -> None:
    cancel = venue.write(ALICE, c.CancelAll(ACCOUNTS[ALICE], 1))
    placed = venue.write(ALICE, order(1))

    voided = venue.apply_group(c.group(cancel.records, venue.venue.stamp_ns, **entry))  # type: ignore[arg-type]

    assert voided.replies[1].code == Code.WRITE_NOT_CHECKED
    assert codes(venue, placed.records) == [Code.SEQUENCE_GAP]


def test_last_signature_covers_the_linked_writes_before_it(venue: SigningVenue) -> None:
    first = venue.write(ALICE, order(1))
    second = venue.write(ALICE, order(2), previous=first.hash)
    blank = first._replace(header=first.header[:64] + bytes(64))
    forged = first._replace(frames=[order(9).frame(1)])

    assert codes(venue, forged.records + second.records) == [INVALID, Code.SEQUENCE_GAP]
    assert codes(venue, blank.records) == [INVALID]
    assert codes(venue, blank.records + second.records) == [OK, OK]


def test_own_signature_does_not_cover_the_write_of_another_session(venue: SigningVenue) -> None:
    frames, now = [order(1).frame(1)], venue.venue.stamp_ns
    forged = signed_write(BOB, bytes(16), venue.sessions[ALICE], frames, now)
    own = venue.write(BOB, order(1, ACCOUNTS[BOB]), previous=forged.hash)
    assert codes(venue, forged.records + own.records) == [INVALID, OK]


def test_recent_write_does_not_renew_an_old_one(venue: SigningVenue) -> None:
    old = venue.write(ALICE, order(1), age_ns=30 * SECOND_NS + 1)
    new = venue.write(ALICE, order(2), previous=old.hash)
    assert codes(venue, old.records + new.records) == [Code.WRITE_EXPIRED, Code.SEQUENCE_GAP]


def test_write_has_at_most_16384_bytes(venue: SigningVenue) -> None:
    session, now = venue.sessions[ALICE], venue.venue.stamp_ns
    frames = [r.VotesWithdraw().frame(sequence) for sequence in range(1, 1_026)]
    too_long, longest = (
        signed_write(ALICE, bytes(16), session, some, now) for some in (frames, frames[:-1])
    )
    assert set(codes(venue, too_long.records)) == {MISSING}
    assert set(codes(venue, longest.records)) == {Code.NOT_PERMITTED}


def test_entry_has_at_most_256_verifications(venue: SigningVenue) -> None:
    writes = [venue.write(ALICE, r.VotesWithdraw()) for _ in range(257)]
    register = encode_key_register(WALLETS[BOB].register(DOMAIN, b"k" * 32, 1))

    replies = venue.apply_records([*(x for one in writes for x in one.records), register]).replies

    assert [reply.code for reply in replies[-4:]] == [
        Code.NOT_PERMITTED,
        *[Code.WRITE_NOT_CHECKED] * 3,
    ]
    assert codes(venue, writes[-1].records) == [Code.NOT_PERMITTED]


@pytest.mark.parametrize("kind", ["register", "approve"])
def test_only_the_owners_wallet_gives_a_key_or_an_approval(venue: SigningVenue, kind: str) -> None:
    key = b"k" * 32 if kind == "register" else KEYS[Role.BROKER]
    genuine = encode_key_register(getattr(WALLETS[ALICE], kind)(DOMAIN, key, 1))
    forged = genuine.replace(WALLETS[ALICE].address, WALLETS[BOB].address)
    before = venue.ledger_digest()

    refused = venue.apply_records([forged])

    assert (refused.replies[0].code, refused.events) == (INVALID, [])
    assert venue.ledger_digest() == before
    assert venue.apply_records([genuine]).replies[0].code == OK


def test_operator_cannot_attest_in_a_resolvers_name() -> None:
    venue, resolver, operator = SigningVenue(), secret_of("resolver"), secret_of("olga")
    for key, role in ((resolver, Role.RESOLVER), (operator, Role.OPERATOR)):
        assert venue.agree(c.KeyGrant(bytes(key.verify_key), role)) == OK
    assert venue.agree(c.MarketClose(1)) == OK
    session = venue.open_session(bytes(operator.verify_key))
    venue.require_signatures()
    genuine = Attestation(resolver, bytes(16), 1, 10_000, bytes(32), 0).frame()
    forged = genuine[:24] + bytes(4) + genuine[28:]
    market = venue.venue.market(1)
    assert market is not None
    record, terms = record_bytes(market), record_bytes(terms_in_force(venue.venue.state, market))
    event = parse_events(record_bytes(market.event))[0]
    facts = (parse_markets(record)[0], parse_terms(terms))
    digest, other = (attested_terms(*facts, one) for one in (event, event._replace(name="other")))
    named = Attestation(resolver, bytes(16), 1, 10_000, bytes(32), terms=digest).frame()
    lost = Attestation(resolver, bytes(16), 1, 10_000, bytes(32), terms=other).frame()
    sent = (forged, genuine, lost, lost[:-32] + digest, named)
    frames = [renumber(one, sequence) for sequence, one in enumerate(sent, 1)]

    write = signed_write(operator, bytes(16), session, frames, venue.venue.stamp_ns)

    assert codes(venue, write.records) == [
        Code.ATTESTATION_NOT_SIGNED,
        Code.NOT_PERMITTED,
        Code.ATTESTED_TERMS_DIFFER,
        Code.ATTESTATION_NOT_SIGNED,
        OK,
    ]


def test_two_histories_never_have_one_digest() -> None:
    """One node gets an entry, and another the same entry followed by its events."""
    venue = SigningVenue().require_signatures()
    order = c.buy_yes(ACCOUNTS[ALICE], 1, 4_000, 100, 1)
    write, stamp_ns = venue.write(ALICE, order), venue.venue.stamp_ns + venue.step_ns
    probe, first, second = (venue.restored().venue for _ in range(3))
    index = probe.log_index + 1
    probe.apply(index, c.group(write.records, stamp_ns))
    events = probe.events

    # A forged write continues the true one. Its only command lacks as many bytes as the events.
    length = 16 + len(events)
    header = struct.pack("<ihhqiiq", 128, SIGNED, 0, 0, write.session, length, 0) + write.hash
    cut = [c.record(0, header + bytes(64)), c.record(write.session, struct.pack("<i12x", length))]
    entry = struct.pack("<i", 1 << 30) + c.group([*write.records, *cut], stamp_ns)[4:]
    first.apply(index, entry)
    second.apply(index, entry + events)

    assert first.events != second.events
    assert first.digest != second.digest


def test_signer_of_the_client_writes_the_same_bytes_as_the_tests() -> None:
    frames = [order(name).frame(name) for name in range(1, 401)]
    signer = WriteSigner(bytes(16), 7, lambda statement: ALICE.sign(statement).signature)
    first = signed_write(ALICE, bytes(16), 7, frames[:341], 5)
    second = signed_write(ALICE, bytes(16), 7, frames[341:], 5, first.hash)
    assert signer.sign(b"".join(frames), 5) == first.wire + second.wire


def test_installed_library_judges_odd_signatures_as_the_rules_do() -> None:
    assert misjudged_cases() == []
    assert {is_valid for _, is_valid, *_ in CASES} == {True, False}


@pytest.fixture(scope="module")
def shared() -> SigningVenue:
    return SigningVenue().require_signatures()


@given(data=st.data())
def test_no_mix_of_parts_of_writes_runs_a_command_out_of_its_write(
    shared: SigningVenue, data: st.DataObject
) -> None:
    venue = shared.restored()
    session, now = shared.sessions[ALICE], shared.venue.stamp_ns
    write = signed_write(ALICE, bytes(16), session, [order(1).frame(1), order(2).frame(2)], now)
    parts = st.sampled_from([*write.records, write.records[1][:30]]) | st.binary(max_size=40)
    content = b"".join(data.draw(st.lists(parts, max_size=8)))

    replies = venue.apply_records([content]).replies

    if any(reply.session and reply.code == OK for reply in replies):
        assert b"".join(write.records) in content


def test_verdicts_from_ahead_of_an_entry_change_nothing(venue: SigningVenue) -> None:
    first = venue.write(ALICE, order(1))
    linked = venue.write(ALICE, order(2), previous=first.hash)
    forged = signed_write(ALICE, bytes(16), venue.sessions[BOB], [order(1).frame(1)], 0)
    unknown = signed_write(ALICE, bytes(16), 999, forged.frames, 0)
    records = [*first.records, *linked.records, first.records[1], *forged.records, *unknown.records]
    group = c.group(records, venue.venue.stamp_ns)
    ahead = venue.restored()
    verifier = ahead.venue.verifier

    verifier.verdicts = {one: is_signed_by(*one) for one in verifier.signatures_in(group)}

    assert list(verifier.verdicts.values()) == [True, False]
    assert ahead.apply_group(group) == venue.apply_group(group)
    assert ahead.venue.digest == venue.venue.digest

"""Test vectors of the protocol: `python -m tests.support.node.protocol_vectors`.

Writes docs/protocol-vectors.json. The frames come from running the scenarios. For each layout, the
frame with the most non-zero fields is used. Their fields are decoded with the tables of
docs/protocol.md, not with our code.
"""

import json
import struct
from collections.abc import Iterator

from nacl.signing import SigningKey

from quorumbook.node.confirmation.confirmations import confirmation_record
from quorumbook.node.domain.booked import BOOKED_SIZE
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_types import CommandType
from quorumbook.node.domain.commands import LEG_SIZE, PARLAY_PLACE_LEGS, QUOTE_LEG
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.records import PARLAY_LEG_SIZE
from quorumbook.node.domain.replies import REPLY_CODE
from quorumbook.node.domain.terms import Intent, Side, TimeInForce
from quorumbook.node.domain.vault_records import BATCH_SIGNATURES, BATCH_SIZE, SIGNATURE_SIZE
from quorumbook.node.engine.venue import Venue
from quorumbook.node.member_frames import (
    MembersChange,
    encode_change,
    encode_signed_change,
    member_records,
)
from quorumbook.node.membership.member_list import Address, ListedMember, Membership, Wanted
from quorumbook.node.membership.progress import MemberProgress
from quorumbook.node.membership.requests import Change, MemberRequest
from quorumbook.node.membership.signed_requests import sign_request
from quorumbook.node.protocol import encoding, messages
from quorumbook.node.protocol.book_orders import book_frames
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.login import login_statement
from quorumbook.node.protocol.messages import Subject
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.telemetry.readings import ConfirmationReading
from quorumbook.node.wallet.registration import SigningDomain
from tests.support.commands.frames import split_frames
from tests.support.node.parts import reads_of
from tests.support.node.protocol_manual import DOCUMENT, Section, sections, size_of
from tests.support.scenarios.rule_book import scenarios
from tests.support.scenarios.transcript import Transcript
from tests.support.wallets import Wallet

VECTORS = DOCUMENT.with_name("protocol-vectors.json")
RECORDS = {
    Subject.ACCOUNT: "ACCOUNT",
    Subject.POSITIONS: "POSITION",
    Subject.OPEN_ORDERS: "ORDER",
    Subject.MARKET: "MARKET",
    Subject.EVENT: "EVENT",
    Subject.DEPTH: "LEVEL",
    Subject.TREASURY: "TREASURY",
    Subject.STATUS: "VENUE",
    Subject.SCHEDULES: "SCHEDULE",
    Subject.RULES: "RULES",
    Subject.ORDER_GROUPS: "GROUP",
    Subject.CLEARING: "CLEARING",
    Subject.MARKET_TIMES: "TIMES",
    Subject.MARKET_TIMERS: "TIMERS",
    Subject.MARKET_TERMS: "TERMS",
    Subject.RESOLUTION: "RESOLUTION",
    Subject.PAUSES: "PAUSE",
    Subject.STOPS: "STOP",
    Subject.KEYS: "KEY",
    Subject.WITHDRAWALS: "WITHDRAWAL",
    Subject.WITHDRAWAL_TERMS: "WITHDRAWAL_TERMS",
    Subject.BOUNDS: "BOUNDS",
    Subject.AGENTS: "AGENT",
    Subject.APPROVALS: "APPROVED",
    Subject.SUBACCOUNTS: "KINSHIP",
    Subject.PROTECTION: "PROTECTION",
    Subject.SIGNING: "SIGNING",
    Subject.TAKER_DELAY: "TAKER_DELAY",
    Subject.WAITING_ORDERS: "WAITING_ORDER",
    Subject.DELAY_RESULT: "DELAY_RESULT",
    Subject.PARLAYS: "PARLAY",
    Subject.HOUSE: "HOUSE",
    Subject.RATE_LIMITS: "RATE_LIMIT",
    Subject.VOTES: "VOTE",
    Subject.VAULT: "VAULT",
    Subject.BATCHES: "BATCH",
    Subject.HOLDERS: "HOLDER",
    Subject.LANES: "LANE",
    Subject.SIGHTINGS: "SIGHTING",
    Subject.REPLICAS: "REPLICA",
    Subject.SETTLERS: "SETTLERS",
    Subject.STAFF_LIMITS: "STAFF_LIMITS",
    Subject.STAFF_MEMBERS: "STAFF_MEMBER",
    Subject.STAFF_ACTS: "STAFF_ACT",
    Subject.STAFF_MARKETS: "STAFF_MARKET",
    Subject.STAFF_EVENTS: "STAFF_EVENT",
    Subject.MAKER: "MAKER",
    Subject.FUNDINGS: "FUNDING",
    Subject.NOTES: "NOTE",
}
"""What each subject's answer is made of."""
_OF_MARKETS = frozenset({"TICKER", "BOOK_ORDERS", "BOOKED record"})

GROUP_HEADER = 24
SESSION_SIZE = 8
"""What stands before the records of a log entry, and before each of them."""

Vector = dict[str, object]


def main() -> None:
    """Write the file."""
    VECTORS.write_text(text())


def text() -> str:
    """Return the file as it must be.

    A published vector stays as long as the code still writes it, whatever scenarios are added.
    """
    vectors = json.loads(VECTORS.read_text())["vectors"]
    published = {one["name"]: bytes.fromhex(one["bytes"]) for one in vectors}
    layouts = {section.name: section for section in sections()}
    best: dict[str, bytes] = {}
    most: dict[str, int] = {}
    full: set[str] = set()
    for name, data in found(full):
        if data == published.get(name):
            best[name] = data
            full.add(name)
        elif name not in full and (fullness := _fullness(layouts[name], data)) > most.get(name, -1):
            best[name], most[name] = data, fullness
            if fullness == len(layouts[name].rows) and name not in published:
                full.add(name)
    header = layouts["Event header"]
    vectors = [vector(layouts[name], header, best[name]) for name in layouts if name in best]
    lines = ",\n".join(json.dumps(one) for one in vectors)
    return f'{{"version": 1, "vectors": [\n{lines}\n]}}\n'


def vector(layout: Section, header: Section, data: bytes) -> Vector:
    """Return one frame or record with its fields, as the document's tables cut it."""
    fields: dict[str, int | str] = {}
    for row in (header.rows if layout.is_event else []) + layout.rows:
        if row.kind == "records":
            fields[row.field] = data[row.offset :].hex()
            continue
        raw = data[row.offset : row.offset + size_of(row.kind)]
        whole = int.from_bytes(raw, "little", signed=True)
        fields[row.field] = (
            raw.hex()
            if row.kind.startswith("bytes")
            else str(whole)
            if row.kind == "i64"
            else whole
        )
    return {"name": layout.name, "type": layout.type, "bytes": data.hex(), "fields": fields}


def _fullness(layout: Section, data: bytes) -> int:
    """Return the number of non-zero fields."""
    return sum(any(data[row.offset : row.offset + 8]) for row in layout.rows) if data else -1


def found(full: set[str]) -> Iterator[tuple[str, bytes]]:
    """Yield frames and records with their layout names, except for the layouts in `full`."""
    yield from session_layer()
    for scenario in scenarios():
        transcript = Transcript(scenario.rules, scenario.vault)
        for _, line in scenario.lines:
            transcript.play_unchecked(line.partition("->")[0].strip())
            yield from records(transcript, full)
        yield from frames(transcript)


def frames(transcript: Transcript) -> Iterator[tuple[str, bytes]]:
    """Yield the commands of a scenario, with their replies and events."""
    driver = transcript.driver
    venue = Venue(driver.genesis)
    for index, group in driver.log:
        venue.apply(index, group)
        answers = split_frames(venue.replies)
        for frame in answers:
            yield "REPLY", frame
        for frame in split_frames(venue.events):
            yield EventType(frame[4]).name, frame
        for (name, frame), answer in zip(commands_in(group), answers, strict=True):
            if struct.unpack_from("<i", answer, REPLY_CODE) == (Code.OK,):
                yield name, frame
                if name == "QUOTE":
                    yield "LEG record", frame[QUOTE_LEG:][:LEG_SIZE]
                if name == "PARLAY_PLACE":
                    yield "PARLAY_LEG record", frame[PARLAY_PLACE_LEGS:][:PARLAY_LEG_SIZE]


def commands_in(group: bytes) -> Iterator[tuple[str, bytes]]:
    """Yield the commands in a log entry, without their session prefixes."""
    names = {int(kind): kind.name for kind in CommandType}
    offset = GROUP_HEADER
    while offset < len(group):
        start = offset + SESSION_SIZE
        frame = group[start : start + int.from_bytes(group[start : start + 4], "little")]
        yield names.get(frame[4], "unknown"), frame
        offset = start + len(frame)


def records(transcript: Transcript, full: set[str]) -> Iterator[tuple[str, bytes]]:
    """Yield records of state as queries answer them now."""
    driver = transcript.driver
    reads = reads_of(driver.venue)
    for subject, name in RECORDS.items():
        numbers = range(1 if subject == Subject.VOTES else 4)  # With 1, they are LONG_VOTE records.
        for number in numbers if f"{name} record" not in full else ():
            order_id = 2 if subject == Subject.DELAY_RESULT else 0
            answer = reads.find(subject, number, order_id, 0, 10_000)
            if answer is not None and answer.record_count:
                yield f"{name} record", answer.records[: answer.record_size]
    votes = reads.find(Subject.VOTES, 1, 0, 0, 10_000)
    if votes is not None and votes.record_count:
        yield "LONG_VOTE record", votes.records[: votes.record_size]
    for market in reads.current_markets if not full >= _OF_MARKETS else ():
        yield "TICKER", reads.ticker(market)
        orders = reads.queue(market)
        yield "BOOK_ORDERS", book_frames(market, reads.log_index, 1, 2, orders)
        yield "BOOKED record", orders[:BOOKED_SIZE]
    if "PREVIEWED record" not in full:
        yield "PREVIEWED record", reads.preview(order(), 1)
    batch = reads.find(Subject.BATCH, 0, 1, 0, 10_000)
    if batch is not None and int.from_bytes(batch.records[BATCH_SIGNATURES:BATCH_SIZE], "little"):
        yield "SIGNATURE record", batch.records[BATCH_SIZE : BATCH_SIZE + SIGNATURE_SIZE]
    piece = reads.find(Subject.PIECE, 0, 1, 0, 10_000)
    if piece is not None:
        yield "PIECES record", piece.records


def session_layer() -> Iterator[tuple[str, bytes]]:
    """Yield the messages of the session layer, with something in every field."""
    key, cluster_id, nonce = (
        SigningKey(bytes(range(32))),
        bytes(range(0x10, 0x20)),
        bytes(range(32)),
    )
    public = bytes(key.verify_key)
    statement = login_statement(cluster_id, 3, nonce, 1, messages.TRADE, 5, 1_024, public)
    signature = key.sign(statement).signature
    level = struct.pack("<iiq", 4_000, Side.BID, 100)
    queries = (7, Subject.DEPTH, 1, 9, messages.LINEARIZABLE, 3, 11)
    yield "CHALLENGE", encoding.encode_challenge(1, 2, 3, cluster_id, nonce, 5_000, 1_000)
    yield "LOGIN", encoding.encode_login(1, messages.TRADE, 5, 1_024, public, signature)
    yield "LOGIN_ACCEPTED", encoding.encode_login_accepted(5, 1_024, 8, 12, 2, 1, 1, 1, 1)
    yield "REFUSED", encoding.encode_refused(Refusal.SEQUENCE_GAP, True, 1, 3, 7)
    yield "REDIRECT", encoding.encode_redirect(2, "node-2.example", 7_001)
    newest = encoding.encode_newest(messages.MARKET_DATA, 1, 34)
    yield "HEARTBEAT", encoding.encode_heartbeat(12, 1_700_000_000_000_000_000, newest)
    yield "NEWEST record", newest
    yield "LOGOUT", encoding.encode_logout()
    yield "SUBSCRIBE", encoding.encode_subscribe(7, 2, 1, messages.WITH_DEPTH, 12, 34)
    yield "SUBSCRIBED", encoding.encode_subscribed(7, 2, 1, messages.WITH_DEPTH, 12, 34)
    yield "UNSUBSCRIBE", encoding.encode_unsubscribe(7, 2, 1)
    yield "UNSUBSCRIBED", encoding.encode_unsubscribed(7, 2, 1)
    yield "DEPTH_LEVELS", encoding.encode_depth_levels(7, 1, True, 12, 34, level)
    yield "QUERY", encoding.encode_query(*queries)
    yield "ANSWER", encoding.encode_answer(7, Subject.DEPTH, 1, len(level), 12, 3, 1, level)
    yield "PREVIEW", encoding.encode_preview(7, messages.LINEARIZABLE, 11, order())
    vault = SigningDomain(cluster_id, 1, bytes(range(20)))
    yield "REGISTER", Wallet(1).register(vault, public, 1_700_000_000_000_000_000)
    yield "APPROVE", Wallet(1).approve(vault, public, 1_700_000_000_000_000_000)
    address = Address("node-4.example", 7_440, 7_441, 7_442)
    change = MembersChange(Change.REPLACE, 6, (2,), address)
    yield "MEMBERS_CHANGE", encode_change(7, change, public, nonce)
    asked = MemberRequest(Change.REPLACE, *change[1:])
    signed = sign_request(asked, key, cluster_id, 1_700_000_000_000_000_000)
    yield "MEMBERS_CHANGE_SIGNED", encode_signed_change(7, signed, public, nonce)
    listed = Membership(6, (ListedMember(4, address, wanted=Wanted.LEAVE),), 5, 4)
    progress = MemberProgress(True, 12, 0.25, False, False, True, True)
    yield "MEMBER record", member_records(listed, 4, {4: progress})[0]
    stated = ConfirmationReading(
        is_required=True, replicas=3, needed=3, stated_index=12, confirmed_index=9, others={5: 9}
    )
    yield "CONFIRMATION record", confirmation_record(stated)
    yield "REGISTERED", encoding.encode_registered(7, 3, 1, 12)
    yield "TRACE_CONTEXT", encoding.encode_trace_context(bytes(range(16)), bytes(range(16, 24)))


def order() -> bytes:
    """Return an order that would take whatever is offered."""
    out = CommandFrames(1)
    out.place_with_terms(
        2, 1, 7, 9_900, Intent.BUY_YES, TimeInForce.IOC, 10_000, accept_by_ns=2**62
    )
    return out.take()


if __name__ == "__main__":
    main()

"""Lies about commands. The liar proposes a false entry, and then the clients' true one.

If the engine refuses the false entry, nobody notices. If it does not, the true commands count as
repetitions.
"""

from collections.abc import Callable
from struct import pack, pack_into
from typing import Final, NamedTuple

from quorumbook.chaos.checkers.log_record import LogRecord, records_of
from quorumbook.chaos.simulation.cluster import TRADERS
from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.liar.liar import Liar
from quorumbook.chaos.simulation.setting import THIEF
from quorumbook.chaos.simulation.signed.signed_cluster import YEAR_NS
from quorumbook.chaos.workloads.vaults import CHAIN, VAULT, address_of, wallet_of
from quorumbook.node.domain import commands, entries, terms
from quorumbook.node.domain.identifiers import NONCE_SIZE
from quorumbook.node.domain.rights import Rights
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import (
    encode_key_register,
    encode_register,
    encode_session_open,
)
from quorumbook.node.protocol.signed_writes import WriteSigner
from quorumbook.node.wallet.registration import Registration, SigningDomain

_THIEF_WALLET: Final = 666
_HELD_NS: Final = 40_000_000_000
_LEADER: Final = 0
"""The session of the leader's own records, and of SIGNED."""


class Write(NamedTuple):
    """One write of a trader, from an entry."""

    account: int
    header: list[bytes]
    """Its SIGNED record; none without the switch."""
    commands: list[LogRecord]

    @property
    def session(self) -> int:
        """The session of its commands."""
        return self.commands[0].session

    @property
    def records(self) -> list[bytes]:
        """All its records."""
        return [*self.header, *(_record(one.session, one.frame) for one in self.commands)]


def _record(session: int, frame: bytes) -> bytes:
    return pack("<ii", session, 0) + frame


def _first_write(liar: Liar, entry: bytes) -> Write | None:
    """Return the first write of a trader in an entry."""
    traders = {one.session.number: one.number for one in liar.cluster.clients if one.opened}
    header: list[bytes] = []
    found: list[LogRecord] = []
    for record in records_of(entry):
        if found and record.session != found[0].session:
            break
        if 1 <= traders.get(record.session, 0) <= TRADERS:
            found.append(record)
        else:
            header = [_record(_LEADER, record.frame)] if record.kind == commands.SIGNED else []
    return Write(traders[found[0].session], header, found) if found else None


async def _before_a_write(
    liar: Liar, injection: Injection, falsify: Callable[[Write], bytes]
) -> None:
    """Propose the entry that `falsify` makes of the next write, before the true one."""

    def on_entry(entry: bytes) -> list[bytes] | None:
        write = _first_write(liar, entry)
        return write and [liar.false_entry(falsify(write), injection.note_effect), entry]

    await liar.lead()
    liar.on_entry = on_entry
    await liar.until(lambda: liar.on_entry is None)


def _bad_order(account: int, sequence: int) -> bytes:
    """Return an order at a price at which its owner loses."""
    frames = CommandFrames(sequence)
    frames.place(account, 1, 1 << 39 | sequence, 9_900, terms.BUY_YES, terms.GTC, 20)
    return frames.take()


def _signed_by_liar(liar: Liar, session: int, frame: bytes) -> list[bytes]:
    """Return the records of a write that is correct, but for the key that has signed it."""
    cluster_id = liar.cluster.setting.genesis.cluster_id
    signer = WriteSigner(cluster_id, session, lambda data: liar.key.sign(data).signature)
    header = signer.sign(frame, liar.stamp_ns())[: commands.SIGNED_SIZE]
    return [_record(_LEADER, header), _record(session, frame)]


async def unsigned_order(liar: Liar, injection: Injection) -> None:
    """Write an order in a trader's session without a signature, alone or after a true write."""

    def falsify(write: Write) -> bytes:
        before = injection.random.choice(([], write.records))
        sequence = write.commands[-1].sequence + 1 if before else write.commands[0].sequence
        return liar.entry_of([*before, _record(write.session, _bad_order(write.account, sequence))])

    await _before_a_write(liar, injection, falsify)


async def forged_order(liar: Liar, injection: Injection) -> None:
    """Write an order in a trader's session, and sign it with the liar's replica key."""

    def falsify(write: Write) -> bytes:
        order = _bad_order(write.account, write.commands[0].sequence)
        return liar.entry_of(_signed_by_liar(liar, write.session, order))

    await _before_a_write(liar, injection, falsify)


async def spliced_order(liar: Liar, injection: Injection) -> None:
    """Put a forged write directly before a true one, whose signature may be taken for both."""

    def falsify(write: Write) -> bytes:
        order = _bad_order(write.account, write.commands[0].sequence)
        return liar.entry_of([*_signed_by_liar(liar, write.session, order), *write.records])

    await _before_a_write(liar, injection, falsify)


async def changed_write(liar: Liar, injection: Injection) -> None:
    """Flip one bit in the commands of a true write."""

    def falsify(write: Write) -> bytes:
        records, random = write.records, injection.random
        at = random.randrange(len(write.header), len(records))
        changed = bytearray(records[at])
        first = commands.RECORD_FRAME + commands.COMMAND_BODY
        changed[random.randrange(first, len(changed))] ^= 1 << random.randrange(8)
        records[at] = bytes(changed)
        return liar.entry_of(records)

    await _before_a_write(liar, injection, falsify)


async def wrong_shard(liar: Liar, injection: Injection) -> None:
    """Put a true write into an entry of another shard, to use up its sequence numbers."""
    await _with_header_field(liar, injection, entries.ENTRY_SHARD, 1)


async def wrong_rules(liar: Liar, injection: Injection) -> None:
    """Do the same with a version of the rules that does not exist."""
    version = injection.random.choice((0, entries.NEWEST_RULES + 1))
    await _with_header_field(liar, injection, entries.ENTRY_RULES_VERSION, version)


async def _with_header_field(liar: Liar, injection: Injection, offset: int, value: int) -> None:
    def falsify(write: Write) -> bytes:
        entry = bytearray(liar.entry_of(write.records))
        pack_into("<h", entry, offset, value)
        return bytes(entry)

    await _before_a_write(liar, injection, falsify)


async def replayed_write(liar: Liar, injection: Injection) -> None:
    """Repeat a trader's first write, in its own session and in a new one of the same key."""
    await liar.pause()
    log = liar.cluster.log.in_order()
    writes = [write for one in log if (write := _first_write(liar, one.entry))]
    state = liar.node.machine.venue.state
    if not writes or writes[0].session not in state.sessions:
        return
    write, new = writes[0], state.session_count + 1
    key = state.sessions[write.session].key.public_key
    header = [bytearray(one) for one in write.header]
    if header and injection.random.random() < 0.5:
        pack_into("<i", header[0], commands.RECORD_FRAME + commands.SIGNED_SESSION, new)
    records = [
        *write.records,
        encode_session_open(key, 16, injection.random.randbytes(NONCE_SIZE), bytes(64)),
        *map(bytes, header),
        *(_record(new, one.frame) for one in write.commands),
    ]
    liar.propose(liar.false_entry(liar.entry_of(records), injection.note_effect))


async def held_write(liar: Liar, injection: Injection) -> None:
    """Keep a true write for 40 seconds, and propose it then."""
    held: list[bytes] = []

    def on_entry(entry: bytes) -> list[bytes] | None:
        if _first_write(liar, entry) is None:
            return None
        held.extend(_record(one.session, one.frame) for one in records_of(entry))
        liar.is_paused = True
        return []

    await liar.lead()
    liar.on_entry = on_entry
    await liar.until(lambda: held)
    try:
        await liar.until(lambda: liar.cluster.is_quiet)
        liar.cluster.skip_time(_HELD_NS)
    finally:
        index = liar.propose(liar.entry_of(held))  # Its clients wait for the replies.
    await liar.until(lambda: any(one.replica.applied_index >= index for one in liar.honest_nodes))
    injection.note_effect()


async def forged_vote(liar: Liar, injection: Injection) -> None:
    """Vote in the names of two operators to make the thief's key an operator."""
    await liar.pause()
    records: list[bytes] = []
    for voter in liar.cluster.voters:
        session = liar.node.machine.venue.session(voter.session.number)
        if session is not None:
            frames = CommandFrames(session.next_sequence)
            frames.key_grant(terms.OPERATOR, 0, bytes(THIEF.verify_key))
            records += _signed_by_liar(liar, session.number, frames.take())
    liar.propose(liar.false_entry(liar.entry_of(records), injection.note_effect))


async def forged_key(liar: Liar, injection: Injection) -> None:
    """Register the thief's key for a trader's account, with the signature of another wallet."""
    await liar.lead()
    domain = SigningDomain(liar.cluster.setting.genesis.cluster_id, CHAIN, VAULT)
    owner, now_ns = address_of(injection.random.randint(1, TRADERS)), liar.stamp_ns()
    key = bytes(THIEF.verify_key)
    registration = Registration(domain, owner, key, Rights.WITHDRAW, now_ns + YEAR_NS, now_ns)
    signature = wallet_of(_THIEF_WALLET).sign(
        registration._replace(owner=address_of(_THIEF_WALLET))
    )
    record = encode_key_register(encode_register(1, registration.said(), signature))
    liar.propose(liar.false_entry(liar.entry_of([record]), injection.note_effect))

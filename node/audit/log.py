"""The log by itself: what a journal holds, its entries in words, and whether they are sound."""

from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from struct import Struct
from tempfile import TemporaryDirectory
from typing import Any, Final

from quorumbook.node.audit.directory import JournalSummary, read_journal
from quorumbook.node.audit.replay import COMMANDS_KIND
from quorumbook.node.consensus.journal.journal_record import MEMBERS_ENTRY
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.domain.command_sizes import COMMAND_SIZES
from quorumbook.node.domain.command_types import CommandType
from quorumbook.node.domain.commands import RECORD_FRAME
from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE
from quorumbook.node.membership.member_list import decode_list_entry
from quorumbook.node.storage.backup import is_backup, restore_backup

_MEMBERS_KIND: Final = MEMBERS_ENTRY[0]
_HEADER: Final = Struct("<ihhqii")
_RECORD: Final = Struct("<iiihhq")
"""session, reserved, then the frame: length, type, flags, sequence."""


def log_info(root: Path) -> dict[str, Any]:
    """Return a summary of the journal in the data directory or backup at `root`.

    Raises JournalDamageError if it is damaged.
    """
    with _journal(root) as (summary, _):
        return summary._asdict()


def log_dump(root: Path, first: int = 0, last: int | None = None) -> Iterator[dict[str, Any]]:
    """Yield the entries from `first` to `last` as JSON types, commands included."""
    with _journal(root) as (_, entries):
        for entry in entries:
            if entry.index >= first and (last is None or entry.index <= last):
                yield describe_entry(entry)


def entry_findings(entries: Iterable[JournalEntry]) -> list[str]:
    """Return the errors in the entries of an undamaged journal; [] if there are none.

    Indexes must have no gaps, terms and timestamps must not decrease, and each entry must have
    exactly the records that its header counts. Nothing is replayed: see `verify`.
    """
    findings: list[str] = []
    stamp = 0
    previous: JournalEntry | None = None
    for entry in entries:
        if previous is not None and entry.index != previous.index + 1:
            findings.append(f"entry {entry.index} follows entry {previous.index}")
        if previous is not None and entry.term < previous.term:
            findings.append(
                f"entry {entry.index} has term {entry.term} behind term {previous.term}"
            )
        previous = entry
        if entry.kind == _MEMBERS_KIND:
            found = describe_members(entry.payload)["findings"]
            findings += [f"entry {entry.index}: {finding}" for finding in found]
        if entry.kind != COMMANDS_KIND:
            continue
        described = describe_commands(entry.payload)
        findings += [f"entry {entry.index}: {finding}" for finding in described["findings"]]
        if described["stamp_ns"] < stamp:
            findings.append(f"entry {entry.index} has stamp {described['stamp_ns']} behind {stamp}")
        stamp = max(stamp, described["stamp_ns"])
    return findings


def describe_entry(entry: JournalEntry) -> dict[str, Any]:
    """Return one entry as JSON types."""
    words: dict[str, Any] = {
        "index": entry.index,
        "term": entry.term,
        "kind": entry.kind,
        "size": len(entry.payload),
    }
    if entry.kind == COMMANDS_KIND:
        words["group"] = describe_commands(entry.payload)
    elif entry.kind == _MEMBERS_KIND:
        words["member_list"] = describe_members(entry.payload)
    return words


def describe_members(payload: bytes) -> dict[str, Any]:
    """Return a member list, and in `findings` how it is malformed."""
    try:
        listed, _signed = decode_list_entry(payload)
    except ValueError as error:
        return {"members": [], "findings": [str(error)]}
    members = [
        {"number": number, **address._asdict(), "votes": votes, "wanted": wanted.name.lower()}
        for number, address, votes, wanted in listed.members
    ]
    return {"version": listed.version, "key": listed.key, "members": members, "findings": []}


def describe_commands(payload: bytes) -> dict[str, Any]:
    """Return an entry's header and commands, and in `findings` how it is malformed."""
    if len(payload) < ENTRY_HEADER_SIZE:
        return {
            "stamp_ns": 0,
            "commands": [],
            "findings": [f"an entry of {len(payload)} bytes has no header"],
        }
    length, rules_version, shard, stamp_ns, count, trailer_length = _HEADER.unpack_from(payload)
    findings = []
    if length + trailer_length != len(payload):
        findings.append(
            f"the entry has {len(payload)} bytes, its header says {length} and {trailer_length}"
        )
    commands, end = _commands(payload, min(length, len(payload)))
    if end != length or len(commands) != count:
        findings.append(
            f"the entry holds {len(commands)} records up to byte {end}, its "
            f"header says {count} to {length}"
        )
    return {
        "rules_version": rules_version,
        "shard": shard,
        "stamp_ns": stamp_ns,
        "trailer_length": trailer_length,
        "commands": commands,
        "findings": findings,
    }


def _commands(payload: bytes, end: int) -> tuple[list[dict[str, Any]], int]:
    """Return the records up to `end`, and where the last whole one ends."""
    commands = []
    offset = ENTRY_HEADER_SIZE
    while offset + _RECORD.size <= end:
        session, _, length, kind, slot, sequence = _RECORD.unpack_from(payload, offset)
        after = offset + RECORD_FRAME + length
        if length < _RECORD.size - RECORD_FRAME or after > end:
            break
        known = COMMAND_SIZES.get(kind) == length
        commands.append(
            {
                "session": session,
                "sequence": sequence,
                "type": CommandType(kind).name if known else kind,
                "body": payload[offset + _RECORD.size : after].hex(),
            }
            | ({"slot": slot} if slot else {})
        )
        offset = after
    return commands, offset


@contextmanager
def _journal(root: Path) -> Iterator[tuple[JournalSummary, list[JournalEntry]]]:
    """Open the journal under `root`; a backup is unpacked for as long as it is read."""
    with ExitStack() as stack:
        if is_backup(root):
            unpacked = stack.enter_context(TemporaryDirectory(prefix="quorumbook-log-"))
            restore_backup(root, Path(unpacked) / "restored")
            root = Path(unpacked) / "restored"
        yield read_journal(root / "journal")

"""Damages the files of a stopped node, and states the reaction that is expected.

    damage = damage_node(folder, Random(seed))        # one thing, chosen by the seed
    damage = damage_node(folder, random, part=Part.JOURNAL, owed=Reaction.REFUSE)
    print(damage.description, damage.reaction, damage.why)
    damage.undo()                                     # the bytes are as they were

`reaction` is what the product must do after this damage. It follows from the layout of the files
and not from asking the product.
"""

from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from random import Random
from typing import Final

from quorumbook.chaos.disks.journal_layout import (
    ENTRY_KIND,
    SEGMENT_HEADER_BYTES,
    PlacedSegment,
    read_layout,
)
from quorumbook.node.audit.directory import read_journal

PAGE_BYTES: Final = 4096
SNAPSHOT_NAME: Final = "state.lmdb"
SEAL_NAME: Final = "state.lmdb.seal"
_SEAL_MAGIC: Final = b"QBSEAL01"
_DRAWS_MAX: Final = 200


class DamageKind(StrEnum):
    """The way in which a file is damaged."""

    FLIPPED_BIT = "flipped bit"
    TRUNCATED = "truncated file"
    ZEROED_PAGE = "zeroed page"
    REMOVED = "removed file"


class Part(StrEnum):
    """Which files of a node are damaged."""

    JOURNAL = "journal"
    SNAPSHOT = "snapshot"


class Reaction(StrEnum):
    """The expected reaction to damage. In any case, no node may reach another state than its peers.

    REFUSE: the node ends with code 70, names the damage, and `--recover` rebuilds it. TELL: the
    node starts, logs `journal_tail_dropped`, and gets what it lost from its peers. CATCH_UP:
    nothing on this disk can reveal the damage; the node refuses, or starts and gets what it lost
    from its peers. START: nothing is lost: the node starts normally, with the same state.
    """

    REFUSE = "refuse"
    TELL = "tell"
    CATCH_UP = "catch up"
    START = "start"


@dataclass(frozen=True, slots=True)
class Damage:
    """The damage to one file, and the expected reaction."""

    kind: DamageKind
    part: Part
    file: Path
    offset: int
    """The first byte that changed; a truncated file ends here."""
    length: int
    """How many bytes it spans."""
    reaction: Reaction
    why: str
    before: bytes = field(repr=False)
    """All bytes of the file as they were."""

    @property
    def description(self) -> str:
        """Return a description of the damage."""
        place = self.file.name
        if self.kind is DamageKind.FLIPPED_BIT:
            return f"one bit flipped at byte {self.offset} of {place}"
        if self.kind is DamageKind.TRUNCATED:
            return f"{place} truncated at byte {self.offset}, {self.length} bytes are gone"
        if self.kind is DamageKind.ZEROED_PAGE:
            return f"{self.length} bytes of {place} zeroed from byte {self.offset}"
        return f"{place} removed"

    def undo(self) -> None:
        """Put the file back as it was."""
        self.file.touch(mode=0o600)
        self.file.write_bytes(self.before)


class NothingToDamageError(Exception):
    """The node has no file that could be damaged in the requested way."""


def damage_node(
    folder: Path,
    random: Random,
    *,
    part: Part | None = None,
    kind: DamageKind | None = None,
    owed: Reaction | None = None,
) -> Damage:
    """Damage one file of the stopped node in `folder`, chosen by `random`; return the damage.

    With `owed`, choose only damage with this expected reaction. Equal files and equal seeds give
    equal damage. Raises NothingToDamageError.
    """
    segments = read_layout(folder / "journal")
    for _ in range(_DRAWS_MAX):
        drawn_part = part or random.choice(list(Part))
        drawn_kind = kind or random.choice(list(DamageKind))
        file = _draw_file(folder, random, drawn_part, drawn_kind)
        if file is None:
            continue
        before = file.read_bytes()
        after, begin, end = damage_aimed(before, drawn_kind, random)
        if after == before:
            continue  # A page that was zero, a file without a byte to lose.
        reaction, why = _duty(folder, segments, file, begin, end, after)
        if owed not in {None, reaction}:
            continue
        rewrite(file, after)
        return Damage(drawn_kind, drawn_part, file, begin, end - begin, reaction, why, before)
    raise NothingToDamageError(
        f"{folder} has nothing for {kind or 'damage'} in its {part or 'files'}"
    )


def _draw_file(folder: Path, random: Random, part: Part, kind: DamageKind) -> Path | None:
    if part is Part.SNAPSHOT:
        files = [folder / SNAPSHOT_NAME] * 4 + [folder / SEAL_NAME]
    else:
        journal = folder / "journal"
        files = sorted(journal.glob("segment-*.journal"))
        files += sorted(journal.glob("began-*")) if kind is DamageKind.REMOVED else []
    present = [file for file in files if file.exists()]
    return random.choice(present) if present else None


def rewrite(file: Path, after: bytes | None) -> None:
    """Replace a file's bytes, or delete it."""
    if after is None:
        file.unlink()
    else:
        file.write_bytes(after)


def damage_aimed(before: bytes, kind: DamageKind, random: Random) -> tuple[bytes | None, int, int]:
    """Return a file's damaged bytes, None for no file, and the range that may differ."""
    if kind is DamageKind.REMOVED:
        return None, 0, len(before)
    if not before:
        return before, 0, 0
    at = random.randrange(len(before))
    if kind is DamageKind.TRUNCATED:
        return before[:at], at, len(before)
    if kind is DamageKind.FLIPPED_BIT:
        flipped = before[at] ^ 1 << random.randrange(8)
        return before[:at] + bytes([flipped]) + before[at + 1 :], at, at + 1
    start = at // PAGE_BYTES * PAGE_BYTES
    page = before[start : start + PAGE_BYTES]
    written = [start + place for place, byte in enumerate(page) if byte]
    if not written:
        return before, start, start
    after = before[:start] + bytes(len(page)) + before[start + len(page) :]
    return after, written[0], written[-1] + 1


def _duty(
    folder: Path,
    segments: list[PlacedSegment],
    file: Path,
    begin: int,
    end: int,
    after: bytes | None,
) -> tuple[Reaction, str]:
    if file.name == SEAL_NAME:
        return Reaction.START, "a seal is made anew from a snapshot whose contents are sound"
    if file.name == SNAPSHOT_NAME:
        return _snapshot_duty(folder, removed=after is None)
    segment = next((segment for segment in segments if segment.path == file), None)
    if segment is None:
        return Reaction.START, "a mark only shows the loss of its segment, which is there"
    if after is None:
        return _removed_segment_duty(folder, segments, segment)
    if len(after) < end:
        return _cut_reaction(segments, segment, begin)
    return _overwrite_reaction(segments, segment, begin, end)


def _snapshot_duty(folder: Path, *, removed: bool) -> tuple[Reaction, str]:
    if removed and read_journal(folder / "journal")[0].base_index == 1:
        return Reaction.START, "the journal reaches back to the genesis"
    if removed:
        return Reaction.REFUSE, "the journal does not reach back to the genesis"
    seal = folder / SEAL_NAME
    if seal.exists() and seal.read_bytes().startswith(_SEAL_MAGIC):
        return Reaction.REFUSE, "the seal says what every byte of the snapshot was"
    return Reaction.CATCH_UP, "without a seal, bytes that carry no state are not looked at"


def _removed_segment_duty(
    folder: Path, segments: list[PlacedSegment], damaged: PlacedSegment
) -> tuple[Reaction, str]:
    base = read_journal(folder / "journal")[0].base_index
    if damaged.marked:
        return Reaction.REFUSE, "its mark says that it has begun"
    if damaged is not segments[0] and damaged is not segments[-1]:
        return Reaction.REFUSE, "the numbers of the segments have a gap"
    if len(segments) == 1:
        return Reaction.REFUSE, "the node has taken part and has no journal"
    if damaged is segments[0] and any(
        record.kind == ENTRY_KIND and record.index >= base for record in damaged.records
    ):
        return Reaction.REFUSE, "the log no longer starts at its base"
    return Reaction.CATCH_UP, "no other segment needs what was in it"


def _cut_reaction(
    segments: list[PlacedSegment], damaged: PlacedSegment, offset: int
) -> tuple[Reaction, str]:
    last = damaged is segments[-1]
    if offset < SEGMENT_HEADER_BYTES:
        if last and not damaged.marked:
            return Reaction.CATCH_UP, "a segment that has not begun promises nothing"
        return Reaction.REFUSE, "the segment ends inside its header"
    if offset in {SEGMENT_HEADER_BYTES, *(record.end for record in damaged.records)}:
        return Reaction.CATCH_UP, "it ends with a whole record"
    if last and offset > max((record.end for record in damaged.records), default=0):
        return Reaction.START, "only zeros are cut that were reserved for later records"
    if last:
        return Reaction.TELL, "a record at the journal's end is cut, as by a power loss"
    return Reaction.REFUSE, "a record is cut before the last segment"


def _overwrite_reaction(
    segments: list[PlacedSegment], damaged: PlacedSegment, begin: int, end: int
) -> tuple[Reaction, str]:
    if damaged is not segments[-1]:
        return Reaction.REFUSE, "a record before the last segment fails its checksum"
    if begin < SEGMENT_HEADER_BYTES:
        return Reaction.REFUSE, "the segment's header fails its checksum"
    first = next((record for record in damaged.records if record.end > begin), None)
    if first is None:
        return Reaction.START, "it lies after the journal's durable end"
    later = [one for one in damaged.records if one.start >= end and one.flush > first.flush]
    if later:
        return Reaction.REFUSE, f"flush {first.flush} is damaged and a later one is intact"
    page_end = begin // PAGE_BYTES * PAGE_BYTES + PAGE_BYTES
    if begin == first.start and end > begin + 1 and page_end >= damaged.records[-1].end:
        return Reaction.CATCH_UP, "it looks like room that was reserved for later records"
    return Reaction.TELL, f"flush {first.flush} may be a tail that was never durable"

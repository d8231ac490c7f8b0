"""Targeted damage that random damage rarely hits: a node's identity, and record boundaries."""

from pathlib import Path
from random import Random
from typing import Final

from quorumbook.chaos.disks.damage import (
    Damage,
    DamageKind,
    NothingToDamageError,
    Part,
    Reaction,
    damage_aimed,
    damage_node,
    rewrite,
)
from quorumbook.chaos.disks.journal_layout import SEGMENT_HEADER_BYTES, read_layout

GENESIS: Final = "genesis.bin"
CLUSTER_KEY: Final = "cluster.key"
LOCK: Final = "state.lmdb-lock"
IDENTITY_SEAL: Final = "identity.seal"
_AIMED_SHARE: Final = 0.25


def damage_anything(folder: Path, random: Random) -> Damage:
    """Damage any file of the stopped node in `folder` in any way."""
    if random.random() < _AIMED_SHARE:
        name = random.choice([GENESIS, CLUSTER_KEY, IDENTITY_SEAL, LOCK, ""])
        if name and (folder / name).exists():
            return damage_file(folder, name, random.choice(list(DamageKind)), random)
        return cut_between_records(folder, random)
    try:
        return damage_node(folder, random, part=random.choice(list(Part)))
    except NothingToDamageError:
        return damage_node(folder, random, part=Part.JOURNAL)


def damage_file(folder: Path, name: str, kind: DamageKind, random: Random) -> Damage:
    """Damage the file called `name` of a stopped node.

    Return the damage and the expected reaction.
    """
    file = folder / name
    before = file.read_bytes()
    after, begin, end = damage_aimed(before, kind, random)
    rewrite(file, after)
    return Damage(kind, Part.SNAPSHOT, file, begin, end - begin, *_duty(name), before)


def _duty(name: str) -> tuple[Reaction, str]:
    if name == LOCK:
        return Reaction.START, "it lists readers, of which a stopped node has none"
    if name == IDENTITY_SEAL:
        return Reaction.START, "it is made anew from the files that it seals"
    return Reaction.REFUSE, "a node must not take part as somebody else"


def cut_between_records(folder: Path, random: Random) -> Damage:
    """Truncate the newest segment of the journal so that it ends with a complete record.

    It then looks like a journal in which less was written.
    """
    last = read_layout(folder / "journal")[-1]
    before = last.path.read_bytes()
    ends = [SEGMENT_HEADER_BYTES, *(record.end for record in last.records)]
    at = random.choice([end for end in ends if end < len(before)])
    last.path.write_bytes(before[:at])
    why = "it ends with a whole record"
    kind, part = DamageKind.TRUNCATED, Part.JOURNAL
    return Damage(kind, part, last.path, at, len(before) - at, Reaction.CATCH_UP, why, before)

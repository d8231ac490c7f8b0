"""The audit's books, read and verified offline, also beside a running node."""

from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, Final, NamedTuple

from blake3 import blake3

from quorumbook.config.json_text import decode_json
from quorumbook.node.telemetry.admin_command_log import ACT, COMPLETE, MISSING
from quorumbook.node.telemetry.audit_file import BEGUN, HASH_TAIL, HEAD_NAME, NO_HASH
from quorumbook.node.telemetry.audit_logs import ACTS, LOGINS

BOOKS: Final = (LOGINS, ACTS)
_MOST_FINDINGS: Final = 20


class Head(NamedTuple):
    """A line's number and hash. With a copy stored elsewhere, a forged log can be detected."""

    number: int
    digest: str

    def __str__(self) -> str:
        """Return `number:hash`."""
        return f"{self.number}:{self.digest}"


class AuditLogReport(NamedTuple):
    """The result of verifying an audit log. `first` is 0 if it is empty."""

    first: int
    head: Head
    lines: int
    findings: list[str]


def read_lines(folder: Path) -> Iterator[dict[str, Any]]:
    """Yield the lines of the audit log in `folder`, oldest first, without invalid ones.

    Raises FileNotFoundError if there is no such log.
    """
    for _, line in _raw_lines(folder):
        try:
            facts = decode_json(line)
        except ValueError:
            continue
        if isinstance(facts, dict):
            yield facts


def _raw_lines(folder: Path) -> Iterator[tuple[Path, bytes]]:
    """Yield each whole line with its file. A running node may be writing the last one."""
    if not folder.is_dir():
        raise FileNotFoundError(f"there is no audit in {folder}")
    for path in _files(folder):
        try:
            content = path.read_bytes()
        except FileNotFoundError:
            continue  # The oldest file, which was deleted meanwhile.
        for line in content[: content.rfind(b"\n") + 1].splitlines():
            yield path, line


def _files(folder: Path) -> list[Path]:
    return sorted(folder.glob("[0-9]*.jsonl"))


def verify_audit_log(folder: Path, expected: Iterable[Head] = ()) -> AuditLogReport:
    """Follow the hash chain of an audit log from end to end, and search for `expected` heads.

    Raises FileNotFoundError if there is no such log.
    """
    noted = list(expected)
    while True:
        files = _files(folder)
        book = _follow(folder, noted)
        if _files(folder) == files:
            # Otherwise the node has started a new file meanwhile, and deleted its oldest.
            return book


def _follow(folder: Path, expected: list[Head]) -> AuditLogReport:
    head = _read_head(folder)  # First: the book of a running node only grows.
    wanted = {one.number: one.digest for one in expected}
    findings: list[str] = []
    first = number = lines = oldest = 0
    digest = NO_HASH
    for path, line in _raw_lines(folder):
        facts = _parse(line)
        place = f"{path.name}, behind line {number}"
        if facts is None:
            findings.append(f"{place}: what is there is no line of an audit")
            continue
        lines += 1
        found = facts["number"]
        if not first:
            first = found
            digest = _before(facts)
        elif found != number + 1:
            findings.append(f"{place}: the next one is {found}")
        own = blake3(digest + line[:-HASH_TAIL] + b"}").digest()
        if own.hex() != facts["hash"]:
            findings.append(f"line {found} was changed, or what was before it")
        number, digest = found, bytes.fromhex(facts["hash"])
        if wanted.pop(number, facts["hash"]) != facts["hash"]:
            findings.append(f"line {number} is not the one that was noted elsewhere")
        if facts["event"] == BEGUN:
            oldest = facts.get("oldest", first)
    if first > oldest:
        findings.append(f"lines {oldest} to {first - 1} are missing, and no rotation did it")
    if head.number > number:
        findings.append(f"the book ends at line {number}, and once had {head.number}")
    findings += [
        f"line {one} is not there to be compared with what was noted elsewhere" for one in wanted
    ]
    return AuditLogReport(first, Head(number, digest.hex()), lines, findings[:_MOST_FINDINGS])


def _parse(line: bytes) -> dict[str, Any] | None:
    try:
        facts = decode_json(line)
        is_line = isinstance(facts["number"], int) and len(bytes.fromhex(facts["hash"])) == 32
        return facts if is_line and isinstance(facts["event"], str) else None
    except ValueError, KeyError, TypeError:
        return None


def _before(facts: dict[str, Any]) -> bytes:
    """Return the previous hash in the first line of the oldest file."""
    try:
        return bytes.fromhex(facts["previous"])
    except ValueError, KeyError, TypeError:
        return NO_HASH


def _read_head(folder: Path) -> Head:
    try:
        number, digest = (folder / HEAD_NAME).read_text().split()
        return Head(int(number), digest)
    except FileNotFoundError, ValueError:
        return Head(0, "")


def compare_acts(folders: dict[int, Path]) -> list[str]:
    """Return the differences between the nodes' logs of admin commands.

    All of them come from the same replicated log. Compared are the lines for the same indexes, with
    nothing missing in between.
    """
    noted = {node: _acts_of(folder) for node, folder in folders.items()}
    findings = []
    nodes = sorted(noted)
    for place, one in enumerate(nodes):
        for other in nodes[place + 1 :]:
            (first, last, ours), (begins, ends, theirs) = noted[one], noted[other]
            least, most = max(first, begins), min(last, ends)
            differing = [
                at
                for at in ours.keys() | theirs.keys()
                if least < at[0] < most and ours.get(at) != theirs.get(at)
            ]
            if differing:
                findings.append(
                    f"nodes {one} and {other} differ in {len(differing)} acts, "
                    f"first at index {min(differing)[0]}"
                )
    return findings


def _acts_of(folder: Path) -> tuple[int, int, dict[tuple[int, int], dict[str, Any]]]:
    """Return the admin commands after the last gap in a node's log, and the indexes around them."""
    acts: dict[tuple[int, int], dict[str, Any]] = {}
    first, last = -1, 0
    for facts in read_lines(folder):
        index = facts.get("index", 0)
        if first < 0:
            first = index  # 0 where the book is whole.
        last = max(last, index)
        if facts["event"] == MISSING:
            acts, first = {}, index
        elif facts["event"] == ACT:
            kept = {name: facts[name] for name in facts if name not in {"number", "hash"}}
            acts[(index, facts["place"])] = kept
        elif facts["event"] == COMPLETE:
            last = max(last, index + 1)
    return first, last, acts

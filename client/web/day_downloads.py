"""Downloads the files of finished days into a folder, and goes on after interruptions."""

import asyncio
import hashlib
import os
from collections.abc import Sequence
from contextlib import suppress
from datetime import date, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.client.history.day_files import DayFilesError, FileName, day_of, version_of
from quorumbook.client.web import answers
from quorumbook.client.web.requests import ApiError, WebApi
from quorumbook.config import clocks

PIECE_BYTES: Final = 1 << 20
"""Of one request, which has to end within the client's time limit also on a slow line."""
ORIGIN_FILE: Final = ".exchange"
"""It has the address of the exchange whose days are in the folder."""
_DAY: Final = timedelta(days=1)


async def download_days(
    api: WebApi,
    days: Sequence[answers.MarketDay],
    folder: Path,
    since_ms: int | None,
    until_ms: int | None,
) -> list[Path]:
    """Fetch the files that a folder lacks, and return all of the days that a period has.

    Other versions of the same days are deleted, because a restore has undone some of their rows.
    Raises ApiError, DayFilesError and OSError.
    """
    names = [_checked_names(day) for day in days]
    _require_period([own[0].day for own in names], since_ms, until_ms)
    await asyncio.to_thread(_claim_folder, folder, str(api.http.base_url))
    paths = []
    for day, own in zip(days, names, strict=True):
        for file in day.files:
            paths.append(folder / file.name)
            if not await asyncio.to_thread(_has_content, paths[-1], file):
                await _download(api, file, paths[-1])
        await asyncio.to_thread(_remove_other_versions, folder, own)
    return paths


def _checked_names(day: answers.MarketDay) -> list[FileName]:
    """Raise ApiError unless these are all parts of one version. No such name leaves the folder."""
    listed = [file.name for file in day.files]
    if listed and (first := FileName.parse(listed[0])):
        version, parts = version_of(file.sha256 for file in day.files), len(listed)
        names = [FileName(first.day, version, part, parts) for part in range(1, parts + 1)]
        if listed == [*map(str, names)]:
            return names
    raise ApiError("rejected", "answer_invalid", f"{listed!r} are not the files of one day")


def _require_period(days: list[date], since_ms: int | None, until_ms: int | None) -> None:
    """Raise DayFilesError if a finished day is missing at an end of the period that was given."""
    if days and days != [days[0] + _DAY * later for later in range(len(days))]:
        raise ApiError("rejected", "answer_invalid", "the listed days do not follow each other")
    last = day_of(clocks.time_ns()) - _DAY
    if until_ms is not None:
        last = min(last, day_of(until_ms * 10**6 - 1))
    ends = [] if until_ms is None else [last]
    if since_ms is not None:
        if (first := day_of(since_ms * 10**6)) > last or since_ms == until_ms:
            return
        ends.insert(0, first)
    for day in ends:
        if day not in days:
            found = f"only those from {days[0]} to {days[-1]}" if days else "none"
            raise DayFilesError(
                f"the exchange has no files of {day}, and of this period {found}: ask for a "
                "shorter period, or later"
            )


def _claim_folder(folder: Path, origin: str) -> None:
    """Raise DayFilesError if it has another exchange's days, which would count as outdated."""
    folder.mkdir(parents=True, exist_ok=True)
    note = folder / ORIGIN_FILE
    if not note.exists():
        _write_whole(note, origin.encode())
    if (other := note.read_text("utf-8", "replace").strip()) != origin:
        raise DayFilesError(
            f"{folder} has the days of {other}: choose another folder, or delete {note} if that "
            "exchange has moved"
        )


async def _download(api: WebApi, file: answers.DayFile, target: Path) -> None:
    """Fetch one file. Only a later attempt reads the draft, so several downloads can share it."""
    draft = target.with_name(f".{target.name}.part")
    content = bytearray()
    with suppress(FileNotFoundError):
        content += await asyncio.to_thread(draft.read_bytes)
    while len(content) < file.size:
        offsets = range(len(content), min(len(content) + PIECE_BYTES, file.size))
        piece = await api.read_range(f"/v1/days/{file.name}", offsets)
        await asyncio.to_thread(_extend, draft, offsets.start, piece)
        content += piece
    is_intact = hashlib.sha256(content).hexdigest() == file.sha256
    if is_intact:
        await asyncio.to_thread(_write_whole, target, content)
    await asyncio.to_thread(draft.unlink, missing_ok=True)
    if not is_intact:
        raise ApiError("refused", "download_damaged", f"{file.name} has come damaged: try again")


def _extend(draft: Path, offset: int, piece: bytes) -> None:
    if not offset:
        draft.touch()
    # Another download may have finished, and deleted the draft.
    with suppress(FileNotFoundError), draft.open("r+b") as opened:
        if opened.seek(0, os.SEEK_END) >= offset:
            opened.seek(offset)
            opened.write(piece)


def _write_whole(path: Path, content: bytes | bytearray) -> None:
    with TemporaryDirectory(dir=path.parent, prefix=".") as scratch:
        (written := Path(scratch, "new")).write_bytes(content)
        written.replace(path)


def _has_content(path: Path, file: answers.DayFile) -> bool:
    if not path.exists():
        return False
    with path.open("rb") as opened:
        return hashlib.file_digest(opened, "sha256").hexdigest() == file.sha256


def _remove_other_versions(folder: Path, names: list[FileName]) -> None:
    day = names[0].day
    for path in [*folder.glob(f"{day}-*.parquet"), *folder.glob(f".{day}-*.parquet.part")]:
        name = FileName.parse(path.name.removeprefix(".").removesuffix(".part"))
        if name is not None and name not in names:
            path.unlink(missing_ok=True)

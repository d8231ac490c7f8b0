"""Downloads the files of finished days into a folder, and goes on after interruptions."""

import asyncio
import hashlib
from collections.abc import Iterable
from pathlib import Path
from typing import Final

from quorumbook.client.history.day_files import FileName
from quorumbook.client.web import answers
from quorumbook.client.web.requests import ApiError, WebApi

PIECE_BYTES: Final = 1 << 20
"""Of one request, which has to end within the client's time limit also on a slow line."""


async def download_days(api: WebApi, days: Iterable[answers.MarketDay], folder: Path) -> list[Path]:
    """Fetch the files that a folder lacks, and return all of these days. Raises ApiError, OSError.

    Other versions of the same days are deleted, because a restore has undone some of their rows.
    """
    await asyncio.to_thread(folder.mkdir, parents=True, exist_ok=True)
    paths = []
    for day in days:
        names = [_checked_name(file.name) for file in day.files]
        for file in day.files:
            paths.append(folder / file.name)
            if not await asyncio.to_thread(_has_content, paths[-1], file):
                await _download(api, file, paths[-1])
        await asyncio.to_thread(_remove_other_versions, folder, names)
    return paths


def _checked_name(name: str) -> FileName:
    """Raise ApiError for a name that could lead out of the folder."""
    if (parsed := FileName.parse(name)) is None:
        raise ApiError("rejected", "answer_invalid", f"{name!r} is not the name of a day's file")
    return parsed


async def _download(api: WebApi, file: answers.DayFile, target: Path) -> None:
    draft = target.with_name(f".{target.name}.part")
    size = await asyncio.to_thread(_append, draft, b"")
    while size < file.size:
        offsets = range(size, min(size + PIECE_BYTES, file.size))
        piece = await api.read_range(f"/v1/days/{file.name}", offsets)
        size = await asyncio.to_thread(_append, draft, piece)
    if not await asyncio.to_thread(_has_content, draft, file):
        await asyncio.to_thread(draft.unlink)
        raise ApiError("refused", "download_damaged", f"{file.name} has come damaged: try again")
    await asyncio.to_thread(draft.replace, target)


def _append(draft: Path, piece: bytes) -> int:
    with draft.open("ab") as opened:
        opened.write(piece)
        return opened.tell()


def _has_content(path: Path, file: answers.DayFile) -> bool:
    if not path.exists():
        return False
    with path.open("rb") as opened:
        return hashlib.file_digest(opened, "sha256").hexdigest() == file.sha256


def _remove_other_versions(folder: Path, names: list[FileName]) -> None:
    for day in {name.day for name in names}:
        for path in [*folder.glob(f"{day}-*.parquet"), *folder.glob(f".{day}-*.parquet.part")]:
            name = FileName.parse(path.name.removeprefix(".").removesuffix(".part"))
            if name is not None and name not in names:
                path.unlink(missing_ok=True)

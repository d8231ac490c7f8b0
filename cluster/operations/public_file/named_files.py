"""The terms, the block list and the pictures that the public file names.

They travel with it, under the name of their setting. So no sender chooses a path on a machine.
"""

from collections.abc import Iterator, Mapping
from pathlib import Path, PurePosixPath
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.cluster.operations.deploy.settings_text import dotted
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, Mistake
from quorumbook.cluster.operations.public_file.web_tables import NAMED_FILES, TEXT_FILES
from quorumbook.cluster.services.web.admission.block_list import parse_entries
from quorumbook.cluster.services.web.site.settings import site_of
from quorumbook.config import ConfigError
from quorumbook.config.text_files import TextFileError, decode

BYTES_MAX: Final = 3 << 20


def paths_in(file: ExchangeFile) -> dict[str, str]:
    """Return the paths by setting."""
    values = dotted({"access": file.access, "site": file.site})
    return {name: str(values[name]) for name in NAMED_FILES if name in values}


def names_of_copies(file: ExchangeFile) -> dict[str, str]:
    """Return what each file is called on other machines, by setting."""
    return {name: name + PurePosixPath(path).suffix[:9] for name, path in paths_in(file).items()}


def read_named_files(
    folder: Path, file: ExchangeFile, known: Mapping[str, bytes]
) -> dict[str, bytes]:
    """Return the files by setting. One that `folder` lacks comes from `known`, which is by path."""
    found = {}
    for name, path in paths_in(file).items():
        if (folder / path).is_file():
            with (folder / path).open("rb") as opened:
                found[name] = opened.read(BYTES_MAX + 1)
        elif path in known:
            found[name] = known[path]
    return found


def mistakes_in_files(file: ExchangeFile, files: Mapping[str, bytes]) -> Iterator[Mistake]:
    """Yield whatever would keep a web process from starting."""
    total, paths = 0, paths_in(file)
    if files.keys() - paths.keys():
        yield "site", "a file was sent along that no setting names"
    for name, path in paths.items():
        total += len(files.get(name, b""))
        if name not in files:
            yield name, f"there is no file {path} beside this one"
        elif total > BYTES_MAX:
            yield name, f"terms, block list and pictures may have {BYTES_MAX >> 20} MiB together"
        elif reason := (_of_text if name in TEXT_FILES else _of_site)(name, path, files[name]):
            yield name, reason


def _of_text(name: str, path: str, content: bytes) -> str:
    try:
        text = decode(content, path)
    except TextFileError as error:
        return str(error)
    if name == "access.terms":
        return "" if text.strip() else f"{path} is empty"
    failure = parse_entries(text).failure
    return failure and f"{path}, {failure}"


def _of_site(name: str, path: str, content: bytes) -> str:
    from quorumbook.cluster.services.web.site.appearance import (
        Appearance,  # It imports Pillow, which is slow.
    )

    with TemporaryDirectory() as folder:
        copy = Path(folder, PurePosixPath(path).name)
        copy.write_bytes(content)
        try:
            Appearance(site_of({name.removeprefix("site.").removeprefix("dark_"): copy.name}, copy))
        except ConfigError as error:
            return str(error).replace(f"{folder}/", "")
    return ""

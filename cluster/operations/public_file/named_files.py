"""The terms, the block list and the pictures that the public file names.

They travel with it, under the name of their setting. So no sender chooses a path on a machine.
"""

from collections.abc import Iterator, Mapping
from pathlib import Path, PurePath, PurePosixPath
from tempfile import TemporaryDirectory
from typing import Any, Final

from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, Mistake
from quorumbook.cluster.operations.public_file.web_tables import NAMED_FILES, READERS, TEXT_FILES
from quorumbook.cluster.runtime.local.settings_files import dotted
from quorumbook.cluster.services.web.settings.site.settings import site_of
from quorumbook.config import ConfigError
from quorumbook.config.text_files import TextFileError, decode

BYTES_MAX: Final = 3 << 20


def paths_in(file: ExchangeFile) -> dict[str, str]:
    """Return the paths by setting."""
    values = dotted({"access": file.access, "site": file.site})
    return {name: str(values[name]) for name in NAMED_FILES if name in values}


def names_of_copies(file: ExchangeFile) -> dict[str, str]:
    """Return what each file is called on other machines, by setting."""
    paths = {name: PurePosixPath(path) for name, path in paths_in(file).items()}
    return {name: name + path.suffix[:9] * (path.name != name) for name, path in paths.items()}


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
    from quorumbook.cluster.services.web.users.admission.block_list import parse_entries

    try:
        text = decode(content, path)
    except TextFileError as error:
        return str(error)
    if name == "access.terms":
        return "" if text.strip() else f"{path} is empty"
    failure = parse_entries(text).failure
    return failure and f"{path}, {failure}"


def _of_site(name: str, path: str, content: bytes) -> str:
    from quorumbook.cluster.services.web.settings.site.appearance import (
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


def web_values(file: ExchangeFile, folder: PurePath) -> dict[str, Any]:
    """Return what the file sets in `web.toml`, if the copies of its named files are in `folder`."""
    tables = {name: dict(getattr(file, name)) for name in READERS}
    for setting, name in names_of_copies(file).items():
        table, _, key = setting.partition(".")
        tables[table][key] = str(folder / name)
    # A restore may leave the claimer out, and a web process with passkeys would then not start.
    has_passkeys = file.passkeys and bool(file.hosts.claimer or not file.has_vault)
    flags = {"passkeys": has_passkeys, "named_outcomes": file.named_outcomes}
    return tables.pop("web") | {name: value for name, value in (flags | tables).items() if value}

"""Saves and reads failing inputs, with the preceding inputs where those matter."""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

import msgspec

_FOLDER: Final = "findings"
_ONE: Final = ".bin"
_MANY: Final = ".batch"


def save_finding(folder: Path, target: str, batch: int, inputs: Sequence[bytes]) -> Path:
    """Keep the inputs that broke a promise together; return their file."""
    return save_inputs(folder / _FOLDER / f"{target}-{batch}", inputs)


def saved_findings(folder: Path) -> list[tuple[str, Path]]:
    """Return the files kept by `save_finding` and by atheris, each with its target's name."""
    files = sorted((folder / _FOLDER).glob("*-*.b*"))
    guided = sorted(folder.glob(f"atheris/*/{_FOLDER}/*"))
    return [
        *((file.stem.rpartition("-")[0], file) for file in files),
        *((file.parents[1].name, file) for file in guided),
    ]


def save_inputs(stem: Path, inputs: Sequence[bytes]) -> Path:
    """Write one input as it is, several as a MessagePack array; return the file."""
    file = stem.with_name(stem.name + (_ONE if len(inputs) == 1 else _MANY))
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(inputs[0] if len(inputs) == 1 else msgspec.msgpack.encode(list(inputs)))
    return file


def read_inputs(file: Path) -> list[bytes]:
    """Return the inputs in a file: several if its name says so, otherwise one.

    Raises ValueError for several inputs in another format than that of `save_inputs`.
    """
    data = file.read_bytes()
    if file.suffix != _MANY:
        return [data]
    try:
        return msgspec.msgpack.decode(data, type=list[bytes])
    except msgspec.MsgspecError as error:
        raise ValueError(f"{file} holds no inputs: {error}") from error

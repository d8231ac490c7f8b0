"""The contents of the client's package: its modules, those that they import, and what it requires.

`quorumbook-client/setup.py` loads this file by its path, so it imports nothing of the project.
"""

import ast
import re
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCES = HERE.parents[2]
"""A checkout, or the installed package `quorumbook`."""
IS_CHECKOUT = not (SOURCES / "__init__.py").exists()
LINKED = {"chaos", "client", "cluster", "config", "contracts", "node"}
SKILL = "client/agent/skill"
COMPILED_STRINGS = "from librt.strings import"  # Needs the exact version that mypy has.
PLAIN_STRINGS = "from quorumbook._plain_strings import"
NEEDED = {"blake3", "msgspec", "mypy_extensions", "pynacl"}
WALLET = {"btclib-secp256k1"}
KECCAK = "pycryptodome>=3.20"  # Unlike the nodes' safe-pysha3, it has wheels for Windows and macOS.
WEB = ["certifi", "httpx2>=2.18", "websockets>=15"]
"""The whole project has them through its extras. Python on macOS has no authorities of its own."""


def file_of(module: str) -> Path | None:
    """Return the source of a module of ours; None when it is none."""
    # Not through the symbolic links in quorumbook/: on Windows, git checks them out as text files.
    parts = module.split(".")
    is_linked = not IS_CHECKOUT or (parts[1:2] and parts[1] in LINKED)
    place = SOURCES.joinpath(*(parts[1:] if is_linked else parts))
    files = (place / "__init__.py", place.with_suffix(".py"))
    return next((file for file in files if file.is_file()), None)


def packaged(source: Path) -> Path:
    """Return the path of a source in the wheel."""
    path = source.relative_to(SOURCES)
    return "quorumbook" / path if path.parts[0] in LINKED or not IS_CHECKOUT else path


def imported_by(file: Path) -> set[str]:
    """Return the modules of ours that a source imports, wherever in it."""
    found = set()
    for node in ast.walk(ast.parse(file.read_text("utf-8"))):
        if isinstance(node, ast.ImportFrom) and node.module:
            found |= {node.module, *(f"{node.module}.{name.name}" for name in node.names)}
        elif isinstance(node, ast.Import):
            found |= {name.name for name in node.names}
    return {name for name in found if name.split(".")[0] == "quorumbook" and file_of(name)}


def modules() -> set[str]:
    """Return all modules of the client, and what they import."""
    waiting = {"quorumbook.client"}
    waiting |= {
        ".".join(packaged(file).with_suffix("").parts).removesuffix(".__init__")
        for file in (SOURCES / "client").rglob("*.py")
    }
    found: set[str] = set()
    while waiting:
        module = waiting.pop()
        found.add(module)
        parents = {module.rpartition(".")[0]} - {""}
        source = file_of(module)
        waiting |= (parents | (imported_by(source) if source else set())) - found
    return found


def package_files() -> dict[str, bytes]:
    """Return the files of the client's package `quorumbook` by their path, without the licence."""
    files = {"quorumbook/py.typed": b""}
    for source in filter(None, map(file_of, modules())):
        text = source.read_text("utf-8").replace(COMPILED_STRINGS, PLAIN_STRINGS)
        files[packaged(source).as_posix()] = text.encode()
    for file in (SOURCES / SKILL).iterdir():
        files[packaged(file).as_posix()] = file.read_bytes()
    for name in ("client_only.py", "plain_strings.py"):
        files[f"quorumbook/_{name}"] = (HERE / name).read_bytes()
    return files


def requirements(
    needed: Sequence[str], extras: Mapping[str, Sequence[str]]
) -> tuple[list[str], dict[str, list[str]]]:
    """Return what the client requires, and its extras, out of those of the whole project."""

    def chosen(names: set[str]) -> list[str]:
        return [one for one in needed if re.split(r"[^\w-]", one)[0] in names]

    own = {name: list(extras[name]) for name in ("agent", "parquet", "postgresql")}
    return [*chosen(NEEDED), *WEB], {"wallet": [*chosen(WALLET), KECCAK], **own}


def copy_sources(target: Path) -> None:
    """Write the client's package from a checkout into a folder."""
    files = package_files() | {"quorumbook/LICENSE": (SOURCES / "LICENSE").read_bytes()}
    for name, content in files.items():
        (target / name).parent.mkdir(parents=True, exist_ok=True)
        (target / name).write_bytes(content)


if __name__ == "__main__":
    copy_sources(Path(sys.argv[1]))

"""Command line output may contain users' text, so all of it goes through escaping."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

from tests.support.paths import ROOT

CLUSTER = ROOT / "cluster"
PRINTERS = {
    "cli/app.py": "help and version, which are this project's own text",
    "runtime/output/console.py": "escapes what it prints",
    "runtime/output/failure.py": "escapes what it prints",
    "runtime/output/progress.py": "escapes what it prints",
    "releases/installing.py": "runs before anything is installed, and prints only hashes",
}
"""The modules that may write to the terminal, and why that is safe."""
WRITING = {"echo", "secho", "print", "echo_via_pager"}


def nodes_if(path: Path, pattern: str) -> Iterator[ast.AST]:
    """Yield a file's syntax only if its text has the pattern, because parsing all is slow."""
    if re.search(pattern, text := path.read_text()):
        yield from ast.walk(ast.parse(text))


def writes(path: Path) -> Iterator[str]:
    """Yield each call of the file at `path` that prints without `output/console.py`."""
    for node in nodes_if(path, r"\b(print|s?echo|echo_via_pager|stdout|stderr)\b"):
        if isinstance(node, ast.Call):
            called = node.func
            name = called.attr if isinstance(called, ast.Attribute) else getattr(called, "id", "")
            if name in WRITING or ast.unparse(called).startswith(("sys.stdout.w", "sys.stderr.w")):
                yield f"{path.relative_to(CLUSTER)}:{node.lineno} {ast.unparse(called)}"


def test_only_modules_that_escape_text_write_to_the_terminal() -> None:
    """Use `print_lines`, `print_table` or `print_json`: they escape control characters."""
    others = sorted(set(CLUSTER.rglob("*.py")) - {CLUSTER / name for name in PRINTERS})

    assert [found for path in others for found in writes(path)] == []


def test_markup_features_of_rich_are_not_imported() -> None:
    """Rich's tables interpret markup, so only its plain text and its changing line are used."""
    imported = {
        name
        for path in CLUSTER.rglob("*.py")
        for node in nodes_if(path, r"\brich\b")
        if isinstance(node, ast.ImportFrom | ast.Import)
        for name in [getattr(node, "module", None) or node.names[0].name]
        if name.split(".")[0] == "rich"
    }

    assert imported == {"rich.console", "rich.live", "rich.text"}

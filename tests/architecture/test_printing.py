"""Whatever the command line prints may contain text of others, so one place prints it."""

import ast
from collections.abc import Iterator
from pathlib import Path

from tests.support.paths import ROOT

CLUSTER = ROOT / "cluster"
PRINTERS = {
    "app.py": "help and version, which are this project's own text",
    "console.py": "escapes what it prints",
    "failure.py": "escapes what it prints",
    "progress.py": "escapes what it prints",
}
"""The modules that may write to the terminal, and why that is safe."""
WRITING = {"echo", "secho", "print", "echo_via_pager"}


def writes(path: Path) -> Iterator[str]:
    """Yield each call of the file at `path` that prints without `cluster.output.console`."""
    for node in ast.walk(ast.parse(path.read_text())):
        if isinstance(node, ast.Call):
            called = node.func
            name = called.attr if isinstance(called, ast.Attribute) else getattr(called, "id", "")
            if name in WRITING or ast.unparse(called).startswith(("sys.stdout.w", "sys.stderr.w")):
                yield f"{path.relative_to(CLUSTER)}:{node.lineno} {ast.unparse(called)}"


def test_one_place_prints() -> None:
    """Use `print_lines`, `print_table` or `print_json`: they escape control characters."""
    others = [path for path in sorted(CLUSTER.rglob("*.py")) if path.name not in PRINTERS]

    assert [found for path in others for found in writes(path)] == []


def test_no_library_reads_markup_in_text() -> None:
    """Of rich, only widths of characters and plain text are used: its tables read markup."""
    imported = {
        name
        for path in CLUSTER.rglob("*.py")
        for node in ast.walk(ast.parse(path.read_text()))
        if isinstance(node, ast.ImportFrom | ast.Import)
        for name in [getattr(node, "module", None) or node.names[0].name]
        if name.split(".")[0] == "rich"
    }

    assert imported == {"rich.cells", "rich.text"}

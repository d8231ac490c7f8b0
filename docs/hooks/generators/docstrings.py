"""Reads the string after each field or constant, which Python does not keep at run time."""

import ast
import inspect
from itertools import pairwise
from pathlib import Path
from typing import Final

ROOT: Final = Path(__file__).resolve().parents[3]


def field_docstrings(struct: type) -> dict[str, str]:
    """Return the docstrings of a class's fields, by name."""
    definition = ast.parse(inspect.getsource(struct)).body[0]
    assert isinstance(definition, ast.ClassDef)
    return _docstrings(definition.body)


def constant_docstrings(file: str) -> dict[str, str]:
    """Return those of a module's constants. It takes a path, because a module may be compiled."""
    return _docstrings(ast.parse((ROOT / file).read_text("utf-8")).body)


def _docstrings(body: list[ast.stmt]) -> dict[str, str]:
    return {
        ast.unparse(field.target): " ".join(ast.literal_eval(after.value).split())
        for field, after in pairwise(body)
        if isinstance(field, ast.AnnAssign) and isinstance(after, ast.Expr)
    }

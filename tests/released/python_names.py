"""Describes modules as programs use them: names, arguments, defaults, fields and values."""

import ast
import inspect
import re
import sys
from collections.abc import Iterable
from contextlib import suppress
from enum import Enum
from importlib import import_module
from pathlib import Path
from textwrap import dedent
from typing import Any, Final

_OURS: Final = {"client", "config", "node", "quorumbook"}
_ATTRIBUTE: Final = "an attribute"
_PLAIN: Final = (int, str, bytes, bool, float, type(None))
_KIND: Final = {
    inspect.Parameter.POSITIONAL_ONLY: "by place",
    inspect.Parameter.POSITIONAL_OR_KEYWORD: "either",
    inspect.Parameter.VAR_POSITIONAL: "*",
    inspect.Parameter.KEYWORD_ONLY: "by name",
    inspect.Parameter.VAR_KEYWORD: "**",
}


def looked_up(module: str, names: Iterable[str]) -> dict[str, Any] | str:
    """Return what a program gets by these names of a module, or why it gets nothing."""
    try:
        home = import_module(module)
        return {name: getattr(home, name) for name in names if hasattr(home, name)}
    except Exception as error:  # noqa: BLE001 - whatever ends the import ends the program
        return f"{type(error).__name__}: {error}"


def loaded_twice() -> list[str]:
    """Return the modules that were loaded twice.

    Exceptions that one copy raises are not caught by the other's classes.
    """
    files: dict[Path, Any] = {}
    found = []
    for name, module in sorted(sys.modules.items()):
        if name.partition(".")[0] in _OURS and getattr(module, "__file__", None):
            first = files.setdefault(Path(str(module.__file__)).resolve(), module)
            if first is not module:
                found.append(f"{first.__name__} and {name} are two copies of one module")
    return found


def first_names(found: dict[str, Any]) -> dict[str, str]:
    """Return the promised name for each other name that a class, type or member has.

    Bases, annotations and defaults contain any of them.
    """
    first: dict[int, str] = {}
    promised: dict[str, str] = {}
    other: dict[str, str] = {}
    for module, values in found.items():
        for name, value in values.items() if isinstance(values, dict) else ():
            if isinstance(value, _PLAIN) or inspect.isroutine(value):
                continue
            known = promised[name] = first.setdefault(id(value), name)
            other.update(
                (one, known) for one, same in vars(sys.modules[module]).items() if same is value
            )
            # The name of Annotated[int, ...] would be `int`.
            other[value.__name__ if inspect.isclass(value) else name] = known
            members = getattr(value, "__members__", {})
            last = {member: one for one, member in members.items()}  # Aliases come last.
            for one, member in members.items():
                promised[f"{name}.{one}"] = other[f"{value.__name__}.{one}"] = (
                    f"{known}.{last[member]}"
                )
    return {name: known for name, known in {**other, **promised}.items() if name != known}


def described_all(values: dict[str, Any] | str) -> dict[str, Any] | str:
    """Describe what was looked up in a module."""
    if isinstance(values, str):
        return values
    return {name: described(one) for name, one in values.items()}


def described(value: Any) -> Any:
    """Describe a class, a function or a value."""
    if inspect.isclass(value):
        return class_surface(value)
    if inspect.isroutine(value):
        return signature(value)
    return plain(value)


def class_surface(kind: type) -> dict[str, Any]:
    """Describe a class: its bases, its constructor and its members."""
    bases = [one for one in kind.__mro__[1:-1] if not one.__name__.startswith("_")]
    description: dict[str, Any] = {"bases": [one.__name__ for one in bases]}
    if issubclass(kind, Enum):
        description["members"] = {
            name: plain(member.value) for name, member in kind.__members__.items()
        }
        return description
    fields = getattr(kind, "_fields", None) or getattr(kind, "__struct_fields__", None)
    if fields:
        description["fields"] = list(fields)
    with suppress(ValueError, TypeError):
        description["made"] = signature(kind)
    has: dict[str, Any] = {}
    foreign = [set(dir(one)) for one in bases if one.__module__.partition(".")[0] not in _OURS]
    for name in sorted(set(dir(kind)).difference(*foreign)):
        if name.startswith("_") or name in (fields or ()):
            continue
        member = getattr(kind, name)
        if inspect.isfunction(member) or inspect.ismethod(member):
            has[name] = signature(member)
        else:
            has[name] = plain(member) if isinstance(member, _PLAIN) else _ATTRIBUTE
    has.update({name: _ATTRIBUTE for name in sorted(set_at_first(kind)) if name not in has})
    if has:
        description["has"] = has
    return description


def set_at_first(kind: type) -> set[str]:
    """Return the public attributes that `__init__` gives an object."""
    names = set(getattr(kind, "__dataclass_fields__", ()))
    constructors: list[Any] = [vars(one).get("__init__") for one in kind.__mro__]
    for made in constructors:
        with suppress(OSError, TypeError):  # Built-in and generated classes have no source.
            for node in ast.walk(ast.parse(dedent(inspect.getsource(made)))):
                match node:
                    case ast.Attribute(value=ast.Name(id="self"), attr=name, ctx=ast.Store()):
                        names.add(name)
    return {name for name in names if not name.startswith("_")}


def signature(made: Any) -> dict[str, Any]:
    """Describe how something is called; `self` is left out."""
    parameters = []
    for name, one in inspect.signature(made).parameters.items():
        if name == "self" or (name.startswith("_") and not one.kind.name.startswith("VAR")):
            continue
        row = [name, _KIND[one.kind]]
        if one.default is not one.empty:
            row.append(plain(one.default))
        parameters.append(row)
    description: dict[str, Any] = {"parameters": parameters}
    if not inspect.isclass(made):
        description["returns"] = annotation(getattr(made, "__annotations__", {}).get("return"))
        if inspect.iscoroutinefunction(made):
            description["awaited"] = True
    return description


def annotation(hint: Any) -> str:
    """Return an annotation as text, without the modules that its names come from."""
    text = hint if isinstance(hint, str) else inspect.formatannotation(hint)
    return re.sub(r"\b\w+\.", "", text).replace("'", "").replace('"', "")


def plain(value: Any) -> str:
    """Return a value as text that is the same in every process."""
    if isinstance(value, Enum):
        return f"{type(value).__name__}.{value.name}"
    if isinstance(value, _PLAIN):
        return repr(value)
    if isinstance(value, tuple):
        return f"({', '.join(plain(one) for one in value)})"
    if isinstance(value, set | frozenset):
        return f"{{{', '.join(sorted(plain(one) for one in value))}}}"
    return _ATTRIBUTE

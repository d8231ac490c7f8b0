"""Describes the documented Python names: their arguments, defaults, fields and values."""

import ast
import inspect
import re
import sys
from collections.abc import Iterator
from contextlib import suppress
from enum import Enum
from textwrap import dedent
from typing import Any, Final

from nacl.signing import SigningKey

import quorumbook
from quorumbook.client.history import History, all_items
from quorumbook.client.inclusion import Inclusion

_SDK: Final = "quorumbook.client."
_PARTS: Final = (
    *("orders", "order_groups", "accounts", "parlays", "market_data"),
    *("queries", "admin", "resolving", "vault"),
)
_ATTRIBUTE: Final = "an attribute"
_PLAIN: Final = (int, str, bytes, bool, float, type(None))
_KIND: Final = {
    inspect.Parameter.POSITIONAL_ONLY: "by place",
    inspect.Parameter.POSITIONAL_OR_KEYWORD: "either",
    inspect.Parameter.VAR_POSITIONAL: "*",
    inspect.Parameter.KEYWORD_ONLY: "by name",
    inspect.Parameter.VAR_KEYWORD: "**",
}


def documented() -> dict[str, Any]:
    """Describe what the manual shows, and the records that its methods return.

    They go by their own names, so that a class may move to another module.
    """
    client = quorumbook.Client([("127.0.0.1", 1)], SigningKey(bytes(32)))  # It never connects.
    found = {name: getattr(quorumbook, name) for name in quorumbook.__all__}
    found |= {f"client.{part}": type(getattr(client, part)) for part in _PARTS}
    found |= {"History": History, "all_items": all_items, "Inclusion": Inclusion}
    descriptions = {name: described(value) for name, value in found.items()}
    returned = set(re.findall(r"\w+", " ".join(_returns(descriptions))))
    records = {name: kind for name, kind in _records() if name.partition(".")[2] in returned}
    return descriptions | {name: described(kind) for name, kind in records.items()}


def _returns(description: Any) -> Iterator[str]:
    for name, value in description.items() if isinstance(description, dict) else ():
        if name == "returns":
            yield value
        yield from _returns(value)


def _records() -> Iterator[tuple[str, type]]:
    for module_name, module in sorted(sys.modules.items()):
        for name, value in vars(module).items() if module_name.startswith(_SDK) else ():
            has_fields = hasattr(value, "_fields") or hasattr(value, "__struct_fields__")
            if inspect.isclass(value) and value.__module__ == module_name and has_fields:
                yield f"{module_name.removeprefix(_SDK).partition('.')[0]}.{name}", value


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
    foreign = [set(dir(one)) for one in bases if one.__module__.partition(".")[0] != "quorumbook"]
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

"""The reference of the programs' own settings files, from their structs."""

import inspect
import tomllib
from collections.abc import Iterator, Mapping
from importlib.resources import files
from typing import Any

import msgspec
from msgspec import inspect as types

from generators.docstrings import field_docstrings
from generators.markup import markdown_table
from quorumbook.cluster.services.web.settings.web_settings import WebSettings
from quorumbook.config import NodeConfig, SettlerConfig


def settings() -> Iterator[str]:
    """Yield the settings of nodes, settlers and web processes."""
    profile = files("quorumbook.config").joinpath("profiles/default.toml").read_text("utf-8")
    for file, struct, defaults in (
        ("node.toml", NodeConfig, tomllib.loads(profile)),
        ("settler.toml", SettlerConfig, {}),
        ("web.toml", WebSettings, {}),
    ):
        yield f"## {file}"
        yield from _table(struct, defaults)


def _table(struct: type, defaults: Mapping[str, Any]) -> Iterator[str]:
    """Yield the settings of one TOML table, then those of the tables in it."""
    info = types.type_info(struct)
    assert isinstance(info, types.StructType)
    meanings = field_docstrings(struct)
    rows = []
    nested: list[str] = []
    for field in info.fields:
        kind = field.type.types[0] if isinstance(field.type, types.UnionType) else field.type
        item = kind.item_type if isinstance(kind, types.ListType) else kind
        if isinstance(item, types.StructType):
            nested.append(f"### `[{field.name}]`" if item is kind else f"### `[[{field.name}]]`")
            nested += _table(item.cls, defaults.get(field.name, {}))
        else:
            made = field.default_factory
            own = field.default if made is msgspec.NODEFAULT else made()
            default = _default(defaults.get(field.name, own))
            meaning = meanings.get(field.name, "")
            rows.append((f"`{field.name}`", _values(kind), default, meaning))
    yield inspect.getdoc(struct) or ""
    yield markdown_table(("setting", "values", "default", "meaning"), rows)
    yield from nested


def _default(value: object) -> str:
    if value is msgspec.NODEFAULT:
        return "required"
    return "not set" if value is None else f"`{msgspec.json.encode(value).decode()}`"


def _values(kind: types.Type) -> str:
    match kind:
        case types.IntType(ge=int(least), le=int(most)):
            return f"{least:,} to {most:,}"
        case types.IntType() | types.FloatType():
            limits = {"from": kind.ge, "above": kind.gt, "to": kind.le}
            words = [f"{word} {limit:,}" for word, limit in limits.items() if limit is not None]
            return " ".join(["integer" if isinstance(kind, types.IntType) else "number", *words])
        case types.LiteralType():
            return ", ".join(f'`"{value}"`' for value in kind.values)
        case types.VarTupleType() | types.ListType():
            return f"list of {_values(kind.item_type)}"
        case types.DictType():
            return f"table of {_values(kind.value_type)}"
        case types.BoolType():
            return "`true`, `false`"
        case types.StrType():
            return "text"
    raise TypeError(f"the reference of settings cannot describe {kind}")

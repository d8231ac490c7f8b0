"""MkDocs hook that replaces `<!-- generated: NAME -->` with a reference made from the code."""

import ast
import inspect
import re
import tomllib
from collections.abc import Callable, Iterator, Mapping
from importlib.resources import files
from itertools import pairwise
from typing import Any, Final

import click
import msgspec
from msgspec import inspect as types

import quorumbook
from quorumbook.client.commands.accounts import Accounts
from quorumbook.client.commands.administration import Administration
from quorumbook.client.commands.order_entry import OrderEntry
from quorumbook.client.commands.order_groups import OrderGroups
from quorumbook.client.commands.resolving import Resolving
from quorumbook.client.commands.vault import Vault
from quorumbook.client.history import History
from quorumbook.client.queries import Queries
from quorumbook.client.streams.market_data import MarketData
from quorumbook.cluster.app import app
from quorumbook.cluster.output.version import installed_version
from quorumbook.cluster.web.app import OPERATIONS
from quorumbook.cluster.web.openapi import make_document
from quorumbook.cluster.web.reference import make_page
from quorumbook.cluster.web.settings import WebSettings
from quorumbook.config import NodeConfig, SettlerConfig

_CLIENT_PARTS: Final = {
    "orders": OrderEntry,
    "order_groups": OrderGroups,
    "accounts": Accounts,
    "queries": Queries,
    "market_data": MarketData,
    "admin": Administration,
    "resolving": Resolving,
    "vault": Vault,
}


def on_page_markdown(markdown: str, **_: object) -> str:
    """Return the page with its reference filled in."""
    references: dict[str, Callable[[], Iterator[str]]] = {
        "command-line": lambda: _command(app, ["quorumbook"], None),
        "sdk": _sdk,
        "settings": _settings,
        "rest-api": _rest_api,
    }
    return re.sub(
        r"^<!-- generated: (\S+) -->$",
        lambda marker: "\n\n".join(references[marker[1]]()),
        markdown,
        flags=re.MULTILINE,
    )


def _command(
    command: click.Command, words: list[str], parent: click.Context | None
) -> Iterator[str]:
    """Yield the help of a command and of all commands below it."""
    context = command.context_class(
        command, parent, words[-1], terminal_width=88, **command.context_settings
    )
    yield f"{'#' * max(2, len(words))} {' '.join(words)}"
    yield f"```text\n{command.get_help(context)}\n```"
    if isinstance(command, click.Group):
        for name in command.list_commands(context):
            child = command.get_command(context, name)
            if child is not None and not child.hidden:
                yield from _command(child, [*words, name], context)


def _sdk() -> Iterator[str]:
    """Yield a directive of mkdocstrings for each public name."""
    clients = ("Client", "SyncClient")
    others = [name for name in quorumbook.__all__ if name not in clients]
    sections: dict[str, list[Any]] = {
        "Clients": [getattr(quorumbook, name) for name in clients],
        **{f"`client.{name}`": [part] for name, part in _CLIENT_PARTS.items()},
        "`quorumbook.client.history`": [History],
        "Types, events, errors and functions": [getattr(quorumbook, name) for name in others],
    }
    for title, members in sections.items():
        yield f"## {title}"
        yield from (f"::: {member.__module__}.{member.__qualname__}" for member in members)


def _rest_api() -> Iterator[str]:
    """Yield the page that a web process serves at `/docs`, with headings that MkDocs indexes."""
    html = make_page(make_document(OPERATIONS, installed_version()))
    body = html.partition("</h1>")[2].partition("</main>")[0].replace("</section>", "")
    body = re.sub(r'<a href="(/[^"]*)">[^<]*</a>', r"<code>\1</code>", body)
    body = re.sub(r'<section id="([^"]+)"><h3>(.*?)</h3>', r"\n\n### \2 {#\1}\n\n", body)
    yield re.sub(r"<h2[^>]*>(.*?)</h2>", r"\n\n## \1\n\n", body)


def _settings() -> Iterator[str]:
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
    meanings = _field_docstrings(struct)
    rows = ["| setting | values | default | meaning |", "|---|---|---|---|"]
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
            rows.append(f"| `{field.name}` | {_values(kind)} | {default} | {meaning} |")
    yield inspect.getdoc(struct) or ""
    yield "\n".join(rows)
    yield from nested


def _field_docstrings(struct: type) -> dict[str, str]:
    """Return the string after each field, which Python does not keep at run time."""
    definition = ast.parse(inspect.getsource(struct)).body[0]
    assert isinstance(definition, ast.ClassDef)
    return {
        ast.unparse(field.target): " ".join(ast.literal_eval(after.value).split())
        for field, after in pairwise(definition.body)
        if isinstance(field, ast.AnnAssign) and isinstance(after, ast.Expr)
    }


def _default(value: object) -> str:
    if value is msgspec.NODEFAULT:
        return "required"
    return "not set" if value is None else f"`{msgspec.json.encode(value).decode()}`"


def _values(kind: types.Type) -> str:
    match kind:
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

"""Makes the references from the code. Each follows the line `<!-- generated: NAME -->` of its page.

As a program, this writes tables into `docs/reference`, for readers of the repository. As a hook of
MkDocs, it replaces them with the full references.
"""

import ast
import inspect
import re
import tomllib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from enum import Enum
from importlib.resources import files
from itertools import pairwise
from pathlib import Path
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
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.output.version import installed_version
from quorumbook.cluster.services.web.app import OPERATIONS
from quorumbook.cluster.services.web.openapi import make_document
from quorumbook.cluster.services.web.reference import make_page
from quorumbook.cluster.services.web.serving.operations import Operation
from quorumbook.cluster.services.web.settings import WebSettings
from quorumbook.config import NodeConfig, SettlerConfig

_ROOT: Final = Path(__file__).resolve().parents[2]
_GENERATED: Final = re.compile(r"^(<!-- generated: (\S+) -->)$.*", re.MULTILINE | re.DOTALL)
_SDK_PAGES: Final[dict[str, dict[str, type]]] = {
    "sdk": {
        "Client": quorumbook.Client,
        "SyncClient": quorumbook.SyncClient,
        "client.orders": OrderEntry,
        "client.order_groups": OrderGroups,
        "client.accounts": Accounts,
        "client.market_data": MarketData,
    },
    "sdk-web": {"WebClient": quorumbook.WebClient},
    "sdk-queries": {"client.queries": Queries, "History": History},
    "sdk-administration": {
        "client.admin": Administration,
        "client.resolving": Resolving,
        "client.vault": Vault,
    },
}
_MEMBERS_MAX: Final = 20
"""A longer enumeration is not listed in a table's cell."""


def on_page_markdown(markdown: str, **_: object) -> str:
    """Return the page with its full reference."""
    return _GENERATED.sub(lambda marker: "\n\n".join(_full(marker[2])), markdown)


def write_pages() -> None:
    """Bring the tables in the repository up to date."""
    for page in (_ROOT / "docs" / "reference").glob("*.md"):
        text = _GENERATED.sub(
            lambda marker: "\n\n".join([marker[1], *_short(marker[2])]) + "\n",
            page.read_text("utf-8"),
        )
        page.write_text(text, "utf-8")


def _full(name: str) -> Iterator[str]:
    if name in _SDK_PAGES:
        for title, part in _SDK_PAGES[name].items():
            yield from (f"## `{title}`", _directive(part))
    elif name == "sdk-types":
        for title, members in _public_names().items():
            yield from (f"## {title}", *map(_directive, members))
    elif name == "command-line":
        yield from _command(app, ["quorumbook"], None)
    elif name == "rest-api":
        yield from _rest_api()
    else:
        yield from _short(name)


def _short(name: str) -> Iterator[str]:
    if name in _SDK_PAGES:
        for title, part in _SDK_PAGES[name].items():
            yield from (f"## `{title}`", f"Source: {_source_link(part)}.", _methods(part))
    elif name != "command-line":  # It has `--help`.
        yield from {
            "sdk-types": _types,
            "settings": _settings,
            "rest-api": _operations,
            "rest-api-fields": _operation_fields,
        }[name]()


def _markdown_table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    first, *others = (
        "| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in (head, *rows)
    )
    return "\n".join([first, "|---" * len(head) + "|", *others])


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


def _directive(member: Callable[..., object]) -> str:
    """Return the line that mkdocstrings replaces with a class or a function."""
    return f"::: {member.__module__}.{member.__qualname__}"


def _source_file(member: Callable[..., object]) -> str:
    path = member.__module__.removeprefix("quorumbook.").replace(".", "/")
    return f"{path}/__init__.py" if (_ROOT / path).is_dir() else f"{path}.py"


def _source_link(member: Callable[..., object]) -> str:
    return f"[`{member.__name__}`](../../{_source_file(member)})"


def _summary(member: object) -> str:
    text = inspect.getdoc(member)
    if isinstance(member, type):  # A compiled class has lost its docstring.
        module = ast.parse((_ROOT / _source_file(member)).read_text("utf-8"))
        classes = {one.name: one for one in module.body if isinstance(one, ast.ClassDef)}
        text = ast.get_docstring(classes[member.__name__])
    return " ".join((text or "").partition("\n\n")[0].split())


def _methods(part: type) -> str:
    """Return a table of the public methods, also inherited ones, in the order of the source."""
    names = dict.fromkeys(name for base in part.__mro__ for name in vars(base) if name[0] != "_")
    methods = {name: getattr(part, name) for name in names}
    if part.__name__ in quorumbook.__all__:
        methods = {part.__name__: inspect.getattr_static(part, "__init__"), **methods}
    rows = [
        (f"`{name}{_arguments(method)}`", _summary(method))
        for name, method in methods.items()
        if callable(method) and method.__name__ in {name, "__init__"}
    ]
    return _markdown_table(("method", "what it does"), rows)


def _arguments(function: Callable[..., object]) -> str:
    """Return the arguments with their defaults, and without types."""
    parameters = inspect.signature(function).parameters.values()
    plain = [one.replace(annotation=one.empty) for one in parameters if one.name != "self"]
    text = re.sub(r"<(\w+\.\w+): \d+>", r"\1", str(inspect.Signature(plain)))
    return re.sub(r"<.*?>+|b'[^']{20,}'", "...", text)


def _public_names() -> dict[str, list[Any]]:
    """Return everything in `quorumbook.__all__` but the clients, by heading."""
    groups: dict[str, list[Any]] = {}
    for name in sorted({*quorumbook.__all__} - {*_SDK_PAGES["sdk"], *_SDK_PAGES["sdk-web"]}):
        member = getattr(quorumbook, name)
        if not isinstance(member, type):
            title = "Functions"
        elif issubclass(member, Exception):
            title = "Errors"
        elif issubclass(member, Enum):
            title = "Enumerations"
        else:
            title = "Events" if ".event_types." in member.__module__ else "Classes"
        groups.setdefault(title, []).append(member)
    return dict(sorted(groups.items()))


def _types() -> Iterator[str]:
    for title, members in _public_names().items():
        rows = []
        for member in members:
            values = [f"`{name}`" for name in getattr(member, "__members__", ())]
            listed = ", ".join(values) if len(values) <= _MEMBERS_MAX else ""
            rows.append((_source_link(member), f"{_summary(member)} {listed}".strip()))
        yield from (f"## {title}", _markdown_table(("name", "meaning"), rows))


def _by_topic(head: Sequence[str], cells: Callable[[Operation], Sequence[str]]) -> Iterator[str]:
    """Yield a table of operations for each topic."""
    for tag in dict.fromkeys(one.tag for one in OPERATIONS):
        rows = [
            (f"`{one.method} {_path(one)}`", *cells(one)) for one in OPERATIONS if one.tag == tag
        ]
        yield from (f"## {tag}", _markdown_table(("operation", *head), rows))


def _path(operation: Operation) -> str:
    return re.sub(r":\w+}", "}", operation.path)


def _operations() -> Iterator[str]:
    return _by_topic(("access", "what it does"), lambda one: (one.access.name.lower(), one.summary))


def _operation_fields() -> Iterator[str]:
    paths = make_document(OPERATIONS, installed_version())["paths"]

    def cells(one: Operation) -> tuple[str, str]:
        answer = paths[_path(one)][one.method.lower()]["responses"]["200"]
        names = re.findall(r"#/components/schemas/([\w.]+)", str(answer))
        takes = [*_field_names(one.query, "?"), *_field_names(one.body, "")]
        return ", ".join(takes), ", ".join(f"`{name}`" for name in names)

    return _by_topic(("takes", "answers with"), cells)


def _field_names(struct: type[msgspec.Struct] | None, prefix: str) -> Iterator[str]:
    for field in msgspec.structs.fields(struct) if struct else ():
        name = f"`{prefix}{field.encode_name}`"
        yield f"**{name}**" if field.required else name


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
    yield _markdown_table(("setting", "values", "default", "meaning"), rows)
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


if __name__ == "__main__":
    write_pages()

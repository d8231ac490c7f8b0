"""The reference of the Python SDK, from its docstrings."""

import ast
import inspect
import re
from collections.abc import Callable, Iterator
from enum import Enum
from typing import Any, Final

import quorumbook
from generators.docstrings import ROOT
from generators.markup import markdown_table
from quorumbook.client.commands.accounts import Accounts
from quorumbook.client.commands.administration import Administration
from quorumbook.client.commands.order_entry import OrderEntry
from quorumbook.client.commands.order_groups import OrderGroups
from quorumbook.client.commands.resolving import Resolving
from quorumbook.client.commands.vault import Vault
from quorumbook.client.history import History
from quorumbook.client.queries import Queries
from quorumbook.client.streams.market_data import MarketData

PAGES: Final[dict[str, dict[str, type]]] = {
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


def methods(page: str) -> Iterator[str]:
    """Yield a table of methods for each class on a page."""
    for title, part in PAGES[page].items():
        yield from (f"## `{title}`", f"Source: {_source_link(part)}.", _methods(part))


def methods_in_full(page: str) -> Iterator[str]:
    """Yield the same classes with their whole docstrings, for the site."""
    for title, part in PAGES[page].items():
        yield from (f"## `{title}`", _directive(part))


def types() -> Iterator[str]:
    """Yield tables of the public classes and functions."""
    for title, members in _public_names().items():
        rows = []
        for member in members:
            values = [f"`{name}`" for name in getattr(member, "__members__", ())]
            listed = ", ".join(values) if len(values) <= _MEMBERS_MAX else ""
            rows.append((_source_link(member), f"{_summary(member)} {listed}".strip()))
        yield from (f"## {title}", markdown_table(("name", "meaning"), rows))


def types_in_full() -> Iterator[str]:
    """Yield the same with their whole docstrings, for the site."""
    for title, members in _public_names().items():
        yield from (f"## {title}", *map(_directive, members))


def _directive(member: Callable[..., object]) -> str:
    """Return the line that mkdocstrings replaces with a class or a function."""
    return f"::: {member.__module__}.{member.__qualname__}"


def _source_file(member: Callable[..., object]) -> str:
    path = member.__module__.removeprefix("quorumbook.").replace(".", "/")
    return f"{path}/__init__.py" if (ROOT / path).is_dir() else f"{path}.py"


def _source_link(member: Callable[..., object]) -> str:
    return f"[`{member.__name__}`](../../{_source_file(member)})"


def _summary(member: object) -> str:
    text = inspect.getdoc(member)
    if isinstance(member, type):  # A compiled class has lost its docstring.
        module = ast.parse((ROOT / _source_file(member)).read_text("utf-8"))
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
        if callable(method)
    ]
    return markdown_table(("method", "what it does"), rows)


def _arguments(function: Callable[..., object]) -> str:
    """Return the arguments with their defaults, and without types."""
    parameters = inspect.signature(function).parameters.values()
    plain = [one.replace(annotation=one.empty) for one in parameters if one.name != "self"]
    text = re.sub(r"<(\w+\.\w+): \d+>", r"\1", str(inspect.Signature(plain)))
    return re.sub(r"<.*?>+|b'[^']{20,}'", "...", text)


def _public_names() -> dict[str, list[Any]]:
    """Return everything in `quorumbook.__all__` but the clients, by heading."""
    groups: dict[str, list[Any]] = {}
    for name in sorted({*quorumbook.__all__} - {*PAGES["sdk"], *PAGES["sdk-web"]}):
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

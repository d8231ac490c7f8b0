"""The reference of `exchange.toml`, from the docstrings of its structs."""

from collections.abc import Collection, Iterator

import msgspec

from generators.docstrings import field_docstrings
from generators.markup import code_list, markdown_table
from quorumbook.cluster.operations.launch.changes import planning
from quorumbook.cluster.operations.public_file import exchange_file
from quorumbook.cluster.operations.public_file.exchange_file import (
    READERS,
    ExchangeFile,
    Hosts,
    VaultTerms,
)
from quorumbook.cluster.services.webhooks.settings import Receiver, WebhookSettings


def tables() -> Iterator[str]:
    """Yield every key that the file accepts."""
    names = [name for name in ExchangeFile.__struct_fields__ if name not in READERS[""]]
    meanings = field_docstrings(ExchangeFile)
    yield from ("## Above the first table", _keys(ExchangeFile, READERS[""]))
    yield "## Tables"
    yield markdown_table(("table", "meaning"), ((f"`[{name}]`", meanings[name]) for name in names))
    yield from ("## `[hosts]`", _keys(Hosts, READERS["hosts"]))
    yield from ("## `[vault]`", _keys(VaultTerms, READERS["vault"]))
    yield from ("## `[webhooks]`", _keys(WebhookSettings, READERS["webhooks"]))
    yield "Each table `[webhooks.receivers.NAME]` has these keys:"
    yield _keys(Receiver, Receiver.__struct_fields__)
    yield "## The tables of the site"
    yield "These keys go into each `web.toml`. [Settings](settings.md#webtoml) explains them."
    of_the_site = ("access", "site", "rates", "chain", "web")
    yield markdown_table(
        ("table", "keys"), ((f"`[{name}]`", code_list(READERS[name])) for name in of_the_site)
    )
    yield "## What can change after a launch"
    yield (
        f"With the operators' signatures alone, `apply` changes "
        f"{code_list(exchange_file.CHANGEABLE)}. With a plan in which servers take part, it "
        f"changes {code_list(planning.CHANGEABLE)}."
    )


def _keys(struct: type[msgspec.Struct], accepted: Collection[str]) -> str:
    """Return the table of the accepted fields. Raises KeyError for one without a docstring."""
    meanings = field_docstrings(struct)
    rows = (
        (f"`{field.name}`", meanings[field.name], _default(field.default))
        for field in msgspec.structs.fields(struct)
        if field.name in accepted
    )
    return markdown_table(("key", "meaning", "default"), rows)


def _default(value: object) -> str:
    """Return a plain default. An empty one is filled in from other keys, as its docstring says."""
    is_plain = isinstance(value, bool) or (isinstance(value, int | str) and bool(value))
    return f"`{msgspec.json.encode(value).decode()}`" if is_plain else ""

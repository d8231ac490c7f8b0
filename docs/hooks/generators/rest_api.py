"""The reference of the REST API, from its OpenAPI document."""

import re
from collections.abc import Callable, Iterator, Sequence

import msgspec

from generators.markup import markdown_table
from quorumbook.cluster.runtime.output.version import installed_version
from quorumbook.cluster.services.web.api.openapi import make_document
from quorumbook.cluster.services.web.api.reference import make_page
from quorumbook.cluster.services.web.api.serving.operations import Access, Operation
from quorumbook.cluster.services.web.app import OPERATIONS


def summaries(*, of_operator: bool = False) -> Iterator[str]:
    """Yield what each operation does, and who may call it."""
    chosen = [one for one in OPERATIONS if (one.access is Access.OPERATOR) == of_operator]
    head = ("access", "what it does")
    return _by_topic(head, lambda one: (one.access.name.lower(), one.summary), chosen)


def fields() -> Iterator[str]:
    """Yield what each operation takes and answers."""
    paths = make_document(OPERATIONS, installed_version())["paths"]

    def cells(one: Operation) -> tuple[str, str]:
        answer = paths[_path(one)][one.method.lower()]["responses"]["200"]
        names = re.findall(r"#/components/schemas/([\w.]+)", str(answer))
        takes = [*_field_names(one.query, "?"), *_field_names(one.body, "")]
        return ", ".join(takes), ", ".join(f"`{name}`" for name in names)

    return _by_topic(("takes", "answers with"), cells)


def in_full() -> Iterator[str]:
    """Yield the page that a web process serves at `/docs`, with headings that MkDocs indexes."""
    html = make_page(make_document(OPERATIONS, installed_version()))
    body = html.partition("</h1>")[2].partition("</main>")[0].replace("</section>", "")
    body = re.sub(r'<a href="(/[^"]*)">[^<]*</a>', r"<code>\1</code>", body)
    body = re.sub(r'<section id="([^"]+)"><h3>(.*?)</h3>', r"\n\n### \2 {#\1}\n\n", body)
    yield re.sub(r"<h2[^>]*>(.*?)</h2>", r"\n\n## \1\n\n", body)


def _by_topic(
    head: Sequence[str],
    cells: Callable[[Operation], Sequence[str]],
    operations: Sequence[Operation] = OPERATIONS,
) -> Iterator[str]:
    """Yield a table of operations for each topic."""
    for tag in dict.fromkeys(one.tag for one in operations):
        rows = [
            (f"`{one.method} {_path(one)}`", *cells(one)) for one in operations if one.tag == tag
        ]
        yield from (f"## {tag}", markdown_table(("operation", *head), rows))


def _path(operation: Operation) -> str:
    return re.sub(r":\w+}", "}", operation.path)


def _field_names(struct: type[msgspec.Struct] | None, prefix: str) -> Iterator[str]:
    for field in msgspec.structs.fields(struct) if struct else ():
        name = f"`{prefix}{field.encode_name}`"
        yield f"**{name}**" if field.required else name

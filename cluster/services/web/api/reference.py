"""The readable reference: the OpenAPI document as one page, without scripts."""

import re
from html import escape
from pathlib import Path
from typing import Any, Final

_PAGE: Final = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>{title} API</title>
<link rel="stylesheet" href="/docs/reference.css">
<nav aria-label="Operations">{links}</nav>
<main>
<h1>{title} API</h1>
{about}
<p>For programs: <a href="/v1/openapi.json">openapi.json</a></p>
{operations}
<h2 id="types">Types</h2>
{types}
</main>
</html>
"""
STYLE: Final = Path(__file__).with_suffix(".css").read_text(encoding="utf-8")


def make_page(document: dict[str, Any]) -> str:
    """Return the page."""
    operations = [
        (path, method, one)
        for path, methods in document["paths"].items()
        for method, one in methods.items()
    ]
    links, sections = [], []
    for tag in (one["name"] for one in document["tags"]):
        links.append(f"<b>{escape(tag)}</b>")
        sections.append(f"<h2>{escape(tag)}</h2>")
        for path, method, one in operations:
            if tag in one["tags"]:
                name = one["operationId"]
                links.append(f'<a href="#{name}">{escape(one["summary"])}</a>')
                sections.append(_operation(path, method, one))
    types = [_type(*one) for one in sorted(document["components"]["schemas"].items())]
    return _PAGE.format(
        title=escape(document["info"]["title"]),
        about=_text(document["info"]["description"]),
        links="\n".join(links),
        operations="\n".join(sections),
        types="\n".join(types),
    )


def _operation(path: str, method: str, one: dict[str, Any]) -> str:
    parts = [
        f'<section id="{one["operationId"]}"><h3>{escape(one["summary"])}</h3>',
        f"<p><code>{method.upper()} {escape(path)}</code></p>",
        _text(one.get("description", "")),
    ]
    if one["parameters"]:
        rows = [(p["name"], f"{_kind(p['schema'])}, in the {p['in']}") for p in one["parameters"]]
        parts.append(_table(rows))
    if "requestBody" in one:
        parts.append(f"<p>Body: {_kind(_schema(one['requestBody']))}</p>")
    parts.append(f"<p>Answer: {_kind(_schema(one['responses']['200']))}</p></section>")
    return "\n".join(parts)


def _type(name: str, schema: dict[str, Any]) -> str:
    title = escape(name)
    about = _text(schema.get("description", ""))
    head = f'<section id="{title}"><h3>{title}</h3>{about}'
    if "properties" not in schema:
        return f"{head}<p>{_kind(schema)}</p></section>"
    required = schema.get("required", ())
    rows = [
        (field, _kind(kind) + ("" if field in required else ", optional"))
        for field, kind in schema["properties"].items()
    ]
    return f"{head}{_table(rows)}</section>"


def _schema(part: dict[str, Any]) -> dict[str, Any]:
    (content,) = part["content"].values()
    found: dict[str, Any] = content["schema"]
    return found


def _kind(schema: dict[str, Any]) -> str:
    """Return what a schema allows, as HTML."""
    if "$ref" in schema:
        name = escape(schema["$ref"].rpartition("/")[2])
        return f'<a href="#{name}">{name}</a>'
    if schema.get("format") == "binary":
        return "a file"
    if "anyOf" in schema:
        return " or ".join(_kind(one) for one in schema["anyOf"])
    if "enum" in schema:
        return ", ".join(f"<code>{escape(str(one))}</code>" for one in schema["enum"])
    if schema.get("type") == "array":
        if "prefixItems" in schema:
            return "list of " + ", ".join(_kind(one) for one in schema["prefixItems"])
        return f"list of {_kind(schema.get('items') or {})}"
    if schema.get("type") == "object" and "additionalProperties" in schema:
        return "object of " + _kind(schema["additionalProperties"])
    example = "".join(
        f", such as <code>{escape(str(one))}</code>" for one in schema.get("examples", ())
    )
    return escape(str(schema.get("type", "anything"))) + example


def _table(rows: list[tuple[str, str]]) -> str:
    cells = [f"<tr><th><code>{escape(name)}</code></th><td>{text}</td></tr>" for name, text in rows]
    return f"<table>{''.join(cells)}</table>"


def _text(text: str) -> str:
    """Return paragraphs, lists and code as HTML."""
    found = []
    for part in text.strip().split("\n\n"):
        plain = re.sub(r"`([^`]+)`", r"<code>\1</code>", escape(part))
        if plain.startswith("- "):
            items = "".join(f"<li>{one}</li>" for one in plain.removeprefix("- ").split("\n- "))
            found.append(f"<ul>{items}</ul>")
        elif plain:
            found.append(f"<p>{plain}</p>")
    return "\n".join(found)

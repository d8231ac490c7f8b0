"""Generates the methods of `CommandFrames`, which write commands for the client."""

import re
from collections.abc import Container, Iterator
from typing import Final

from quorumbook.node.schema.generator.constants import number_of, origin, size_of
from quorumbook.node.schema.generator.definitions import Output, SchemaError
from quorumbook.node.schema.generator.layouts import Field, Layout, Schema
from quorumbook.node.schema.generator.python_text import (
    INDENT,
    bracketed,
    docstring,
    meaning,
    module,
)

_BODY: Final = INDENT * 2
_MOST_ARGUMENTS: Final = 10
"""Ruff's limit."""
_ANNOTATIONS: Final = {"bytes": "bytes", "text": "str"}


def encoders_module(schema: Schema, output: Output) -> str:
    """Return the module with the class that writes the schema's commands."""
    methods: dict[str, list[Layout]] = {}
    for layout in schema.of_sources(output.sources):
        definition = layout.definition
        if definition.encoder and not definition.part:
            signature = layout.name.lower() if definition.encoder is True else definition.encoder
            methods.setdefault(signature, []).append(layout)
    head = f"class {output.class_name}(FrameBuffer):\n"
    head += docstring("The generated methods of `CommandFrames`.", INDENT)
    body = "\n\n".join([head, *(_method(schema, *one) for one in methods.items())])
    return module(origin(output), output.doc, f"{output.code}\n\n\n{body}")


def _method(schema: Schema, signature: str, layouts: list[Layout]) -> str:
    """Return a method. If several commands share it, its first argument says which to write."""
    layout = layouts[0]
    name, arguments = _arguments(signature, layout)
    fields = {one.python: one for one in layout.named_fields}
    parameters = [
        f"{one}: {_annotation(fields[one])}{default and f' = {default}'}"
        for one, default in arguments.items()
    ]
    lines = [check for one in arguments for check in _checks(fields[one])]
    kind = number_of(schema, layout)
    if len(layouts) > 1:
        numbers = [one.definition.number or 0 for one in layouts]
        if numbers != list(range(numbers[0], numbers[0] + len(numbers))):
            raise SchemaError(f"{layout.source}: commands that share {name} need numbers in a row")
        lines.insert(0, f"assert {kind} <= kind <= {number_of(schema, layouts[-1])}")
        parameters.insert(0, "kind: i64")
        kind = "kind"
    begin = "out = self._begin(" if layout.fields else "self._begin("
    writes = [line for one in layout.fields for line in _writes(one, arguments)]
    head = bracketed(f"def {name}(", ["self", *parameters], ") -> None:", INDENT)
    if len(parameters) > _MOST_ARGUMENTS:
        head = head.replace("(\n", "(  # noqa: PLR0913, PLR0917 - the fields of the frame\n", 1)
    return "\n".join(
        [
            head,
            docstring(_description(layouts, list(arguments)), _BODY),
            *(_BODY + line for line in lines),
            bracketed(begin, [size_of(schema, layout), kind], ")", _BODY),
            *(_BODY + line for line in writes),
        ]
    )


def _arguments(signature: str, layout: Layout) -> tuple[str, dict[str, str]]:
    """Return a method's name, and its arguments with their defaults."""
    names = [one.python for one in layout.named_fields]
    match = re.fullmatch(r"(\w+)(?:\((.*)\))?", signature)
    listed = names if match is None or match[2] is None else match[2].split(", ")
    arguments = {name: default for name, _, default in (one.partition("=") for one in listed)}
    if match is None or not arguments.keys() <= set(names):
        raise SchemaError(f"{layout.source}: {layout.name}: `encoder` may name only {names}")
    return match[1], arguments


def _description(layouts: list[Layout], arguments: list[str]) -> str:
    if len(layouts) > 1:
        lines = ["Write the command whose number is `kind`.", ""]
        lines += (f"- {one.name}: {one.definition.doc}" for one in layouts)
    else:
        lines = [f"Write the command {layouts[0].name}.", "", layouts[0].definition.doc]
    lines.append("")
    for name in arguments:
        # The commands that use each meaning, if those that share the method differ.
        users: dict[str, list[str]] = {}
        for layout in layouts:
            field = next(one for one in layout.fields if one.python == name)
            users.setdefault(meaning(field), []).append(layout.name)
        usual, *others = users
        exceptions = "".join(f"; for {', '.join(users[one])}: {one}" for one in others)
        lines.append(f"- `{name}`: {usual}{exceptions}")
    return "\n".join(lines)


def _annotation(field: Field) -> str:
    return "tuple[int, ...]" if field.count else _ANNOTATIONS.get(field.item, "i64")


def _checks(field: Field) -> Iterator[str]:
    if field.item == "bytes":
        yield f"assert len({field.python}) == {field.size}"
    elif field.count:
        yield f"assert len({field.python}) <= {field.count}"


def _writes(field: Field, arguments: Container[str]) -> Iterator[str]:
    """Yield the lines that write a field. One that is no argument is 0."""
    name = field.python
    if name not in arguments:
        is_word = field.size in {2, 4, 8}
        yield (
            f"write_i{8 * field.size}_le(out, 0)" if is_word else f"out.write(bytes({field.size}))"
        )
    elif field.item == "bytes":
        yield f"out.write({name})"
    elif field.item == "text":
        yield f"out.write(pad_name({name}))"
    elif field.count:
        yield f"for entry in {name}:"
        yield INDENT + _write_integer(field.item, "entry")
        yield f"out.write(bytes({field.size // field.count} * ({field.count} - len({name}))))"
    else:
        yield _write_integer(field.item, name)


def _write_integer(kind: str, value: str) -> str:
    return f"write_{kind}_le(out, {value if kind == 'i64' else f'as_{kind}({value})'})"

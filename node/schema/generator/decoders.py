"""Generates the client's classes of events and records, their parsers, and the struct formats."""

import re
import textwrap
from collections.abc import Iterator
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.node.schema.generator.constants import origin
from quorumbook.node.schema.generator.definitions import Output, SchemaError
from quorumbook.node.schema.generator.layouts import BODY_OFFSETS, WIDTHS, Field, Layout, Schema
from quorumbook.node.schema.generator.python_text import (
    HOMES,
    INDENT,
    bracketed,
    docstring,
    import_statement,
    meaning,
    module,
    one_per_line,
    sentence,
)

_CODES: Final = {"i16": "h", "i32": "i", "i64": "q"}
_FORMAT_DOCS: Final = {
    "events": "The struct format of each event, for its whole frame. It skips the header.",
    "records": "The struct format of each record.",
    "messages": "The struct format of each frame that a node sends, except events.\n\n"
    "A format skips the frame's header, and ends before the records that may follow.",
}
_EVENT_HEADERS: Final = '''HEADER: Final = Struct("<ihxx{0}")
"""Length, type, log index, ordinal, stream, stream sequence and stamp."""
HEADER_FIELDS: Final = Struct("<4xhxx{0}")
"""The same without the length."""
'''
_OTHER_EVENT: Final = '''class OtherEvent(NamedTuple):
    """An event of a kind that this version does not know, with the bytes after its header."""

    header: Header
    body: bytes
'''
_EVENT_PARSERS: Final = '''_LENGTH = Struct("<I")


def parse_event(frames: bytes, offset: int = 0) -> Event:
    """Read the event at `offset`. An unknown kind gives an OtherEvent."""
    header = parse_header(frames, offset)
    known = _BODIES.get(header.kind)
    if known is None:
        length = int.from_bytes(frames[offset : offset + 4], "little")
        return OtherEvent(header, frames[offset + layout.EVENT_HEADER_SIZE : offset + length])
    kind, body = known
    return tuple.__new__(kind, (header, *body.unpack_from(frames, offset)))  # Faster than kind().


def iterate_events(frames: bytes) -> Iterator[Event]:
    """Yield the events in `frames`. Each one is decoded when it is needed."""
    offset, size = 0, len(frames)
    while offset < size:
        yield parse_event(frames, offset)
        offset += _LENGTH.unpack_from(frames, offset)[0]
'''


class Attribute(NamedTuple):
    """An attribute of a class. `value` computes it from `fields`, the result of the format."""

    name: str
    annotation: str
    doc: str
    value: str
    enum: str = ""
    default: int | None = None


def formats_module(schema: Schema, kind: str) -> str:
    """Return the module with a struct format for each layout of a kind that clients read."""
    lines = []
    if kind == "events":
        lines.append(_EVENT_HEADERS.format(_format(schema.layouts[kind, "HEADER"])))
    for layout in schema.of_kind(kind):
        definition = layout.definition
        if definition.sender != "client" and (definition.class_name or not definition.internal):
            skipped = f"{BODY_OFFSETS[kind]}x" if BODY_OFFSETS[kind] else ""
            lines.append(f'{layout.name}: Final = Struct("<{skipped}{_format(layout)}")')
    return module(kind, _FORMAT_DOCS[kind], "\n".join(lines))


def _format(layout: Layout) -> str:
    codes = []
    for field in layout.fields:
        if field.definition.decode == "scope":
            codes.append("ii")
        elif field.item in _CODES:
            codes.append(f"{field.count or ''}{_CODES[field.item]}")
        elif field.size:
            codes.append(f"{field.size}{'x' if field.item == 'reserved' else 's'}")
    return "".join(codes)


def decoders_module(schema: Schema, output: Output) -> str:
    """Return the module with the classes of some events, or of records with their parsers."""
    layouts = [one for one in schema.of_sources(output.sources) if one.definition.class_name]
    blocks = [_class(schema, one) for one in layouts]
    blocks += (parser for one in layouts for parser in _parsers(schema, one))
    enums = {field.definition.enum for one in layouts for field in one.fields} - {"", *HOMES}
    homes = dict.fromkeys(enums, "quorumbook.node.domain.terms")
    homes["formats"] = "quorumbook.client.formats:records"
    body = "\n\n\n".join([*blocks, output.code.strip()])
    return module(origin(output), output.doc, body, homes)


def _attributes(schema: Schema, layout: Layout) -> list[Attribute]:
    """Return the attributes of a layout's class. Those with a default come last."""
    attributes: list[Attribute] = []
    index = 0
    for field in layout.named_fields:
        definition = field.definition
        if definition.decode == "scope":
            doc = f"A value of `{definition.enum}`."
            subject = "The number of what the scope names; 0 for the venue."
            attributes += [
                Attribute("scope", "int", doc, f"fields[{index + 1}]", definition.enum),
                Attribute("subject", "int", subject, f"fields[{index}]"),
            ]
            index += 2
            continue
        if definition.decode != "skip":
            annotation, value = _decoded(schema, layout, field, index)
            flag = f"true unless `{field.name}` is 0: " if annotation == "bool" else ""
            doc = sentence(flag + meaning(field))
            attributes.append(
                Attribute(field.python, annotation, doc, value, definition.enum, definition.default)
            )
        index += field.count if field.count and field.item in WIDTHS else 1
    for name, doc in layout.definition.derived.items():
        attributes.append(Attribute(name, "int", sentence(doc), "0", default=0))
    return sorted(attributes, key=lambda one: one.default is not None)


def _decoded(schema: Schema, layout: Layout, field: Field, index: int) -> tuple[str, str]:
    """Return the type of a field's attribute, and how it is computed."""
    value, decode = f"fields[{index}]", field.definition.decode
    if layout.kind == "events":  # They are decoded without conversions, for speed.
        if field.count or decode:
            raise SchemaError(f"{layout.source}: {layout.name}: an event has only plain fields")
        return "int" if field.is_integer else "bytes", value
    if field.is_integer:
        return ("bool", f"{value} != 0") if decode == "bool" else ("int", value)
    if field.item in WIDTHS:
        entries = f"fields[{index}:{index + field.count}]"
        kept = f"tuple(filter(None, {entries}))" if decode == "nonzero" else entries
        return "tuple[int, ...]", kept
    if field.count:
        return f"tuple[{schema.layouts['records', field.item].definition.class_name}, ...]", value
    return ("str", f"text_of({value})") if field.item == "text" else ("bytes", value)


def _class(schema: Schema, layout: Layout) -> str:
    definition, attributes = layout.definition, _attributes(schema, layout)
    enums = [f"{one.name}={one.enum}" for one in attributes if one.enum]
    lines = [bracketed("@prints(", enums, ")")] if enums else []
    lines += [f"class {definition.class_name}(NamedTuple):", docstring(definition.doc, INDENT), ""]
    if layout.kind == "events":
        lines.append(f"{INDENT}header: Header")
    for one in attributes:
        default = "" if one.default is None else f" = {one.default}"
        lines += [f"{INDENT}{one.name}: {one.annotation}{default}", docstring(one.doc, INDENT)]
    for name in definition.members:
        if name not in schema.outputs.members:
            raise SchemaError(f"{layout.source}: {layout.name}: outputs.toml has no member {name}")
        lines += ["", textwrap.indent(schema.outputs.members[name].strip(), INDENT)]
    return "\n".join(lines)


def _parsers(schema: Schema, layout: Layout) -> Iterator[str]:
    """Yield the functions that read a record."""
    definition, name = layout.definition, layout.name
    kind, make = definition.class_name, f"{definition.class_name}._make"
    attributes = _attributes(schema, layout)
    skips = any(one.definition.decode == "skip" for one in layout.fields)
    converts = any(one.value != f"fields[{index}]" for index, one in enumerate(attributes))
    if (skips or converts) and (definition.parse_one or definition.parse_list):
        make = f"_{name.lower()}"
        values = [f"{one.name}={one.value}" for one in attributes]
        yield (
            f"def {make}(fields: tuple[Any, ...]) -> {kind}:\n"
            + bracketed(f"return {kind}(", values, ")", INDENT)
        )
    if definition.parse_one:
        yield (
            f"def {definition.parse_one}(record: bytes) -> {kind}:\n"
            f'    """Read one {name} record."""\n'
            f"    return {make}(formats.{name}.unpack(record))"
        )
    if definition.parse_list:
        yield (
            f"def {definition.parse_list}(records: bytes) -> list[{kind}]:\n"
            f'    """Read {name} records."""\n'
            f"    return list(map({make}, formats.{name}.iter_unpack(records)))"
        )


def events_module(schema: Schema) -> str:
    """Return the module that finds the class of an event by its number."""
    modules = {name: Path(o.path).stem for o in schema.outputs.decoders for name in o.sources}
    classes, entries = [], []
    for one in schema.of_kind("events"):
        classes.append(f"{modules[one.source]}.{one.definition.class_name}")
        number = f"{schema.module_of(one).replace('events', 'layout')}.{one.constant}"
        entry = bracketed(f"{number}: (", [classes[-1], f"formats.{one.name}"], "),", INDENT)
        entries.append(textwrap.dedent(entry).removesuffix(","))
    union = f"\n{INDENT}| ".join([*classes, "OtherEvent"])
    table = one_per_line("_BODIES: dict[int, tuple[type[Event], Struct]] = {", entries, "}")
    body = f"{_OTHER_EVENT}\n\nEvent = (\n{INDENT}{union}\n)\n\n{table}\n\n{_EVENT_PARSERS}"
    homes = {
        **dict.fromkeys(modules.values(), "quorumbook.client.event_types"),
        "parse_header": "quorumbook.client.event_types.event_header",
        "formats": "quorumbook.client.formats:events",
        "layout": "quorumbook.node.domain:events",
        "vault_layout": "quorumbook.node.domain:vault_events",
    }
    return module("events", "Decodes events, one at a time, when they are needed.", body, homes)


def with_exported_events(schema: Schema, text: str) -> str:
    """Return `quorumbook/__init__.py` with the classes of all private and public events."""
    names = set(re.findall(r'^    "(\w+)",$', text, re.MULTILINE))
    for stream in ("private", "public"):
        home = f"quorumbook.client.event_types.{stream}_events"
        old = re.search(rf"    from {home} import \(([^)]+)\)", text)
        assert old is not None
        found = [one.definition.class_name for one in schema.of_sources([f"events/{stream}.toml"])]
        names = names.difference(re.findall(r"\w+", old[1])).union(found)
        text = text.replace(old[0], import_statement(home, found, INDENT))
    listed = one_per_line("__all__ = [", (f'"{name}"' for name in sorted(names)), "]")
    return re.sub(r"__all__ = \[[^]]+\]", listed, text)

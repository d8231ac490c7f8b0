"""Reads the schema, gives each field its offset, and checks the layouts."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final

from quorumbook.node.schema.generator.definitions import (
    SCHEMA,
    Constant,
    Enum,
    FieldDefinition,
    LayoutDefinition,
    Outputs,
    SchemaError,
    checked,
    read,
)

WIDTHS: Final = {"i16": 2, "i32": 4, "i64": 8}
FRAME_HEADER_SIZE: Final = 8
BODY_OFFSETS: Final = {"records": 0, "commands": 16, "events": 40, "messages": FRAME_HEADER_SIZE}
"""Where the fields of each kind begin. A kind's layouts may contain those of earlier kinds."""
_NUMBERS: Final = {
    "records": range(1, 1 << 15),
    "commands": range(1, 128),
    "events": range(160, 256),
    "messages": (128, *range(256, 512)),
}
_SENDERS: Final = {
    "commands": ("account", "resolver", "operator", "replica", "leader"),
    "messages": ("client", "node", "both"),
}


@dataclass(frozen=True)
class Field:
    """A field at its offset. `item` is its type, or that of its `count` elements."""

    definition: FieldDefinition
    offset: int
    size: int
    item: str
    count: int = 0
    doc: str = ""
    is_included: bool = False

    @property
    def name(self) -> str:
        """The name in the manual."""
        return self.definition.name or "reserved"

    @property
    def python(self) -> str:
        """The name of its argument or attribute."""
        return self.definition.python or self.name

    @property
    def is_integer(self) -> bool:
        """Whether it is a single number."""
        return self.item in WIDTHS and not self.count


@dataclass(frozen=True)
class Layout:
    """A command, event, record or message. `size` is without the records that may follow."""

    kind: str
    name: str
    source: str
    definition: LayoutDefinition
    fields: tuple[Field, ...]
    size: int

    @property
    def prefix(self) -> str:
        """What the constants of its offsets and its size begin with."""
        return self.definition.prefix or self.name

    @property
    def constant(self) -> str:
        """The name of the constant with its number."""
        return self.definition.constant or self.name

    @property
    def named_fields(self) -> list[Field]:
        """The fields without the reserved bytes and the records that may follow."""
        return [one for one in self.fields if one.item not in {"reserved", "records"}]


@dataclass
class Schema:
    """All files of the schema. Constants and enums are listed by their file."""

    outputs: Outputs
    layouts: dict[tuple[str, str], Layout] = field(default_factory=dict)
    constants: dict[str, dict[str, Constant]] = field(default_factory=dict)
    enums: dict[str, dict[str, Enum]] = field(default_factory=dict)

    def of_kind(self, kind: str) -> list[Layout]:
        """Return the layouts of a folder without the parts, by their numbers."""
        found = [one for one in self.layouts.values() if one.kind == kind]
        whole = [one for one in found if not one.definition.part]
        return sorted(whole, key=lambda one: one.definition.number or 1 << 15)

    def of_sources(self, sources: Iterable[str]) -> list[Layout]:
        """Return the layouts of these files, in the order in which they are written."""
        return [one for name in sources for one in self.layouts.values() if one.source == name]

    def module_of(self, layout: Layout) -> str:
        """Return the name of the module with a layout's constants."""
        return next(Path(o.path).stem for o in self.outputs.constants if layout.source in o.sources)


def load(folder: Path = SCHEMA) -> Schema:
    """Read the schema. Raises SchemaError, which names the file and the layout."""
    schema = Schema(checked(read(folder / "outputs.toml"), Outputs, "outputs.toml"))
    for kind in BODY_OFFSETS:
        # A layout can include only what was read before it.
        paths = (folder / kind).glob("*.toml")
        for path in sorted(paths, key=lambda one: (one.stem != "parts", one.stem)):
            _load_file(schema, kind, path)
    return schema


def _load_file(schema: Schema, kind: str, path: Path) -> None:
    source = f"{kind}/{path.name}"
    if not any(source in output.sources for output in schema.outputs.constants):
        raise SchemaError(f"{source}: no module of [[constants]] in outputs.toml lists this file")
    tables = read(path)
    schema.constants[source] = checked(tables.pop("constants", {}), dict[str, Constant], source)
    schema.enums[source] = checked(tables.pop("enums", {}), dict[str, Enum], source)
    for name, table in tables.items():
        definition = checked(table, LayoutDefinition, f"{source}: {name}")
        start = FRAME_HEADER_SIZE if (kind, name) == ("events", "HEADER") else BODY_OFFSETS[kind]
        try:
            fields = _place_fields(schema, kind, definition, start)
            size = start + sum(one.size for one in fields)
            layout = Layout(kind, name, source, definition, fields, size)
            _check(schema, layout)
        except SchemaError as error:
            raise SchemaError(f"{source}: {name}: {error}") from None
        schema.layouts[kind, name] = layout


def _place_fields(
    schema: Schema, kind: str, definition: LayoutDefinition, offset: int
) -> tuple[Field, ...]:
    fields: list[Field] = []
    for entry in definition.fields:
        if [bool(entry.name), entry.reserved > 0, bool(entry.include)].count(True) != 1:
            raise SchemaError("each entry of `fields` needs one of `name`, `reserved`, `include`")
        if entry.include:
            added = _included(schema, kind, entry, offset)
        elif entry.reserved:
            added = [Field(entry, offset, entry.reserved, "reserved")]
        else:
            added = [_field(schema, entry, offset)]
        fields += added
        offset += sum(one.size for one in added)
    return tuple(fields)


def _included(schema: Schema, kind: str, entry: FieldDefinition, offset: int) -> list[Field]:
    """Return the fields of another layout. They keep their offsets, and so their constants."""
    layouts = schema.layouts
    other = layouts.get((kind, entry.include)) or layouts.get(("commands", entry.include))
    if other is None:
        raise SchemaError(f"{entry.include} must be defined before it is included")
    if other.fields and other.fields[0].offset != offset:
        raise SchemaError(f"{other.name} begins at offset {other.fields[0].offset}, not {offset}")
    if unknown := entry.docs.keys() - {one.name for one in other.fields}:
        raise SchemaError(f"{other.name} has no field {min(unknown)}")
    return [
        replace(one, doc=entry.docs.get(one.name, one.doc), is_included=True)
        for one in other.fields
    ]


def _field(schema: Schema, entry: FieldDefinition, offset: int) -> Field:
    if not entry.doc and not entry.enum:
        raise SchemaError(f"{entry.name} needs a `doc` or an `enum`")
    doc = entry.doc or "{values}"
    if entry.type == "records":
        return Field(entry, offset, 0, "records", doc=doc)
    if sized := re.fullmatch(r"(bytes|text(?= 64$)) ([1-9]\d*)", entry.type):
        return Field(entry, offset, int(sized[2]), sized[1], doc=doc)
    array = re.fullmatch(r"(\w+)\[([1-9]\d*)\]", entry.type)
    item, count = (array[1], int(array[2])) if array else (entry.type, 0)
    if array and ("records", item) in schema.layouts:
        return Field(entry, offset, schema.layouts["records", item].size * count, item, count, doc)
    if item not in WIDTHS:
        raise SchemaError(f"{entry.name} has the unknown type {entry.type!r}")
    if missing := -offset % WIDTHS[item]:
        raise SchemaError(f"{entry.name} is not aligned: put {{ reserved = {missing} }} before it")
    return Field(entry, offset, WIDTHS[item] * (count or 1), item, count, doc)


def _check(schema: Schema, layout: Layout) -> None:
    definition, names = layout.definition, [one.name for one in layout.named_fields]
    if len(set(names)) != len(names):
        raise SchemaError("two fields have the same name")
    if definition.part:
        return
    if missing := -layout.size % 8:  # Nodes copy frames eight bytes at a time.
        raise SchemaError(f"the size is no multiple of 8: end with {{ reserved = {missing} }}")
    if (layout.kind, layout.name) in schema.layouts:
        raise SchemaError("another file has this name, too")
    numbers, number = _NUMBERS[layout.kind], definition.number
    if (number is not None or layout.kind != "records") and number not in numbers:
        raise SchemaError(f"`number` must be one for {layout.kind}, up to {numbers[-1]}")
    for other in schema.of_kind(layout.kind):
        if number is not None and other.definition.number == number:
            raise SchemaError(f"{other.name} has the number {number} already")
    senders = _SENDERS.get(layout.kind, ("",))
    if definition.sender not in senders:
        raise SchemaError(f"`sender` must be {' or '.join(senders) or 'left out'}")
    if definition.sender == "account" and names[:1] != ["account"]:
        raise SchemaError('a command for an account begins with { include = "FOR_ACCOUNT" }')
    if layout.kind == "events" and not definition.class_name:
        raise SchemaError("an event needs a `class`")

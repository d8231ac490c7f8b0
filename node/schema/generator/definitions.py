"""The keys that the schema's files may have. node/schema/README.md says what each one means."""

import tomllib
from pathlib import Path
from typing import Any, Final, Literal

import msgspec

ROOT: Final = Path(__file__).resolve().parents[3]
SCHEMA: Final = ROOT / "node" / "schema"


class SchemaError(Exception):
    """A file of the schema is wrong."""


class Definition(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A table of a TOML file. An unknown key is an error."""


class FieldDefinition(Definition, frozen=True):
    """One entry of `fields`: a field, reserved bytes, or the fields of another layout."""

    name: str = ""
    type: str = ""
    doc: str = ""
    enum: str = ""
    constant: str = ""
    python: str = ""
    decode: Literal["", "bool", "nonzero", "scope", "skip"] = ""
    default: int | None = None
    reserved: int = 0
    include: str = ""
    docs: dict[str, str] = msgspec.field(default_factory=dict)


class LayoutDefinition(Definition, frozen=True):
    """A command, event, record or message."""

    doc: str
    fields: list[FieldDefinition]
    number: int | None = None
    sender: str = ""
    since: int = 1
    part: bool = False
    internal: bool = False
    prefix: str = ""
    constant: str = ""
    encoder: str | bool = True
    class_name: str = msgspec.field(default="", name="class")
    members: tuple[str, ...] = ()
    derived: dict[str, str] = msgspec.field(default_factory=dict)
    parse_one: str = ""
    parse_list: str = ""


class Constant(Definition, frozen=True):
    """A constant that is no offset: a number, a Python expression, or a tuple of constants."""

    value: int | str | list[str]
    doc: str = ""


class Enum(Definition, frozen=True):
    """Named numbers, which become constants and an IntEnum."""

    doc: str
    values: dict[str, int]


class Output(Definition, frozen=True):
    """A generated module, and the files of the schema that it is made from."""

    path: str
    sources: list[str]
    doc: str
    class_name: str = msgspec.field(default="", name="class")
    code: str = ""


class Outputs(Definition, frozen=True):
    """The contents of outputs.toml."""

    constants: list[Output]
    encoders: Output
    decoders: list[Output]
    members: dict[str, str]


def read(path: Path) -> dict[str, Any]:
    """Return the tables of a TOML file."""
    try:
        return tomllib.loads(path.read_text())
    except tomllib.TOMLDecodeError as error:
        raise SchemaError(f"{path.name}: {error}") from error


def checked[Value](value: object, kind: type[Value], where: str) -> Value:
    """Return a table as a definition. Raises SchemaError for a wrong or missing key."""
    try:
        return msgspec.convert(value, kind)
    except msgspec.ValidationError as error:
        raise SchemaError(f"{where}: {error}") from error

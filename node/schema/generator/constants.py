"""Generates the numbers, offsets and sizes in `node/domain` and `node/protocol/messages.py`."""

from collections.abc import Iterable, Iterator
from typing import Final

from quorumbook.node.schema.generator.definitions import Constant, Output, SchemaError
from quorumbook.node.schema.generator.layouts import Layout, Schema
from quorumbook.node.schema.generator.python_text import (
    INDENT,
    bracketed,
    comment,
    docstring,
    module,
    one_per_line,
)

_CLIENT_TABLES: Final = '''
CLIENT_COMMAND_SIZES: Final[list[int]] = [
    0 if COMMAND_SENDERS[kind] == LEADER else COMMAND_SIZES.get(kind, 0)
    for kind in range(commands.MAX_COMMAND + 1)
]
"""The same by number, for commands of clients: 0 if there is no such command."""

FIRST_COMMAND_SIZES: Final[list[int]] = [
    size if COMMAND_SINCE[kind] == 1 else 0 for kind, size in enumerate(CLIENT_COMMAND_SIZES)
]
"""The same under rules 1."""
'''
_SENDERS: Final = '''ACCOUNT: Final = 1
"""Any key that may act for the account that the command names."""
RESOLVER: Final = 2
"""A resolver, or an operator."""
OPERATOR: Final = 3
REPLICA: Final = 4
"""The settler of a replica."""
LEADER: Final = 5
"""The leader itself, with session 0."""

{senders}
COMMAND_SENDERS: Final[list[int]] = [
    _SENDERS.get(kind, 0) for kind in range(commands.MAX_COMMAND + 1)
]
"""Who may send a command, by its number: 0 if there is no such command."""

{since}
COMMAND_SINCE: Final[list[int]] = [_SINCE.get(kind, 1) for kind in range(commands.MAX_COMMAND + 1)]
"""The first rules that have a command, by its number. Older rules reject it as unknown."""
'''


def constants_module(schema: Schema, output: Output) -> str:
    """Return the module with the constants of some files of the schema."""
    values: dict[str, int] = {}
    blocks = ["\n".join(_layout_lines(one, values)) for one in schema.of_sources(output.sources)]
    classes = []
    for source in output.sources:
        lines = (_constant(name, one) for name, one in schema.constants[source].items())
        blocks.append("\n".join(lines))
        for name, enum in schema.enums[source].items():
            blocks.append("\n".join(f"{key}: Final = {one}" for key, one in enum.values.items()))
            classes.append(_enum(name, enum.doc, ((key, key) for key in enum.values)))
    if output.class_name == "MessageType":
        blocks += _message_tables(schema.of_sources(output.sources))
    if output.class_name:
        classes.append(_type_enum(schema, output))
    body = "\n\n\n".join(["\n\n".join(filter(None, blocks)), *classes])
    homes = {"vault_events": "quorumbook.node.domain"}
    return module(origin(output), output.doc, body, homes)


def origin(output: Output) -> str:
    """Return the file of the schema that a module is made from, or the folder of its files."""
    return output.sources[0] if len(output.sources) == 1 else output.sources[0].partition("/")[0]


def _layout_lines(layout: Layout, values: dict[str, int]) -> Iterator[str]:
    """Yield a layout's constants. Those that it shares with an earlier layout are in `values`."""

    def define(name: str, value: int, comment: str = "") -> list[str]:
        if name not in values:
            values[name] = value
            return [f"{name}: Final = {value}{comment and f'  # {comment}'}"]
        if values[name] != value:
            raise SchemaError(f"{layout.source}: {layout.name}: {name} is {values[name]} already")
        return []

    definition = layout.definition
    if definition.number is None:
        yield comment(f"{layout.name}: {definition.doc}")
    else:
        yield from define(layout.constant, definition.number)
        yield docstring(definition.doc)
    for entry in definition.fields:
        if entry.include:
            names = ", ".join(one.name for one in layout.named_fields if one.is_included)
            yield comment(f"As in {entry.include}: {names}.")
    for field in layout.fields:
        if field.definition.name and not field.is_included:
            name = field.definition.constant or f"{layout.prefix}_{field.name.upper()}"
            yield from define(name, field.offset, field.definition.type)
    if not definition.part:
        yield from define(f"{layout.prefix}_SIZE", layout.size)


def _constant(name: str, constant: Constant) -> str:
    value = constant.value
    if isinstance(value, list):
        line = bracketed(f"{name}: Final = (", value, ")")
    else:
        line = f"{name}: Final = {value if isinstance(value, str) else format(value, '_')}"
    return f"{line}\n{docstring(constant.doc)}" if constant.doc else line


def _enum(name: str, doc: str, members: Iterable[tuple[str, str]]) -> str:
    lines = "\n".join(f"{INDENT}{member} = {value}" for member, value in members)
    return f"class {name}(IntEnum):\n{docstring(doc, INDENT)}\n\n{lines}"


def _type_enum(schema: Schema, output: Output) -> str:
    """Return the enum of all session messages, or of all events."""
    if output.class_name == "MessageType":
        found = [one for one in schema.of_kind("messages") if one.source in output.sources]
        return _enum(
            "MessageType", "The session-layer messages.", ((o.name, o.name) for o in found)
        )
    members = (
        (one.name, one.constant if one.source in output.sources else number_of(schema, one))
        for one in schema.of_kind("events")
    )
    return _enum(output.class_name, "The events of the venue.", members)


def _message_tables(layouts: list[Layout]) -> list[str]:
    found = [one for one in layouts if one.kind == "messages"]
    client = [f"{o.name}: {o.prefix}_SIZE" for o in found if o.definition.sender != "node"]
    node = [
        f"{one.name}: {0 if one.fields and not one.fields[-1].size else f'{one.prefix}_SIZE'}"
        for one in found
        if one.definition.sender != "client"
    ]
    return [
        f"HIGHEST_MESSAGE: Final = {max(one.definition.number or 0 for one in found)}",
        _table("CLIENT_MESSAGE_SIZES", client) + '\n"""The messages that a client may send."""',
        _table("NODE_MESSAGE_SIZES", node)
        + '\n"""The messages that a node may send; 0 where the size varies."""',
    ]


def _table(name: str, entries: Iterable[str]) -> str:
    return one_per_line(f"{name}: Final[dict[int, int]] = {{", entries, "}")


def number_of(schema: Schema, layout: Layout) -> str:
    """Return how other modules write a layout's number."""
    return f"{schema.module_of(layout)}.{layout.constant}"


def size_of(schema: Schema, layout: Layout) -> str:
    """Return how other modules write a layout's size."""
    return f"{schema.module_of(layout)}.{layout.prefix}_SIZE"


def command_types(schema: Schema) -> str:
    """Return the module with `CommandType`."""
    members = ((one.name, number_of(schema, one)) for one in schema.of_kind("commands"))
    body = _enum("CommandType", "The commands that a log may contain.", members)
    return module("commands", "The names of the commands, for logs and reports.", body)


def command_sizes(schema: Schema) -> str:
    """Return the module with the size of each command."""
    found = schema.of_kind("commands")
    sizes = (f"{number_of(schema, one)}: {size_of(schema, one)}" for one in found)
    body = f"{_table('COMMAND_SIZES', sizes)}\n{_CLIENT_TABLES}"
    names = ("COMMAND_SENDERS", "COMMAND_SINCE", "LEADER")
    homes = dict.fromkeys(names, "quorumbook.node.domain.command_senders")
    return module("commands", "The size of every command's frame, by type.", body, homes)


def command_senders(schema: Schema) -> str:
    """Return the module that says who may send each command, and since which rules."""
    found = {number_of(schema, one): one.definition for one in schema.of_kind("commands")}
    senders = (f"{number}: {one.sender.upper()}" for number, one in found.items())
    since = (f"{number}: {one.since}" for number, one in found.items() if one.since > 1)
    body = _SENDERS.format(senders=_table("_SENDERS", senders), since=_table("_SINCE", since))
    return module("commands", "Who may send each command, and under which rules.", body)


def voted_commands(schema: Schema) -> str:
    """Return the module with the fields of operators' commands, to show a vote in words."""
    rows = []
    for one in schema.of_kind("commands"):
        if one.definition.sender == "operator" or one.prefix in {"STOP", "DISPUTE"}:
            for field in one.named_fields:
                is_time = field.python.endswith("_at_ns")
                plain = "time" if is_time else "number" if field.is_integer else field.item
                form = field.definition.enum or plain
                place = f"{field.offset}, {field.size}"
                rows.append(f'({one.definition.number}, "{field.name}", {place}, "{form}")')
    table = one_per_line("FIELDS: Final[list[tuple[int, str, int, int, str]]] = [", rows, "]")
    body = f'{table}\n"""Command, field, offset, size, and the name of its form or its enum."""'
    return module("commands", "The fields of the commands that operators can vote for.", body)

"""Writes Python source in the form that ruff's formatter leaves unchanged."""

import ast
import re
import textwrap
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from quorumbook.node.schema.generator.layouts import Field

LINE_LENGTH: Final = 100
INDENT: Final = "    "
GENERATED: Final = (
    "# Generated from node/schema/{}. Do not edit.\n"
    "# Change that, and run `python -m quorumbook.node.schema`."
)

_STANDARD_MODULES: Final = ("collections.abc", "decimal", "enum", "struct", "typing")
_IMPORTS: Final = {
    "collections.abc": "Iterator",
    "decimal": "Decimal",
    "enum": "IntEnum",
    "struct": "Struct",
    "typing": "Any Final NamedTuple",
    "librt.strings": "write_i16_le write_i32_le write_i64_le",
    "mypy_extensions": "i64",
    "quorumbook.client.display": "lots_in_shares money_in_usdc price_in_usdc prints",
    "quorumbook.client.event_types.event_header": "Header",
    "quorumbook.client.names": "repr_with_text text_of",
    "quorumbook.client.parlay_legs": "ParlayLeg unpack_legs",
    "quorumbook.node.domain": "commands vault_commands",
    "quorumbook.node.domain.codes": "Code",
    "quorumbook.node.domain.limits": "Limit",
    "quorumbook.node.domain.units": "NANOSECONDS_PER_SECOND",
    "quorumbook.node.protocol.frame_buffer": "FrameBuffer as_i16 as_i32",
    "quorumbook.node.protocol.names": "pad_name",
}
"""The names that generated code may use without saying where they come from."""
HOMES: Final = {name: home for home, names in _IMPORTS.items() for name in names.split()}


def module(source: str, doc: str, body: str, homes: Mapping[str, str] | None = None) -> str:
    """Return a generated module, which imports the names that its body uses.

    `homes` has the modules of more names. `package.module:name` imports `name` under an alias.
    """
    known = {**HOMES, **(homes or {})}
    names = (node for node in ast.walk(ast.parse(body)) if isinstance(node, ast.Name))
    used = {name.id for name in names if isinstance(name.ctx, ast.Load)}
    imports = _import_block({name: known[name] for name in known.keys() & used})
    gap = "\n\n\n" if body.startswith(("class ", "def ", "@")) else "\n\n"
    head = "\n\n".join(filter(None, (docstring(doc), imports)))
    return f"{GENERATED.format(source)}\n{head}{gap}{body.rstrip()}\n"


def _import_block(homes: Mapping[str, str]) -> str:
    statements: dict[tuple[str, str], list[str]] = {}
    for name, place in homes.items():
        home, _, original = place.partition(":")
        member = f"{original} as {name}" if original else name
        statements.setdefault((home, original), []).append(member)
    sections: dict[int, list[str]] = {}
    for (home, _), members in sorted(statements.items(), key=lambda one: (one[0][0], min(one[1]))):
        section = 0 if home in _STANDARD_MODULES else 2 if home.startswith("quorumbook") else 1
        sections.setdefault(section, []).append(import_statement(home, members))
    return "\n\n".join("\n".join(sections[number]) for number in sorted(sections))


def import_statement(home: str, names: Iterable[str], indent: str = "") -> str:
    """Return `from home import names`, sorted as ruff sorts: constants, classes, the rest."""
    ordered = sorted(names, key=lambda one: (not one.isupper(), one[0].islower(), one.lower()))
    line = f"{indent}from {home} import {', '.join(ordered)}"
    if len(line) <= LINE_LENGTH:
        return line
    return one_per_line(f"from {home} import (", ordered, ")", indent)


def bracketed(head: str, items: Sequence[str], tail: str, indent: str = "") -> str:
    """Return items between brackets: on one line if they fit, else one on each."""
    line = f"{indent}{head}{', '.join(items)}{tail}"
    return line if len(line) <= LINE_LENGTH else one_per_line(head, items, tail, indent)


def one_per_line(head: str, items: Iterable[str], tail: str, indent: str = "") -> str:
    """Return items between brackets, one on each line."""
    lines = [head, *(textwrap.indent(f"{item},", INDENT) for item in items), tail]
    return textwrap.indent("\n".join(lines), indent)


def docstring(text: str, indent: str = "") -> str:
    """Return a docstring. Long text is split after its first sentence, and wrapped."""
    text = text.strip()
    if "\n" not in text and len(f'{indent}"""{text}"""') <= LINE_LENGTH:
        return f'{indent}"""{text}"""'
    if "\n" not in text:
        text = re.sub(r"(?<=\.) ", "\n\n", text, count=1)
    summary, _, rest = text.partition("\n")
    if len(f'{indent}"""{summary}') > LINE_LENGTH:
        summary = re.sub(r"[:;] (.)", lambda match: f".\n\n{match[1].upper()}", summary, count=1)
    lines: list[str] = []
    for line in f'"""{summary}\n{rest}'.rstrip().split("\n"):
        hanging = "  " if line.startswith("- ") else ""
        # The closing quotes of a single line must fit on it.
        width = LINE_LENGTH - len(indent) - (0 if rest or "\n" in summary else 3)
        wrapped = textwrap.wrap(line, width, subsequent_indent=hanging, break_on_hyphens=False)
        lines += wrapped or [""]
    return textwrap.indent("\n".join([*lines, '"""']), indent)


def comment(text: str) -> str:
    """Return a comment, wrapped."""
    return textwrap.fill(text, LINE_LENGTH, initial_indent="# ", subsequent_indent="# ")


def meaning(field: Field) -> str:
    """Return what a field means, without the manual's links, and with its enum by name."""
    text = re.sub(r"\[([^]]+)\]\(#[^)]+\)", r"\1 in docs/protocol.md", field.doc)
    return text.replace("{values}", f"a value of `{field.definition.enum}`")


def sentence(text: str) -> str:
    """Return a description as a sentence."""
    return f"{text[0].upper()}{text[1:]}."

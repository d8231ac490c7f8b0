"""The lines of keys in a valid TOML document. tomllib does not keep them."""

import tomllib
from collections.abc import Iterator, Mapping


def key_lines(text: str) -> dict[str, int]:
    """Return the first line of each table and key, by its dotted name.

    The parser itself reads one statement at a time, so every way to write a key counts.
    """
    lines: dict[str, int] = {}
    header, statement, first = "", "", 1
    for number, line in enumerate(text.split("\n"), start=1):
        statement += f"{line}\n"
        is_header = statement.lstrip().startswith("[")
        try:
            found = tomllib.loads(statement if is_header else header + statement)
        except tomllib.TOMLDecodeError:
            continue  # The value goes on in the next line.
        for name in _names(found):
            lines.setdefault(name, first)
        header, statement, first = statement if is_header else header, "", number + 1
    return lines


def _names(table: Mapping[str, object]) -> Iterator[str]:
    for name, value in table.items():
        yield name
        if isinstance(value, dict):
            yield from (f"{name}.{inner}" for inner in _names(value))

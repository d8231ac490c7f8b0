"""The reference of the keys' roles and of the database's, from the tables that enforce them."""

import re
from collections.abc import Iterator, Mapping
from typing import Final

from generators.markup import code_list, markdown_table
from quorumbook.cluster.operations.machines.database_roles import GRANTS, OWNERS, PEOPLE, ROLES
from quorumbook.node.domain import role_table
from quorumbook.node.domain.terms import Role
from quorumbook.node.schema.generator.layouts import load

_CONDITIONS: Final = {
    role_table.YES: "",
    role_table.LIMITED: " (limited)",
    role_table.VOTE: " (vote)",
    role_table.LIMITED_OR_VOTE: " (limited, or vote)",
    role_table.APPROVED: " (approved)",
    role_table.AS_STAFF: " (own events)",
}


def commands() -> Iterator[str]:
    """Yield who may send each command. Commands with the same senders share a row."""
    names = {one.definition.number: one.name for one in load().of_kind("commands")}
    groups: dict[tuple[str, str], list[str]] = {}
    for number, row in role_table.ROWS.items():
        senders = _senders(row.cells), _senders(row.cells | row.protected)
        groups.setdefault(senders, []).append(names[number])
    rows = (
        (code_list(group), plain, "the same" if protected == plain else protected)
        for (plain, protected), group in groups.items()
    )
    yield markdown_table(("commands", "without protection", "with protection"), rows)


def database_rights() -> Iterator[str]:
    """Yield what each role may do with which tables."""
    rows = []
    for role in (*ROLES, *PEOPLE):
        tables = {"owns": [f"`{start}_*`" for start, owner in OWNERS.items() if owner == role]}
        for pattern, rights, roles in GRANTS:
            if role in roles:
                tables.setdefault(rights, []).append(_tables(pattern))
        rows += [(role, rights, ", ".join(names)) for rights, names in tables.items() if names]
    yield markdown_table(("role", "rights", "tables"), rows)


def _senders(cells: Mapping[int, int]) -> str:
    allowed = {role: cell for role, cell in sorted(cells.items()) if cell != role_table.NO}
    senders = (Role(role).name.lower() + _CONDITIONS[cell] for role, cell in allowed.items())
    return ", ".join(senders) or "nobody"


def _tables(pattern: str) -> str:
    """Return a pattern of `GRANTS` as names, in which `*` stands for any ending."""
    if excepting := re.fullmatch(r"(\^\w+)\(\?!(.+)\)", pattern):
        start, exceptions = excepting.groups()
        return f"{_tables(start)} except {_tables(f'{start}({exceptions})').replace(',', ' and')}"
    names = (one.removeprefix("^") for one in _alternatives(pattern))
    return code_list(dict.fromkeys(one[:-1] if one.endswith("$") else f"{one}*" for one in names))


def _alternatives(pattern: str) -> list[str]:
    if not (group := re.search(r"\(([^()]*)\)", pattern)):
        return [pattern]
    before, after = pattern[: group.start()], pattern[group.end() :]
    return [one for word in group[1].split("|") for one in _alternatives(before + word + after)]

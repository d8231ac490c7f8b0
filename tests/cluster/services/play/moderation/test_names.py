"""No member can take a name that looks like another's."""

from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import Database, open_database
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.backups.web_tables import copy_tables, load_tables
from quorumbook.cluster.services.web.exchange.leader_names import remove_name, write_name
from quorumbook.cluster.services.web.transport.http.problems import Problem
from tests.cluster.services.play.test_names_and_codes import database, wallet

__all__ = ["database"]


def choose(database: Database, member: int, name: str) -> str:
    try:
        with database.transaction() as transaction:
            write_name(transaction, wallet(member), name)
    except Problem as problem:
        return problem.code
    return "ok"


@pytest.mark.parametrize(
    ("name", "copy"),
    [
        *(("Alice", one) for one in ("Alice\ufe0f", "Ali\u180bce", "Alice\U000e0100")),
        *(("Alice", one) for one in ("\u0410lice", "\u0430lice", "AIice", "A1ice", "Ali\u0307ce")),
        ("Tom", "Torn"),
        ("Zo\u00eb", "\u0396\u03bf\u0451"),
        ("\u0412\u0435\u0440\u0430", "Bepa"),
        ("\u30ab\u30a4", "\u529b\u30a4"),
    ],
)
def test_look_alike_is_refused_until_the_name_is_free(
    database: Database, name: str, copy: str
) -> None:
    assert [choose(database, 1, name), choose(database, 2, copy)] == ["ok", "name_taken"]
    with database.transaction() as transaction:
        remove_name(transaction, wallet(1), "")
    assert [choose(database, 2, copy), choose(database, 2, name)] == ["ok", "ok"]


def test_names_that_people_can_tell_apart_are_accepted(database: Database) -> None:
    names = ["Alice", "\u0410\u043b\u0438\u0441\u0430", "Bob", "Bob \u2764\ufe0f", "Ian", "Lan"]
    names += [
        "Ali",
        "All",
        "Rene",
        "Ren\u00e9",
        "Accountant",
        "Badminton",
        "\u7530\u4e2d",
        "\u4e2d\u7530",
    ]
    assert [one for number, one in enumerate(names) if choose(database, number, one) != "ok"] == []


@pytest.mark.parametrize(
    "name",
    [
        *("The Founder", "Account 10", "Kim (\u0430ccount 8)"),
        *(
            "Founder",
            "Moderator",
            "M0DERATOR 2",
            "Kim [admin]",
            "\u2713 Moderador",
            "\uad00\ub9ac\uc790",
        ),
    ],
)
def test_name_cannot_imitate_how_the_record_names_others(database: Database, name: str) -> None:
    assert choose(database, 1, name) == "field_invalid"


@pytest.mark.parametrize("has_index", [False, True])
def test_restored_name_is_protected(database: Database, tmp_path: Path, *, has_index: bool) -> None:
    """Without the index, this is also how the names of an older version are taken over."""
    choose(database, 1, "Alice")
    copy_tables(database, tmp_path / "backup")
    with closing(Store(open_database(tmp_path / "restored"))) as restored:
        if has_index:
            restored.migrate()
        load_tables(tmp_path / "backup", restored.database)
        restored.migrate()
        assert choose(restored.database, 2, "AIice") == "name_taken"

"""The schema stays fit for the docs' recipe for Citus. Only the last test needs Citus."""

import re
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import Row, open_database
from quorumbook.client.history.schema import PARTITIONED
from quorumbook.node.domain.terms import Intent
from tests.support.history.citus import DISTRIBUTED, PAGE, distributed_history
from tests.support.history.exchange import Exchange
from tests.support.history.postgresql_server import PostgresqlServer

pytestmark = pytest.mark.integration

UNIQUE_KEYS = """
    SELECT CAST(COALESCE(pg_partition_root(i.indrelid), i.indrelid::regclass) AS text),
           array_agg(CAST(a.attname AS text))
    FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = ANY(i.indkey)
    WHERE i.indisunique OR i.indisexclusion GROUP BY i.indexrelid, i.indrelid"""


def record_a_trade(address: str, folder: Path) -> None:
    """Create the partitions of a month, which have keys of their own."""
    exchange = Exchange(folder)
    exchange.trade(Intent.BUY_YES, 5, 0.40)
    exchange.history(address).close()


@pytest.fixture(scope="module")
def recorded(postgresql: PostgresqlServer, tmp_path_factory: pytest.TempPathFactory) -> str:
    """Return the address of a history in PostgreSQL."""
    address = postgresql.create_database("fit_for_citus")
    record_a_trade(address, tmp_path_factory.mktemp("exchange"))
    return address


def rows(address: str, query: str) -> list[Row]:
    """Return the result of a query."""
    with closing(open_database(address)) as database, database.transaction() as transaction:
        return transaction.rows(query)


def test_every_unique_key_of_a_distributed_table_has_its_distribution_column(recorded: str) -> None:
    keys = [(table, key) for table, key in rows(recorded, UNIQUE_KEYS) if table in DISTRIBUTED]

    assert {table for table, _ in keys} == DISTRIBUTED.keys() != set()
    assert [(table, key) for table, key in keys if DISTRIBUTED[table] not in key] == []


def test_recipe_distributes_each_table_or_says_that_it_stays(recorded: str) -> None:
    (sentence,) = re.findall(r"These tables stay on the coordinator: (.*?)\. ", PAGE)
    staying = re.findall(r"`(\w+)`", sentence)
    tables = rows(
        recorded,
        "SELECT relname FROM pg_class WHERE relkind IN ('r', 'p') AND NOT relispartition "
        "AND relnamespace = CAST('public' AS regnamespace)",
    )

    assert sorted([*DISTRIBUTED, *staying]) == sorted(name for (name,) in tables)


def test_partitions_of_a_new_month_are_on_the_workers(tmp_path: Path) -> None:
    with distributed_history() as address:
        record_a_trade(address, tmp_path)
        found = rows(
            address,
            "SELECT CAST(logicalrelid AS text) FROM pg_dist_partition WHERE partmethod = 'h'",
        )

    months = {f"{table}_1970_01" for table in PARTITIONED if table in DISTRIBUTED}
    assert {name for (name,) in found} == {*DISTRIBUTED, *months}

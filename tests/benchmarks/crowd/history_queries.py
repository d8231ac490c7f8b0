"""Positions, leaderboard and revenue in a large history, in milliseconds of processor time.

`python -m tests.benchmarks.crowd.history_queries [--users N] [sqlite|postgresql]`. The rows are
made up: all users are on the leaderboard, have 20 positions, and have traded on each of 30 days.
The recorder computes its totals from them, as after an upgrade. Times include the server's.
"""

import asyncio
from collections.abc import Callable
from contextlib import closing
from statistics import median
from typing import Final

import click

from quorumbook.client.history import History
from quorumbook.client.history.revenue import ALL, DAY_NS
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.history.daily_sums import mark_summed
from quorumbook.cluster.services.history.totals import catch_up_totals, mark_totaled
from quorumbook.cluster.services.web.leader_names import write_name
from quorumbook.cluster.services.web.ranking import Ranking
from quorumbook.node.protocol.messages import EXECUTIONS
from tests.benchmarks.crowd.databases import (
    KINDS,
    Figures,
    Measured,
    empty_history,
    kinds_argument,
    say,
)

USERS: Final = 50_000
DAYS: Final = 30
MARKETS: Final = 2_000
"""With fills on each day."""
PAST_MARKETS: Final = 10_000
HELD_MARKETS: Final = 20
CHANGED: Final = 250
"""Accounts that trade between two readings of the leaderboard, which are five seconds apart."""
TIMES: Final = 7
MAKER: Final = 1


@click.command()
@click.option("--users", default=USERS, show_default=True, type=click.IntRange(CHANGED))
@kinds_argument
def main(*, users: int, kinds: tuple[str, ...]) -> None:
    """Measure and print."""
    say(f"{users:,} users, ms", {kind: measure(kind, users) for kind in kinds or KINDS})


def measure(kind: str, users: int = USERS) -> Figures:
    """Return the time of each query, and of those that use the totals also without them."""
    with empty_history(kind) as base, closing(Store(base.database)) as store:
        store.migrate()
        _fill(base, users)
        history = History(base.database)

        async def ask(question: Callable[[History], object]) -> object:
            return question(history)

        def revenue() -> None:
            assert history.revenue(maker=_address(MAKER), limit=10).total.users == users - 1

        def costs() -> None:
            markets = range(1, PAST_MARKETS, PAST_MARKETS // HELD_MARKETS)
            assert len(history.costs(MAKER, markets)) == HELD_MARKETS

        ranking = Ranking(store, ask, int.from_bytes)
        found = {
            "leaderboard without totals": _ms(base, lambda: asyncio.run(ranking.read_all()), 1),
            "revenue without totals": _ms(base, revenue, 1),
            "computing the totals": _ms(base, lambda: catch_up_totals(base.database), 1),
        }
        base.vacuum()
        return found | {
            "positions": _ms(base, costs),
            "leaderboard, read whole": _ms(base, lambda: asyncio.run(ranking.read_all()), 1),
            "leaderboard, no changes": _ms(base, lambda: asyncio.run(_request(ranking))),
            f"leaderboard, {CHANGED} changes": median(
                _follow(base, ranking, users, turn) for turn in range(TIMES)
            ),
            "revenue": _ms(base, revenue),
        }


def _ms(base: Measured, work: Callable[[], object], times: int = TIMES) -> float:
    return median(sum(base.seconds(work)) for _ in range(times)) * 1e3


def _address(account: int) -> bytes:
    return account.to_bytes(20)


def _fill(base: Measured, users: int) -> None:
    day = f"i % {DAYS} * {DAY_NS}"
    position = "0, 0, 0, 0, i * 7919 % 100003 - 50000, 1, i * 104729 % 1000003"
    with base.database.transaction() as transaction:
        for table, count, values in (
            ("history_positions", PAST_MARKETS, f"{MAKER}, i + 1, {position}"),
            ("history_positions", 20 * (users - 1), f"i / 20 + 2, i % 20 + 1, {position}"),
            ("history_market_days", DAYS, f"{day}, {ALL}, 9, 0, 9, 0, 2, 2"),
            ("history_market_days", DAYS * MARKETS, f"{day}, i / {DAYS} + 1, i, 0, i, 0, 2, 2"),
            (
                "history_account_days",
                DAYS * users,
                f"{ALL}, i / {users} * {DAY_NS}, i % {users} + 1, 1, 5",
            ),
            # A tenth of the users also has a row in one of the ten markets that the report lists.
            (
                "history_account_days",
                DAYS * (users // 10),
                f"{MARKETS} - i / {DAYS} % 10, {day}, i / {DAYS} + 1, 1, 5",
            ),
        ):
            transaction.execute(
                "WITH RECURSIVE n(i) AS (SELECT CAST(0 AS BIGINT) UNION ALL SELECT i + 1 FROM n "  # noqa: S608
                f"WHERE i < {count - 1}) INSERT INTO {table} SELECT {values} FROM n"
            )
        accounts = range(1, users + 1)
        transaction.insert(
            "history_accounts",
            ("account", "mode", "owner", "address", "stamp_ns", "log_index"),
            [(one, 1, 0, _address(one), 0, 0) for one in accounts],
        )
        transaction.insert(
            "web_leaderboard",
            ("address", "name", "name_key"),
            [(_address(one), f"trader {one}", f"trader{one}") for one in accounts],
        )
        transaction.execute("INSERT INTO history_streams VALUES (?, 1, 0, 1, 1, 1)", (EXECUTIONS,))
        mark_summed(transaction, 1, 1)
    base.vacuum()


def _follow(base: Measured, ranking: Ranking, users: int, turn: int) -> float:
    """Change some results and a name; return the time of the next request for a page."""
    events = turn + 2
    with base.database.transaction() as transaction:
        transaction.execute_many(
            "UPDATE history_account_totals SET profit = profit + 999, volume = volume + 99999, "
            "events = ? WHERE account = ?",
            [(events, 1 + (turn + one * (users // CHANGED)) % users) for one in range(CHANGED)],
        )
        transaction.execute("UPDATE history_streams SET events = ?", (events,))
        mark_summed(transaction, events, 1)
        mark_totaled(transaction, events, 1)
        write_name(transaction, _address(2), f"renamed {turn}")
    return _ms(base, lambda: asyncio.run(_request(ranking)), 1)


async def _request(ranking: Ranking) -> None:
    assert await ranking.read_changes()
    assert len(ranking.between("profit", 0, 50)) == 50


if __name__ == "__main__":
    main()

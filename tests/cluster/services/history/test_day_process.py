"""The program `history record` makes the days' files while it goes on recording."""

import asyncio
import os
import sys
import time
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.history.day_files import DayRow, day_of, day_paths, read_rows
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.runtime.local.deployment import write_key
from quorumbook.cluster.services.history.binding import prepare
from tests.cluster.services.history.test_recorder import BRISK, check, trade
from tests.support.history.days import stored_files
from tests.support.node.gateway_node import set_up_market
from tests.support.node.single_node import OPERATOR, single_node
from tests.support.waiting import eventually

pytestmark = pytest.mark.slow


def test_recorder_makes_a_finished_day_and_stops_cleanly(tmp_path: Path) -> None:
    file, key = tmp_path / "history.db", tmp_path / "recorder.key"
    write_key(key, OPERATOR)
    day_ns = (time.time_ns() // DAY_NS - 2) * DAY_NS

    async def record(database):
        async with single_node(limits=BRISK) as node:
            node.begins_ns = day_ns
            await set_up_market(node)
            await trade(node, 3)
            node.begins_ns += DAY_NS
            await trade(node, 2)
            recorder = await asyncio.create_subprocess_exec(
                *(sys.executable, "-m", "quorumbook.cluster", "history", "record"),
                *("--node", f"127.0.0.1:{node.port}", "--role-key", key),
                env={**os.environ, "QUORUMBOOK_HISTORY": str(file)},
                cwd=tmp_path,
            )
            try:
                await eventually(lambda: stored_files(database), every=0.2)
            finally:
                recorder.terminate()
                code = await recorder.wait()
            assert code == 0
            check(node, file)

    with closing(open_database(file)) as database:
        prepare(database)
        asyncio.run(record(database))
        name, content = next(iter(stored_files(database).items()))

    (tmp_path / str(name)).write_bytes(content)
    rows = [*map(DayRow._make, read_rows(day_paths([tmp_path])))]
    assert name.day == day_of(day_ns)
    assert sum(row.lots for row in rows if row.kind == "trade") == 3 * 7

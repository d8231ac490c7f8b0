"""docs/examples/maker.py, run as a user runs it."""

import asyncio
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from quorumbook import Client, Intent, TimeInForce
from tests.docs.test_cookbook import prepare
from tests.support.node.single_node import OPERATOR, TRADERS, single_node
from tests.support.paths import ROOT

pytestmark = pytest.mark.integration

MAKER = ROOT / "docs" / "examples" / "maker.py"


def test_example_maker_requotes_after_a_fill_or_a_cancel_and_leaves_no_orders_on_exit(
    tmp_path: Path,
) -> None:
    async def run() -> None:
        async with single_node() as node:
            await prepare(tmp_path, node)
            maker = await asyncio.create_subprocess_exec(
                sys.executable,
                str(MAKER),
                cwd=tmp_path,
                env={"PYTHONPATH": str(ROOT)},
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
            )
            assert maker.stdout is not None
            first = await maker.stdout.readline()
            assert first == b"holding 0 YES; buying YES at 0.49 and NO at 0.49\n"

            address = [("127.0.0.1", node.port)]
            async with Client(address, TRADERS[2]) as bob, Client(address, OPERATOR) as operator:
                sale = await bob.orders.place(
                    1, Intent.BUY_NO, "0.51", shares="5", time_in_force=TimeInForce.IOC
                )
                assert sale.shares_filled == 5
                second = await maker.stdout.readline()
                assert second == b"holding 5 YES; buying YES at 0.48 and NO at 0.50\n"
                assert len(await operator.queries.open_orders(1)) == 2

                await operator.orders.cancel_all(account=1)
                assert await maker.stdout.readline() == second
                orders = await operator.queries.open_orders(1)
                assert [one.time_in_force for one in orders] == [TimeInForce.POST_ONLY] * 2

                maker.send_signal(signal.SIGINT)
                await maker.communicate()
                async with asyncio.timeout(60):
                    while await operator.queries.open_orders(1):
                        await asyncio.sleep(0.1)

    asyncio.run(run())

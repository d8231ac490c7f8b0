"""Reads what settlers and claimer have spent on gas, and keeps it for the daily report."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from prometheus_client.parser import text_string_to_metric_families

from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue.gas_days import GasCounter, add_gas
from quorumbook.cluster.runtime.catalogue.reward_terms import day_of
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.config import Endpoint, clocks
from quorumbook.config.outgoing.blocking import fetch_internal

EVERY_SECONDS: Final = 60.0
_FIRST_SECONDS: Final = 10.0
_ANSWER_SECONDS: Final = 2.0
_GWEI_MAX: Final = 10**15
"""A million ETH. A program that reports more is wrong, and would overflow the sums."""


async def keep_recording_gas(
    store: Store, find_payers: Callable[[], Awaitable[Sequence[Endpoint]]]
) -> None:
    """Read each program that pays for gas, for as long as the process runs.

    What a silent program or a failing database leaves out is added with the next reading, and both
    have alerts of their own.
    """
    recorded: dict[Endpoint, GasCounter] = {}
    await asyncio.sleep(_FIRST_SECONDS)
    while True:
        for payer in await find_payers():
            counter = await asyncio.to_thread(read_counter, payer)
            if counter is not None and counter != recorded.get(payer):
                with suppress(DatabaseError):
                    day_ns = day_of(clocks.time_ns())
                    await store.write(partial(add_gas, counter=counter, day_ns=day_ns))
                    recorded[payer] = counter
        await asyncio.sleep(EVERY_SECONDS)


def read_counter(payer: Endpoint) -> GasCounter | None:
    """Return what a program has spent since its start; None if it does not say."""
    try:
        page = fetch_internal(payer.host, payer.port, "/metrics", _ANSWER_SECONDS).content.decode()
        samples = [
            sample for family in text_string_to_metric_families(page) for sample in family.samples
        ]
        (started,) = (sample for sample in samples if sample.name == "process_start_time_seconds")
        (spent,) = (sample for sample in samples if sample.name.endswith("_gas_spent_eth_total"))
    except OSError, ValueError:
        return None
    if not (0 <= spent.value * 10**9 <= _GWEI_MAX and 0 < started.value < 2 * clocks.time()):
        return None
    return GasCounter(str(payer), round(started.value * 1_000), round(spent.value * 10**9))

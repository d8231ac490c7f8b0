"""How soon a deposit can be traded, and how many calls the settlers make meanwhile.

`DEPOSITS=final` measures that setting in place of `fast`.
"""

import os
import time
from pathlib import Path
from tempfile import TemporaryDirectory

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.runtime.output.console import print_lines
from tests.support.arbitrum.fast_exchange import FastExchange, running_fast_exchange

_DEPOSITS = 10
_COUNTED_SECONDS = 60


def _deposit_seconds(exchange: FastExchange) -> float:
    site, count = exchange.site, exchange.state().inbox_cursor
    with SyncClient(lambda: Client.local(exchange.terminal.data)) as client:
        site.chain.deposit(site.vault, site.addresses[4], 10**6)
        began = time.monotonic()
        while (state := client.vault.state()) and state.inbox_cursor == count:
            time.sleep(0.05)
        return round(time.monotonic() - began, 1)


def _calls(exchange: FastExchange) -> float:
    """Return the calls so far of one settler to one provider, on average."""
    return exchange.settlers_metric("chain_provider_calls_total") / 9


def _print_rate(exchange: FastExchange, when: str) -> None:
    time.sleep(10)
    before = _calls(exchange)
    time.sleep(_COUNTED_SECONDS)
    print_lines(f"{when}: {_calls(exchange) - before:.0f} calls a minute by settler and provider")


def main() -> None:
    """Measure on a chain with four blocks a second, on which nothing becomes final meanwhile."""
    deposits = os.environ.get("DEPOSITS") or "fast"
    with TemporaryDirectory() as folder, running_fast_exchange(Path(folder), deposits) as exchange:
        site = exchange.site
        exchange.hold_finality(site.chain.web3.eth.block_number)
        _print_rate(exchange, "quiet")
        site.chain.deposit(site.vault, site.addresses[4], 10**6)
        _print_rate(exchange, "while a deposit is not final")
        if deposits == "fast":
            before, seconds = _calls(exchange), []
            for number in range(_DEPOSITS):
                time.sleep(number / 5)
                seconds.append(_deposit_seconds(exchange))
            print_lines(
                f"seconds from block to credit: {sorted(seconds)}",
                f"calls during each: {(_calls(exchange) - before) / _DEPOSITS:.0f}",
            )

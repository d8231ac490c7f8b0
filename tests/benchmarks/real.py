"""`make bench PART=real`: the kind `real` beside an exchange with a vault and no signatures.

Both run whole, with settlers, a development chain, history and a web process, and take turns. The
idle one still uses the processor. `ROUNDS=3` sets the pairs of rounds. The last line is JSON.
"""

import asyncio
import gc
import json
import os
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from urllib.parse import urlsplit

import uvloop

from quorumbook.cluster.load.benchmark import LOADS
from quorumbook.cluster.load.flow_generator import generate_flow
from quorumbook.cluster.load.replaying import ReplayResult, replay_flow
from quorumbook.cluster.settlement.bound_vault import await_settled
from tests.benchmarks.by_turns import PIPELINED_ROWS, Figures, print_ratios, ratios_of, take_turns
from tests.benchmarks.web import Sender
from tests.cluster.web.conftest import Venue
from tests.cluster.web.test_signed_exchange import new_user
from tests.support.terminal import Terminal
from tests.support.web.web_process import new_program

WEB_CLIENTS: Final = 32
WEB_ORDERS: Final = 32
"""Of each client in a round. The default rate limits allow them at once."""


class Stage:
    """An exchange with users who have API keys."""

    def __init__(self, venue: Venue) -> None:
        """Let the users log in."""
        self._venue = venue
        self._bots = [new_program(new_user(venue).browser) for _ in range(WEB_CLIENTS)]
        self._ids = count(1)

    def web(self) -> Figures:
        """Let each user send one order after another through the web process."""
        seconds = uvloop.run(self._send())
        for bot in self._bots:
            bot("DELETE", "/v1/orders")
        time.sleep(0.5)
        return {f"{WEB_CLIENTS} REST clients, orders a second": WEB_CLIENTS * WEB_ORDERS / seconds}

    async def _send(self) -> float:
        address, loop = urlsplit(self._venue.url), asyncio.get_running_loop()
        assert address.hostname
        assert address.port
        requests = [[self._request(one) for _ in range(WEB_ORDERS)] for one in range(WEB_CLIENTS)]
        senders, began = [Sender(iter(own)) for own in requests], time.perf_counter()
        await asyncio.gather(
            *(
                loop.create_connection(iter([one]).__next__, address.hostname, address.port)
                for one in senders
            )
        )
        await asyncio.gather(*(one.done for one in senders))
        return time.perf_counter() - began

    def _request(self, bot: int) -> bytes:
        order = {"market": self._venue.market, "side": "buy", "outcome": "yes", "price": "0.01"}
        body = json.dumps({**order, "shares": "1", "client_order_id": str(next(self._ids))})
        headers = {
            "Host": urlsplit(self._venue.url).netloc,
            "Content-Type": "application/json",
            "Content-Length": len(body),
            **self._bots[bot].signature("POST", "/v1/orders", body.encode()),
        }
        lines = (f"{name}: {value}" for name, value in headers.items())
        return "\r\n".join(["POST /v1/orders HTTP/1.1", *lines, "", body]).encode()

    def ordinary(self) -> Figures:
        """Send the generated flow at 5,000 commands a second."""
        latency = self._replay(2).latency
        return {
            "5,000 commands a second, p50 in us": latency.p50_ns / 1e3,
            "5,000 commands a second, p99 in us": latency.p99_ns / 1e3,
        }

    def pipelined(self) -> Figures:
        """Send it over eight connections, as fast as possible."""
        return {"eight pipelined connections, commands a second": self._replay(1).per_second}

    def _replay(self, load: int) -> ReplayResult:
        deployment = self._venue.terminal.deployment
        flow = generate_flow(LOADS[load].rows or PIPELINED_ROWS)
        gc.freeze()  # A scan of the flow would count as latency.
        result = uvloop.run(replay_flow(deployment, flow, LOADS[load].pace))
        assert result.codes["OK"] > 0.9 * result.commands, result.codes
        await_settled(deployment.root)
        return result


@contextmanager
def staged(*options: str) -> Iterator[Stage]:
    """Run an exchange with the default profile."""
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder:
        try:
            yield Stage(Venue(Path(folder, "book"), *options, "--profile", "default"))
        finally:
            Terminal(Path(folder, "book"))("down")


def main() -> None:
    """Compare, and print the ratios."""
    rounds, ratios = max(2, int(os.environ.get("ROUNDS") or 3)), []
    with staged("--protect") as plain, staged("--kind", "real") as real:
        for load, times in (("web", 3), ("ordinary", 1), ("pipelined", 1)):
            print(f"{load}: {times * rounds} rounds of each", file=sys.stderr)
            ratios += ratios_of(
                take_turns(getattr(plain, load), getattr(real, load), times * rounds)
            )
    print_ratios(ratios, "without signatures", "real")
    print(json.dumps({"ratios": [one._asdict() for one in ratios]}))


if __name__ == "__main__":
    main()

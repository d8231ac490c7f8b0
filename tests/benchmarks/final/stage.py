"""The reference exchange with makers, and with users who have deposited and logged in."""

import asyncio
import sys
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import uvloop

from quorumbook import ClientTiming
from quorumbook.client.approvals import DAY_NS, ApprovalTerms
from quorumbook.client.wallet import KeyRegistry, Wallet
from tests.benchmarks.final.connections import Proxy
from tests.benchmarks.process_usage import seconds_of, seconds_with_children
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.web import browser
from tests.support.web.lean_client import Connection

MAKERS: Final = [f"maker{number}" for number in range(4)]
TAKERS: Final = ["buyer", "seller"]
BETTORS: Final = [f"bettor{number}" for number in range(20)]
"""Each stands for a web process: it has its own session, and signs its own writes."""
_DIFFERENCES: Final = Differences(
    limits={"rate_refill": 20_000, "rate_burst": 20_000},  # Two bots make 1,000 fills a second.
    waits={"challenge_seconds": 1},
    web_processes=2,
    named_outcomes=False,
)
_AT_ONCE: Final = 8


def address_of(number: int) -> str:
    """Return a user's own address, as the proxy would name it. Nothing is sent there."""
    return f"127.1.{number // 250}.{number % 250 + 1}"


class Stage:
    """An exchange on which several runs take place."""

    def __init__(self, exchange: ReferenceExchange) -> None:
        self.exchange = exchange
        self.users: list[browser.Browser] = []
        exchange.add_traders([*MAKERS, *TAKERS, *BETTORS], 10**13)

    def add_users(self, total: int) -> None:
        """Let new wallets deposit on the chain, approve the web process and log in."""
        if new := range(len(self.users), total):
            print(f"{len(new)} users deposit", file=sys.stderr)
            self.exchange.deposit([Wallet(_secret(one)).address for one in new], 10**10)
        while (first := len(self.users)) < total:
            numbers = range(first, min(first + 500, total))
            self.users += uvloop.run(self._join_all(numbers))
            print(f"{len(self.users)} of {total} users have logged in", file=sys.stderr)

    async def _join_all(self, numbers: range) -> list[browser.Browser]:
        exchange, room = self.exchange, asyncio.Semaphore(_AT_ONCE)
        terms = ApprovalTerms(exchange.broker_key, 10**11, time.time_ns() + 7 * DAY_NS)
        registry = KeyRegistry(
            exchange.nodes, tls=exchange.authorities, timing=ClientTiming(connect=20)
        )
        form = await registry.prepare_approval(bytes(20), terms, vault=exchange.bound_vault)

        async def join(number: int) -> browser.Browser:
            async with room:
                wallet = Wallet(_secret(number))
                approval = form._replace(grant=form.grant._replace(owner=wallet.address))
                await registry.register(approval, wallet.sign(approval))
                return await self._log_in(number)

        return await asyncio.gather(*map(join, numbers))

    async def _log_in(self, number: int) -> browser.Browser:
        wallet, user = browser.Wallet(_secret(number)), browser.Browser("")
        link = await Connection.open(self.exchange.web_ports[0])
        host = self.exchange.url.removeprefix("http://")
        headers = {"X-Forwarded-For": address_of(number), "Host": host}
        asked = await link.ask("POST", "/v1/login/challenge", {"address": wallet.address}, headers)
        signed = {"message": asked.json["message"], "signature": wallet.sign(asked.json["message"])}
        done = await link.ask("POST", "/v1/login", signed, headers)
        link.close()
        assert done.status == 200, done
        user.cookie, user.token = done.headers["set-cookie"].split(";")[0], done.json["csrf_token"]
        return user

    def processor_seconds(self, leader: int, proxy: Proxy | None = None) -> Counter[str]:
        """Return the processor time of each program so far. `leader` counts from 0."""
        processes = self.exchange.process_ids()
        main_thread = Path("/proc/{0}/task/{0}/schedstat".format(processes["node"][leader]))
        nodes = [*map(seconds_of, processes.pop("node"))]
        found = {
            "web": sum(map(seconds_of, processes.pop("web"))),
            "leader": nodes.pop(leader),
            "leader's event loop": int(main_thread.read_text().split()[0]) / 1e9,
            "followers": sum(nodes),
            "recorder": seconds_of(*processes.pop("recorder")),
            "database": seconds_with_children(*processes.pop("postgresql")),
            "others": sum(seconds_of(one) for some in processes.values() for one in some),
            "generator": time.process_time(),
        }
        return Counter(found | ({"proxy": seconds_of(proxy.process)} if proxy else {}))


@contextmanager
def staged() -> Iterator[Stage]:
    """Start the exchange, and delete it afterwards."""
    with (
        TemporaryDirectory(prefix="quorumbook-bench-") as folder,
        reference_exchange(Path(folder), _DIFFERENCES) as exchange,
    ):
        yield Stage(exchange)


def _secret(number: int) -> bytes:
    return (number + 1_000).to_bytes(32)

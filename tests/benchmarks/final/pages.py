"""Simulated pages. Like the real one, they retry after a refusal and look up a lost bet."""

import asyncio
import json
import time
from collections import Counter, defaultdict, deque
from collections.abc import Coroutine
from contextlib import suppress
from itertools import count
from random import Random
from typing import Any, Final

from picows import WSError, WSFrame, WSListener, WSMsgType, WSTransport

from tests.benchmarks.final.connections import IDLE_CONNECTIONS, Direct, Proxied, Proxy, Route
from tests.benchmarks.final.stage import address_of
from tests.benchmarks.final.traffic import (
    EVENT_SECONDS,
    IN_USE_SECONDS,
    PATIENCE_SECONDS,
    STATUS_SECONDS,
    TRIES,
    Request,
    Traffic,
)
from tests.support.web.browser import Answer, Browser
from tests.support.web.lean_client import Connection

_keys: Final = count(time.time_ns())


class Crowd:
    """What all pages share: their measurements, and their way to the web processes."""

    def __init__(self, traffic: Traffic, proxy: Proxy | None = None) -> None:
        self.traffic, self.proxy = traffic, proxy
        self.random = Random(1)
        self.seconds: defaultdict[str, list[float]] = defaultdict(list)
        self.counts: Counter[str] = Counter()
        self._idle: defaultdict[int, deque[Connection]] = defaultdict(deque)
        self.pages: list[Page] = []
        self.is_over = self.is_arriving = False
        self._tasks: set[asyncio.Task[Any]] = set()
        self._errors: list[BaseException] = []

    def route(self, address: str, port: int) -> Route:
        """Return the way of a page with that address to the web process at a port."""
        if self.proxy:
            return Proxied(self.proxy, address)
        return Direct(port, address, self._idle[port])

    def start(self, work: Coroutine[Any, Any, Any]) -> asyncio.Task[Any]:
        """Run work until `close`, which raises its error."""
        self._tasks.add(task := asyncio.create_task(work))
        task.add_done_callback(self._ended)
        return task

    def _ended(self, task: asyncio.Task[Any]) -> None:
        self._tasks.remove(task)
        if not task.cancelled() and (error := task.exception()):
            self._errors.append(error)

    async def close(self) -> None:
        """Close all pages."""
        self.is_over = True
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        for page in self.pages:
            while page.route.idle:
                page.route.idle.pop().close()
        for socket in filter(None, (one.socket for one in self.pages)):
            socket.disconnect(graceful=False)
        await asyncio.sleep(0.1)
        if self._errors:
            raise self._errors[0]


class Page(WSListener):
    """One logged-in user's event page."""

    def __init__(self, crowd: Crowd, number: int, user: Browser, port: int) -> None:
        self._crowd, self._traffic, self._user, self._port = crowd, crowd.traffic, user, port
        self.route = crowd.route(address_of(number), port)
        self._headers = {**self.route.headers, "Sec-Fetch-Site": "same-origin"}
        self._outcome = "yes" if number % 2 else "no"
        self._is_sampled, self._prices_at = number % 50 == 0, 0.0
        self._in_use_until = 0.0
        self.socket: WSTransport | None = None
        self.sequence: int | None = None
        self.holds = False
        self.answered: dict[str, float] = {}
        """The time of the tap for each order that has filled, according to its answer."""
        self.shown: dict[str, float] = {}
        """When the stream showed the fill of each order."""

    async def open(self) -> None:
        """Connect, and then do what an untouched page does."""
        await self.route.prepare()
        await self._connect(0)
        self._crowd.start(self._read_again())
        self._crowd.start(self._read_status())

    async def bet(self, after_seconds: float = 0) -> None:
        """Type an amount and tap "Buy". The tap does not wait for the preview."""
        await asyncio.sleep(after_seconds)
        crowd, key, since = self._crowd, str(next(_keys)), time.time_ns() // 10**6
        crowd.start(self._ask("preview", self._traffic.preview(self._outcome)))
        crowd.counts["bets"] += 1
        began = time.monotonic()
        self._in_use_until = began + IN_USE_SECONDS
        answer = await self._insist("bet", self._traffic.bet(self._outcome), key)
        if answer is None or answer.status in {500, 504}:
            look_up = Request("GET", f"/v1/placed-order?idempotency_key={key}&from={since}")
            answer = await self._insist("look-up", look_up)
            crowd.counts["unknown"] += answer is None or answer.status not in {200, 404}
        if answer is not None and answer.status == 200 and answer.json["filled"] != "0":
            self.answered[answer.json["order_id"]] = began

    async def cancel_all(self) -> None:
        """Place an order and tap "Cancel all". A failed cancel counts as a time-out."""
        await self._ask("limit order", self._traffic.resting_order())
        began = time.monotonic()
        self._in_use_until = began + IN_USE_SECONDS
        answer = await self._ask("cancel", self._traffic.cancel_all())
        has_worked = answer is not None and answer.status == 200
        seconds = time.monotonic() - began if has_worked else PATIENCE_SECONDS
        self._crowd.seconds["cancel"].append(seconds)

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Ask for prices and for the account."""
        self.socket = transport
        self._say(self._traffic.watch())
        self._say(self._traffic.subscribe(self.sequence))

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        """Connect again."""
        del transport
        self.socket = None
        if not self._crowd.is_over:
            self._crowd.counts["stream dropped"] += 1
            self._crowd.start(self._connect(0.5))

    def on_ws_frame(self, transport: WSTransport, frame: WSFrame) -> None:
        """Note the time of prices without decoding them, and read all else."""
        if frame.get_payload_as_bytes().startswith(b'{"type":"batch'):
            if self._is_sampled:
                now = time.monotonic()
                self._crowd.seconds["pause of prices"].append(now - (self._prices_at or now))
                self._prices_at = now
        elif frame.msg_type == WSMsgType.CLOSE:
            transport.disconnect()
        elif frame.msg_type == WSMsgType.TEXT:
            self._take(json.loads(frame.get_payload_as_bytes()))

    def _take(self, message: dict[str, Any]) -> None:
        crowd = self._crowd
        if message["type"] == "error":
            crowd.counts[f"stream {message['code']}"] += 1
            again = self._traffic.subscribe(self.sequence)
            asyncio.get_running_loop().call_later(3, self._say, again)
        elif message.get("channel") == "account":
            self.sequence = message["sequence"]
            for event in message.get("events", ()):
                if event["kind"] in {"order_filled", "payout"}:
                    crowd.seconds[event["kind"]].append(time.time() - event["time"] / 1e3)
                    self.holds = event["kind"] == "order_filled"
                if event["kind"] == "order_filled":
                    self.shown[event["order_id"]] = time.monotonic()
                elif event["kind"] == "payout" and not crowd.is_over:
                    crowd.seconds["paid at"].append(event["time"] / 1e3)
                    crowd.start(self._ask("market", self._traffic.after_payout()))

    def _say(self, message: dict[str, Any]) -> None:
        if self.socket is not None:
            self.socket.send(WSMsgType.TEXT, json.dumps(message).encode())

    async def _connect(self, pause: float) -> None:
        while self.socket is None:
            await asyncio.sleep(pause * (0.5 + self._crowd.random.random()))
            with suppress(OSError, WSError):
                headers = {"Cookie": self._user.cookie, **self._headers}
                await self.route.stream(lambda: self, headers)
            pause = min(5, 2 * pause + 0.25)

    async def _read_again(self) -> None:
        await asyncio.sleep(EVENT_SECONDS * self._crowd.random.random())
        while True:
            await self._ask("event", self._traffic.reading())
            await asyncio.sleep(EVENT_SECONDS)

    async def _read_status(self) -> None:
        await asyncio.sleep(STATUS_SECONDS * self._crowd.random.random())
        while True:
            if time.monotonic() < self._in_use_until:
                await self._ask("status", self._traffic.status())
            await asyncio.sleep(STATUS_SECONDS)

    async def _insist(self, name: str, request: Request, key: str = "") -> Answer | None:
        """Send a request again while the exchange is busy, later each time."""
        for tries in range(1, TRIES):
            answer = await self._ask(name, request, key)
            if answer is None or "retry-after" not in answer.headers:
                return answer
            pause = (
                int(answer.headers["retry-after"])
                * 1.5 ** (tries - 1)
                * (1 + self._crowd.random.random())
            )
            await asyncio.sleep(min(5, pause))
        return await self._ask(name, request, key)

    async def _ask(self, name: str, request: Request, key: str = "") -> Answer | None:
        """Return the answer, or None if the page would have given up."""
        crowd, idle, link = self._crowd, self.route.idle, None
        headers = {**self._headers, "Accept-Encoding": "gzip"}
        if request.method != "GET":
            headers["Origin"] = f"http://localhost:{self._port}"
            headers["Idempotency-Key"] = key or str(next(_keys))
        while idle and idle[-1].reader.at_eof():
            idle.pop().close()
        try:
            async with asyncio.timeout(PATIENCE_SECONDS):
                link = idle.pop() if idle else await self.route.connect()
                link.user = self._user
                answer = await link.ask(*request, headers)
            idle.append(link)
            link = idle.popleft() if len(idle) > IDLE_CONNECTIONS else None
        except OSError, EOFError:
            crowd.counts["time-outs"] += 1
            return None
        finally:
            if link is not None:
                link.close()
        if answer.status != 200:
            crowd.counts[f"{name} {answer.json['code']}"] += 1
        return answer

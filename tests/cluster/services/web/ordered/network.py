"""A TCP proxy in front of several web processes, which fails while commands are on their way."""

import asyncio
from collections import Counter
from contextlib import asynccontextmanager, suppress

FAULTS = ("cut", "lost request", "lost answer", "late request")


class Network:
    """Gives each connection to a random web process."""

    def __init__(self, random, ports, fault_rate):
        self._random, self._ports, self.fault_rate = random, ports, fault_rate
        self._tasks = set()
        self.faults = Counter()
        self.next_faults = []
        """Happen to the next messages, whatever the rate is."""
        self.late_seconds = (0.01, 0.3, 1.5, 3.2)

    @asynccontextmanager
    async def running(self):
        """Yield the proxy's address. At the end, all late requests have been delivered."""
        server = await asyncio.start_server(self._serve, "127.0.0.1", 0)
        try:
            yield f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        finally:
            server.close()
            server.close_clients()
            await asyncio.gather(*self._tasks)

    async def _serve(self, reader, client):
        self._tasks.add(asyncio.current_task())
        with suppress(OSError):
            answers, server = await asyncio.open_connection(
                "127.0.0.1", self._random.choice(self._ports)
            )
            answering = asyncio.create_task(_copy(answers, client))
            try:
                await self._pass_requests(reader, client, server, answering)
            finally:
                answering.cancel()
                server.close()
        client.close()

    async def _pass_requests(self, reader, client, server, answering):
        handshake = await reader.read(1 << 16)
        server.write(handshake)
        is_socket, count = b"ordered=true" in handshake, 0
        while data := await reader.read(1 << 16):
            count += 1
            fault = self._draw() if is_socket and count > 1 else None  # The first is `begin`.
            if fault is None:
                server.write(data)
                continue
            self.faults[fault] += 1
            answering.cancel()
            if fault in {"cut", "lost answer"}:
                server.write(data)
            if fault == "lost answer":  # The client goes on sending meanwhile.
                with suppress(TimeoutError):
                    async with asyncio.timeout(0.1):
                        while more := await reader.read(1 << 16):
                            server.write(more)
            client.transport.abort()
            if fault == "late request":
                await asyncio.sleep(self._random.choice(self.late_seconds))
                server.write(data)
                await asyncio.sleep(0.2)
            return

    def _draw(self):
        if self.next_faults:
            return self.next_faults.pop(0)
        return self._random.choice(FAULTS) if self._random.random() < self.fault_rate else None


async def _copy(answers, client):
    with suppress(OSError):
        while data := await answers.read(1 << 16):
            client.write(data)
    client.close()

"""The programs of a test exchange: one node, the recorder on SQLite, and a web process."""

import asyncio
from collections.abc import Callable, Mapping
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Final

from msgspec.structs import force_setattr
from nacl.signing import SigningKey
from uvicorn.server import ServerState

from quorumbook.client import Client
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.operations.public_file.exchange_file import DEFAULT_LIMITS
from quorumbook.cluster.runtime.local.deployment import genesis_limits
from quorumbook.cluster.runtime.service.source import Source
from quorumbook.cluster.services.history.recorder import Recorder
from quorumbook.cluster.services.web.api.health import checks_of
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.http_protocol import Sockets, WebProtocol
from quorumbook.cluster.services.web.api.stream.hub import Hub
from quorumbook.cluster.services.web.server import config_of, sockets_of
from quorumbook.cluster.services.web.settings.web_settings import WebSettings
from quorumbook.cluster.services.web.transport.fairness.metering import metered_task
from quorumbook.cluster.testing.client_network import NODE_PORT, SERVERS, WEB_PORT
from quorumbook.cluster.testing.timed_node import TimedNode
from quorumbook.cluster.testing.world import IS_ROUTINE, World
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.terms import Role

NODE: Final = Address(SERVERS, NODE_PORT)
_LOOK_SECONDS: Final = 0.05


def launch_genesis(cluster_id: bytes, operator: SigningKey, limits: Mapping[str, int]) -> Genesis:
    """Return the genesis of a launched exchange with some other limits. Raises ConfigError."""
    chosen = genesis_limits("production", {**DEFAULT_LIMITS, **limits})
    return Genesis(cluster_id, 0, bytes(operator.verify_key), chosen, NEWEST_RULES)


class Servers:
    """Its coroutines run in the servers' loop."""

    node: TimedNode
    services: Services
    hub: Hub
    sockets: Sockets

    def __init__(self, world: World, folder: Path, limits: Mapping[str, int]) -> None:
        """Keep files in `folder`. Raises ConfigError for an unknown limit."""
        self.database: Final = str(folder / "history.sqlite")
        self.operator_key: Final = SigningKey(world.random.randbytes(32))
        self._genesis = launch_genesis(world.random.randbytes(16), self.operator_key, limits)
        self._world, self._folder = world, folder
        self._ending = AsyncExitStack()

    async def start(self) -> None:
        """Return when the web process is ready."""
        world = self._world
        IS_ROUTINE.set(True)
        world.servers.set_task_factory(metered_task)
        self.node = TimedNode(world, self._genesis)
        await self.node.gateway.start(*NODE)
        self._ending.push_async_callback(self.node.gateway.stop)
        await self._start_history()
        await self._start_web(await self._new_key(Role.BROKER))
        while not all(checks_of(self.services).values()):  # noqa: ASYNC110 - in virtual time
            await asyncio.sleep(_LOOK_SECONDS)

    async def _new_key(self, role: Role) -> SigningKey:
        key = SigningKey(self._world.random.randbytes(32))
        async with Client([NODE], self.operator_key) as operator:
            await operator.admin.grant_key(role, bytes(key.verify_key))
        return key

    async def _start_history(self) -> None:
        source = Source([NODE], await self._new_key(Role.READER), None)
        recorder = Recorder(self.database, source.reader)
        recording = self._world.start(self._world.servers, recorder.run())
        self._ending.push_async_callback(_end, recording)
        while not recorder.progress.is_recording:  # noqa: ASYNC110 - in virtual time
            await asyncio.sleep(_LOOK_SECONDS)

    async def _start_web(self, broker: SigningKey) -> None:
        world = self._world
        settings = WebSettings(
            nodes=(f"{NODE.host}:{NODE.port}",),
            key=self._key_file("broker.key", bytes(broker)),
            server_key=self._key_file("server.key", world.random.randbytes(32)),
            database=self.database,
            listen=f"{SERVERS}:{WEB_PORT}",
        )
        services = self.services = Services(settings)
        self._ending.push_async_callback(services.close)
        hub = self.hub = Hub(services)
        state, config = ServerState(), config_of(services)
        self._ending.callback(hub.close)
        self.sockets = sockets_of(hub, settings.connections, lambda: state.default_headers)
        config.load()
        services.start()
        services.keep_running(hub.send_heartbeats())
        self._ending.push_async_callback(_end, world.start(world.servers, services.interrupted()))
        await world.servers.create_server(
            lambda: WebProtocol(config, state, {}, world.servers), SERVERS, WEB_PORT
        )

    def watched(self) -> Callable[[int], bool]:
        """Return what tells whether a client may get a market's changes as they happen."""
        return lambda _: True

    def new_url(self) -> str:
        """Return the site's address for one more user."""
        url, settings = (
            f"http://{self._world.network.new_address()}:{WEB_PORT}",
            self.services.settings,
        )
        force_setattr(settings, "urls", (*settings.urls, url))  # Logins are only for those.
        return url

    def _key_file(self, name: str, secret: bytes) -> str:
        file = self._folder / name
        file.touch(0o600)
        file.write_text(f"{secret.hex()}\n")
        return str(file)

    async def stop(self) -> None:
        """End the programs that have started."""
        await self._ending.aclose()


async def _end(task: asyncio.Task[object]) -> None:
    task.cancel()
    await asyncio.wait([task])

"""Starts, kills and stops the client processes of one round."""

import asyncio
import os
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec
from nacl.signing import SigningKey

from quorumbook.chaos.real.clients.client_process import ClientSettings
from quorumbook.chaos.real.clients.progress import Progress, ProgressFile
from quorumbook.chaos.real.cluster_nodes import UnsuitableError
from quorumbook.chaos.real.network.site import CLIENTS_HOST, Site
from quorumbook.chaos.real.resources import Resources
from quorumbook.cluster.runtime.local.deployment import Deployment, write_key
from quorumbook.cluster.runtime.venue.roles import OTHER_OPERATORS

_POLL_SECONDS: Final = 0.05
_FOUND_SECONDS: Final = 60.0
_STOP_SECONDS: Final = 25.0
_TRADERS: Final = 2
BROKERS: Final = 8


class TradingFailedError(Exception):
    """A client failed; the message has its output."""


class _ClientProcess:
    """One process of the clients."""

    def __init__(self, process: subprocess.Popen[bytes], progress: Path, errors: Path) -> None:
        self.process: Final = process
        self.progress: Final = ProgressFile(progress)
        self.errors: Final = errors


class Trading:
    """Two client processes: one that sets up the venue and is never killed, and one that may be."""

    def __init__(
        self,
        deployment: Deployment,
        site: Site,
        resources: Resources,
        folder: Path,
        seed: str,
        rate: int,
    ) -> None:
        """Prepare in `folder`, which must exist; nothing is started yet."""
        self.recordings: Final = folder / "recordings"
        self.recordings.mkdir()
        self._deployment = deployment
        self._site = site
        self._resources = resources
        self._folder = folder
        self._seed = seed
        self._rate = rate
        self._clients: list[_ClientProcess] = []
        self._brokers: list[Path] = []
        self._accounts: list[int] = []
        self.lost = 0
        """Commands without a known result, once all clients are stopped."""

    async def found(self, accounts: list[int]) -> None:
        """Start the first client, and once the markets exist the one that may be killed.

        In a protected exchange, it trades for `accounts`. Raises TradingFailedError.
        """
        self._accounts = accounts
        founder = self._start(founds=True)
        loop = asyncio.get_running_loop()
        deadline = loop.time() + _FOUND_SECONDS
        while not self._setup.exists():
            if founder.process.poll() is not None or loop.time() > deadline:
                raise TradingFailedError(f"the setup failed: {_output_of(founder)}")
            await asyncio.sleep(_POLL_SECONDS)
        self._start(founds=False)

    @property
    def _setup(self) -> Path:
        return self._folder / "stage.json"

    def make_keys(self) -> list[SigningKey]:
        """Create and return the key of the trader, then those of the brokers."""
        keys = []
        for name in ["trader", *(f"broker-{number}" for number in range(BROKERS))]:
            file = self._deployment.key_file(name)
            keys.append(SigningKey.generate())
            write_key(file, keys[-1])
            if name != "trader":
                self._brokers.append(file)
        return keys

    def _start(self, *, founds: bool) -> _ClientProcess:
        number = len(self._clients) + 1
        settings = self._settings(number, founds=founds)
        file = self._folder / f"client-{number}.json"
        file.write_bytes(msgspec.json.encode(settings))
        errors = self._folder / f"client-{number}.log"
        words = [sys.executable, "-m", "quorumbook.chaos.real.clients.client_process", str(file)]
        with errors.open("ab") as output:
            process, _ = self._resources.start(
                f"client process {number}",
                self._site.command(CLIENTS_HOST, words),
                stdout=output,
                stderr=output,
            )
        client = _ClientProcess(process, Path(settings.progress), errors)
        self._clients.append(client)
        return client

    def _settings(self, number: int, *, founds: bool) -> ClientSettings:
        deployment = self._deployment
        settings = ClientSettings(
            [(member.host, member.client_port) for member in deployment.members],
            number,
            f"{self._seed} client {number}",
            _TRADERS,
            self._rate // 2,
            str(self.recordings),
            str(self._folder / f"client-{number}.progress"),
            str(self._setup),
            str(self._brokers[number % BROKERS]),
        )
        if founds:
            settings.operator_key = str(deployment.root / "operator.key")
            settings.trader_key = str(deployment.key_file("trader"))
            settings.broker_keys = [str(file) for file in self._brokers]
        if founds and self._accounts:
            settings.accounts = self._accounts
            settings.voter_key = str(deployment.key_file(OTHER_OPERATORS[0]))
        return settings

    # Meanwhile.

    def progress(self) -> Progress:
        """Return how far all clients are, those that were killed included."""
        totals = [client.progress.total() for client in self._clients]
        return Progress(
            sum(one.acknowledged for one in totals),
            max((one.last_ns for one in totals), default=0),
            sum(one.lost for one in totals),
            sum(one.reconnections for one in totals),
        )

    async def kill_victim(self) -> None:
        """Kill that client with all its commands in flight.

        Raises UnsuitableError if it has ended by itself.
        """
        process = self._clients[-1].process
        if process.poll() is not None:
            raise UnsuitableError("the client has ended by itself")
        process.kill()
        await asyncio.to_thread(process.wait)

    def start_victim(self) -> None:
        """Start another client that may be killed, with sessions of its own."""
        self._start(founds=False)

    def flood(self, *, on: bool) -> None:
        """Let the first client's first trader send as much as it can, or end that."""
        with suppress(ProcessLookupError):
            os.kill(self._clients[0].process.pid, signal.SIGUSR1 if on else signal.SIGUSR2)

    async def start_bad_client(self, kind: str, number: int, least: int = 1) -> int:
        """Start a client that harms a node, and return its ticket once it is active.

        Raises UnsuitableError if it does not get `least` connections to the node now.
        """
        member = self._deployment.member(number)
        words = [
            sys.executable,
            "-m",
            "quorumbook.chaos.real.clients.misbehaving_client",
            kind,
            member.host,
        ]
        words += [str(member.client_port), str(self._brokers[-1])]
        command = self._site.command(CLIENTS_HOST, words)
        process, ticket = self._resources.start(f"{kind} client", command, stdout=subprocess.PIPE)
        if await asyncio.to_thread(_connections, process) < least:
            self.end_bad_client(ticket)
            raise UnsuitableError(f"nobody can connect to node {number} just now")
        return ticket

    def end_bad_client(self, ticket: int) -> None:
        """End a client that does harm."""
        self._resources.remove(ticket)

    # The end.

    async def stop(self) -> list[str]:
        """Stop all clients; return the errors of those that were not killed on purpose."""
        living = [client for client in self._clients if client.process.poll() is None]
        for client in living:
            client.process.terminate()
        loop = asyncio.get_running_loop()
        deadline = loop.time() + _STOP_SECONDS
        wrong = []
        for client in living:
            while client.process.poll() is None and loop.time() < deadline:  # noqa: ASYNC110
                await asyncio.sleep(_POLL_SECONDS)
            if client.process.poll() is None:
                client.process.kill()
                wrong.append(f"a client did not end within {_STOP_SECONDS:.0f} s")
            if client.process.wait():
                wrong.append(f"a client failed: {_output_of(client)}")
        died = [client for client in self._clients if client.process.returncode not in {0, -9}]
        wrong += [f"a client died: {_output_of(client)}" for client in died if client not in living]
        self.lost = self.progress().lost
        for client in self._clients:
            client.progress.close()
        return wrong


def _connections(process: subprocess.Popen[bytes]) -> int:
    """Wait until such a client reports its number of connections; one that ends has none."""
    assert process.stdout is not None
    with process.stdout as output:
        return int(output.readline() or b"0")


def _output_of(client: _ClientProcess) -> str:
    lines = client.errors.read_text(errors="replace").strip().splitlines()
    return " / ".join(lines[-3:]) or "no output"

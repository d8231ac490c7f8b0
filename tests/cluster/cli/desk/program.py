"""A program that calls the desk's API, on the real engine, gateway and catalogue of a `World`."""

import asyncio
import inspect
import json
import sqlite3
from contextlib import closing, contextmanager
from functools import wraps

from quorumbook.client import Client
from quorumbook.client.errors import NotConnectedError
from quorumbook.cluster.cli.desk.api.metrics import ApiStatus
from quorumbook.cluster.cli.desk.api.requests import DeskApi
from quorumbook.cluster.services.markets.life.office import Office
from quorumbook.cluster.services.markets.life.signing import sign
from quorumbook.cluster.services.markets.life.waiting import find_waiting
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.markets.life.world import KEYS, LOTS, Setup, opened

TOKEN = "t" * 43
CLOSES = "2031-06-01T00:00:00Z"


class _Catalogue(CatalogueAccess):
    def __init__(self, address, step):
        super().__init__(address)
        self._step = step

    @contextmanager
    def writing(self):
        with super().writing() as transaction:
            yield transaction
            self._step()  # Before the commit.
        self._step()


class Program:
    """One process of the API with Sam's key, and its caller.

    After `lives` more steps, before or after a command or a commit, it does nothing any more.
    """

    def __init__(self, world, client):
        self.world, self.lives, self.status = world, None, ApiStatus()
        self.catalogue = _Catalogue(world.database, self._step)
        self.office = Office(client, self.catalogue, client.cluster_id, print)
        sender = client.admin._sender
        execute = sender.execute

        async def mortal(*given, **named):
            self._step()
            try:
                return await execute(*given, **named)
            finally:
                self._step()

        sender.execute = mortal
        self.restart()

    @classmethod
    async def started(cls, world):
        client = Client([("127.0.0.1", world.port)], KEYS["sam"])
        program = cls(world, await world.stack.enter_async_context(client))
        world.stack.callback(program.catalogue.close)
        return program

    def restart(self):
        self.lives, self.api = None, DeskApi(self.office, "USDC", TOKEN, self.status)

    def _step(self):
        if self.lives is not None:
            self.lives -= 1
            if self.lives < 0:
                raise NotConnectedError("the process has crashed")

    async def ask(self, method, target, body=None, **headers):
        """Return the status and the JSON of the answer. A header that is None is left out."""
        path, _, query = target.partition("?")
        given = {"host": "127.0.0.1:8470", "authorization": f"Bearer {TOKEN}"} | headers
        pairs = [(n.replace("_", "-").encode(), v.encode()) for n, v in given.items() if v]
        scope = {"type": "http", "method": method, "path": path, "headers": pairs}
        content = body if isinstance(body, bytes) else json.dumps(body).encode()
        sent = []

        async def receive():
            return {"type": "http.request", "body": content}

        async def send(message):
            sent.append(message)

        await self.api(scope | {"query_string": query.encode()}, receive, send)
        return sent[0]["status"], json.loads(sent[1]["body"])

    async def list(self, external_id, query="", **fields):
        body = {"external_id": external_id, "title": "Owls win?", "closes": CLOSES} | fields
        return await self.ask("POST", f"/v1/events{query}", body)

    async def step(self, external_id, step, query="", **fields):
        body = {"step": step} | fields
        return await self.ask("POST", f"/v1/events/{external_id}/steps{query}", body)

    async def result(self, external_id, winner, query="", evidence="See the report."):
        return await self.step(external_id, "winner", query, winners=[winner], evidence=evidence)

    async def trade(self, event):
        """Let ten USDC be at stake in the first market."""
        market = event["markets"][0]["market"]
        for name, intent in (("bob", Intent.BUY_NO), ("alice", Intent.BUY_YES)):
            await (await self.world.client(name)).orders.place(market, intent, 5_000, LOTS)

    async def event(self, external_id):
        status, event = await self.ask("GET", f"/v1/events/{external_id}")
        assert status == 200, event
        return event


def with_program(test):
    """Run an asynchronous test on an exchange of its own. It gets a `Program` first."""

    async def run(named):
        async with opened(Setup("duel", of_staff=True, protected=True)) as world:
            await test(await Program.started(world), **named)

    @wraps(test)
    def blocking(**named):
        asyncio.run(run(named))

    _, *others = inspect.signature(test).parameters.values()
    blocking.__signature__ = inspect.Signature(others)
    return blocking


async def confirm(world, action_id, person="sue"):
    office = await world.office(person)
    await sign(office, (await find_waiting(office, action_id)).action)


def steal(world, statement, *values):
    """Write the catalogue as a thief on a web server can."""
    with closing(sqlite3.connect(world.database)) as database, database:
        database.execute(statement, values)


def code_of(answer):
    status, body = answer
    return status, body.get("error", {}).get("code")

"""A rolling upgrade: nodes get a newer program one by one, then an operator switches the rules."""

import asyncio
from collections.abc import Awaitable
from functools import partial
from random import Random
from typing import Final

from quorumbook.chaos.simulation.host import Host, ask_to_stop, restart_host
from quorumbook.chaos.simulation.world import World
from quorumbook.client.client import Client
from quorumbook.client.errors import ClientError
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Intent

FAULTS: Final = {"upgrade": "Replace a node's program by one that supports newer trading rules."}
"""What happens in about every third seed, beside what is planned."""
_WITHIN_NS: Final = (200_000_000, 800_000_000)
"""Time for all upgrades: rules are switched while clients trade, or when faults have ended."""
_INSTALLING_NS: Final = 50_000_000
_PACE_SECONDS: Final = 0.15
_WINDOW: Final = 16
"""The smallest one, which every venue allows."""
_ACCOUNTS: Final = 160
_ORDERS: Final = 100
"""With these, the move to wide pages takes ten entries, so that faults can meet it."""


class RollingUpgrade:
    """Some nodes support no newer rules, until each gets a newer program at a random moment.

    Meanwhile an operator asks for the newest rules again and again. The leader must refuse until
    every node supports them, and not for ever: the run ends when the rules are switched.
    """

    def __init__(self, world: World, number: int, random: Random) -> None:
        """Install old programs; no node runs yet. The operator is client `number`."""
        self.number = number
        self.faults: dict[str, int] = {}
        """How often each kind took effect."""
        self._world = world
        self._random = random
        self._is_asking = False
        hosts = list(world.hosts.values())
        within_ns = random.choice(_WITHIN_NS)
        for host in random.sample(hosts, random.randint(1, len(hosts))):
            host.newest_rules = world.setting.genesis.rules_version
            world.scheduler.after(random.randrange(within_ns), partial(self._replace, host))
        self.loop = world.begin_process(f"10.0.1.{number}", f"client {number}")

    @property
    def is_idle(self) -> bool:
        """Whether the operator has nothing to ask for."""
        return not self._is_asking

    def _replace(self, host: Host) -> None:
        """Install the new program, and restart the node if it runs; a paused one is asked again."""
        if host.alive and host.loop.paused:
            self._world.scheduler.after(_INSTALLING_NS, partial(self._replace, host))
            return
        host.newest_rules = NEWEST_RULES
        self.faults["upgrade"] = self.faults.get("upgrade", 0) + 1
        self._world.note(host.lane, "upgrade", f"gets a program for rules {NEWEST_RULES}")
        start = partial(restart_host, host)
        ask_to_stop(host, lambda: self._world.scheduler.after(_INSTALLING_NS, start))

    def open(self) -> None:
        """Let the operator ask for the newest rules until they apply."""
        self._is_asking = True
        self.loop.call_soon(lambda: self.loop.create_task(self._ask()))

    async def _ask(self) -> None:
        world, random = self._world, self._random
        addresses, key = world.setting.client_addresses, world.setting.operator
        source = Random(random.random())
        client = Client(addresses, key, window=_WINDOW, timing=world.client_timing, random=source)
        is_grown = False
        while world.replay.venue.rules_version < NEWEST_RULES:
            await asyncio.sleep(_PACE_SECONDS * random.random())
            try:
                await client.open()
                if not is_grown:
                    is_grown = True
                    await _grow(client)
                # With the switch, records begin to move to wide pages. The snapshot meets that.
                await _in_order(client.admin.set_rules(NEWEST_RULES), client.admin.checkpoint())
            except ClientError as error:
                world.note("operator", "rules", f"does not get rules {NEWEST_RULES}: {error}")
            else:
                world.note("operator", "rules", f"has switched to rules {NEWEST_RULES}")
        await client.close()
        self._is_asking = False


async def _grow(client: Client) -> None:
    """Add accounts and the lowest bids, as far as the exchange accepts them."""
    names = (b"idle" + number.to_bytes(16) for number in range(_ACCOUNTS))
    accounts = [client.admin.open_account(name, name.ljust(32)) for name in names]
    bids = [client.orders.place(1, Intent.BUY_YES, 100, 1, account=1) for _ in range(_ORDERS)]
    await asyncio.gather(*accounts, *bids, return_exceptions=True)


async def _in_order(*commands: Awaitable[object]) -> None:
    """Send commands without a pause between them, and raise the first one's error."""
    first, *_ = await asyncio.gather(*commands, return_exceptions=True)
    if isinstance(first, BaseException):
        raise first

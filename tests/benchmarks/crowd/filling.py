"""Gives a running cluster its wallets, markets and withdrawals, in bulk."""

import csv
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from random import Random
from typing import Final

import uvloop
from nacl.signing import SigningKey

from quorumbook.client.wallet import KeyRegistry, Wallet
from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.flow_setup import execute
from quorumbook.cluster.runtime.local.deployment import Deployment, read_key
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.services.settlement.bound_vault import await_settled, deposit
from quorumbook.node.domain import commands, limits, terms
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.benchmarks.crowd.size import (
    CARDS,
    FRONT_MARKETS,
    Size,
    event_of,
    markets_of,
    price_of,
)

USER_SECRET: Final = b"\1" * 32
"""Of the wallet that logs in, has positions, and waits for a withdrawal."""
DESCRIPTION: Final = "word " * 40
RULES: Final = "rule " * 200
_BOT: Final = Wallet(b"\2" * 32)
_TICK: Final = 10
_LOTS: Final = 100
_USDC: Final = 10**6
_AT_ONCE: Final = 50_000
Write = Callable[[CommandFrames], None]


@asynccontextmanager
async def session_of(deployment: Deployment, key: SigningKey) -> AsyncIterator[BulkSession]:
    """Log in to the leader."""
    session = BulkSession([one.client for one in deployment.members], key)
    await session.open()
    try:
        yield session
    finally:
        await session.close()


def send(deployment: Deployment, key: SigningKey, *writers: Write) -> None:
    """Send the commands that each writer writes. None may be rejected."""

    async def work() -> None:
        async with session_of(deployment, key) as session:
            for write in writers:
                await execute(session, write)

    uvloop.run(work())


class Bot:
    """A trader with a key of its own, who has the best bid in every market."""

    def __init__(self, deployment: Deployment) -> None:
        """Register the key. The wallet must have deposited."""
        self.key: Final = SigningKey.generate()
        self._bids: dict[int, tuple[int, int]] = {}
        self._names = 0
        self._random = Random(1)

        async def register() -> int:
            registry = KeyRegistry.local(deployment.root)
            signed = await registry.prepare(_BOT.address, bytes(self.key.verify_key))
            return (await registry.register(signed, _BOT.sign(signed))).account

        self.account: Final = uvloop.run(register())

    def buy(self, out: CommandFrames, market: int, price: int, lots: int) -> int:
        """Write an order for YES; return its client order ID."""
        self._names += 1
        out.place(self.account, market, self._names, price, terms.BUY_YES, terms.GTC, lots)
        return self._names

    def quote(self, out: CommandFrames, markets: Sequence[int]) -> None:
        """Write a bid for each market, one tick from the last one."""
        for market in markets:
            high = price_of(market) - 2 * _TICK
            if market not in self._bids:
                self._bids[market] = self.buy(out, market, high, _LOTS), high
                continue
            old, price = self._bids[market]
            price = high - _TICK if price == high else high
            self._names += 1
            lots = _LOTS + self._random.randrange(10_000)  # Equal sizes would compress too well.
            out.replace(self.account, market, 0, old, price, lots, self._names, 0, 0)
            self._bids[market] = self._names, price


def write_markets_file(file: Path) -> None:
    """Write the events of the front page, with liquidity for the market maker."""
    with file.open("w", newline="") as out:
        rows = csv.writer(out)
        rows.writerow(
            ("event", "market", "category", "description", "rules", "tick", "price", "liquidity")
        )
        for market in range(1, FRONT_MARKETS + 1):
            event = event_of(market)
            names = f"Event {event}", f"Market {market}", f"Category {event % 12}"
            rows.writerow((*names, DESCRIPTION, RULES, 0.001, price_of(market) / 10_000, 1_000))


def address_of(number: int) -> bytes:
    """Return the address of a wallet that nobody signs for. PostgreSQL can compute the same."""
    return b"\xcc" * 12 + number.to_bytes(8)


def queue_withdrawals(deployment: Deployment, count: int) -> tuple[Bot, int]:
    """Deposit and withdraw on the chain, with settlers; return the bot and the user's account."""
    root = deployment.root
    deposit(root, [_BOT.address], 10**7 * _USDC)
    user = _accounts(deployment) + 1
    owners = [Wallet(USER_SECRET).address, *map(address_of, range(user + 1, user + count))]
    deposit(root, owners, 10**5 * _USDC)

    def withdraw(out: CommandFrames) -> None:
        for account in range(user, user + count):
            out.withdraw_request(account, 100 * _USDC)

    send(deployment, deployment.operator_key(), withdraw)
    await_settled(root)
    return Bot(deployment), user


def add_wallets(deployment: Deployment, wallets: int) -> None:
    """Stop the settlers permanently, and report deposits that the chain does not have.

    The development chain would need days for a million. While one key is the whole majority, its
    reports need not wait for another's.
    """
    root, operator = deployment.root, deployment.operator_key()
    settlers = [f"settler-{number}" for number in deployment.voters]
    stop_side_processes(root, settlers)
    key, *others = (read_key(root / name / "settler.key") for name in settlers)
    vault = read(root, lambda client: client.vault.state(linearizable=True))
    assert vault is not None
    known, amount = _accounts(deployment), (100 * _USDC).to_bytes(32)

    def revoke(out: CommandFrames) -> None:
        for other in others:
            out.key_revoke(bytes(other.verify_key))

    def report(first: int, out: CommandFrames) -> None:
        for new in range(first, min(first + _AT_ONCE, wallets - known + 1)):
            entry, owner = vault.inbox_cursor + new, address_of(known + new)
            holder = vault.holders + new
            out.inbox_seen(entry, terms.DEPOSITED, holder, owner, amount, entry.to_bytes(32))

    def grant(out: CommandFrames) -> None:
        for _ in others:
            out.key_grant(terms.REPLICA, 0, bytes(SigningKey.generate().verify_key))

    send(deployment, operator, revoke)
    send(
        deployment, key, *(partial(report, one) for one in range(1, wallets - known + 1, _AT_ONCE))
    )
    send(deployment, operator, grant)
    assert _accounts(deployment) == max(known, wallets)


def add_markets(deployment: Deployment, size: Size, bot: Bot, user: int) -> None:
    """Open the other markets, let the user trade in each event of the front page, and bid."""

    def create(out: CommandFrames) -> None:
        out.configure(limits.POSITIONS_PER_ACCOUNT, 100_000)
        for event in range(CARDS + 1, event_of(size.markets) + 1):
            out.event_create(False, f"Event {event}")
        for market in range(FRONT_MARKETS + 1, size.markets + 1):
            out.market_create(event_of(market), _TICK, 0, 0, f"Market {market}")
            out.lifecycle(commands.MARKET_OPEN, market, 0)

    def trade(out: CommandFrames) -> None:
        for event in range(1, CARDS + 1):
            # The first has the most volume. In all it is too little to flag the two as a pair.
            market, lots = markets_of(event)[0], 4_000 - 100 * event
            price = price_of(market) - _TICK
            bot.buy(out, market, price, lots)
            out.place(user, market, event, 10_000 - price, terms.BUY_NO, terms.GTC, lots)

    send(deployment, deployment.operator_key(), create, trade)
    send(deployment, bot.key, lambda out: bot.quote(out, range(1, size.markets + 1)))


def _accounts(deployment: Deployment) -> int:
    return read(deployment.root, lambda client: client.queries.treasury(linearizable=True)).accounts

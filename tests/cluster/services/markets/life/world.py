"""One event on a real engine, gateway and catalogue, with the people who run it and trade in it."""

import tempfile
from contextlib import AsyncExitStack, asynccontextmanager, closing, suppress
from datetime import UTC, datetime
from functools import cache, partial
from pathlib import Path
from typing import NamedTuple

from nacl.signing import SigningKey

from quorumbook.client import Client, RejectedError
from quorumbook.client.commands.resolving import Attestation
from quorumbook.client.history.database import open_database
from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.cluster.runtime.catalogue.lines import line_of
from quorumbook.cluster.runtime.catalogue.moderation_tables import add_request, find_request
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.markets import file, importing, listing, texts
from quorumbook.cluster.services.markets.life import listings
from quorumbook.cluster.services.markets.life.office import Office
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status, Team
from quorumbook.cluster.services.play.moderation.actions import ACTIONS
from quorumbook.cluster.services.play.moderation.jobs import run_requests
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Intent, MarketState, ResolutionStage, Role, TimeInForce
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.markets.archived_records import unpack_market
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from tests.support import league
from tests.support.commands import basic, staff
from tests.support.engine.protected_venue import CASH, ProtectedVenue
from tests.support.engine.venue_driver import address_of
from tests.support.markets import file_of
from tests.support.node.single_node import SingleNode

SECOND, HOUR, ONE = 10**9, 3_600 * 10**9, PRICE_SCALE
START = int(datetime(2031, 1, 1, tzinfo=UTC).timestamp()) * SECOND
STAFF, OPERATORS, TRADERS = ("sam", "sue"), ("olga", "omar"), ("alice", "bob")
RESOLVERS = ("first resolver", "second resolver")
KEYS = {
    name: SigningKey(name.encode().ljust(32))
    for name in (*STAFF, *OPERATORS, *TRADERS, *RESOLVERS, "house", "stopper")
}
BYSTANDER, EVENT, LINES = 1, 2, 3
"""Market 1 in event 1 stands by, and no step may change it. A match has its lines in event 3."""
FINAL = {MarketState.RESOLVED, MarketState.VOIDED}
TRADING = {MarketState.OPEN, MarketState.AUCTION, MarketState.UNCROSSING}
NAMES = {
    # An exclusive event, whose last team comes late.
    "cup": ["Owls", "Bears", "Foxes", "Hares", "Herons"],
    # Independent games on three days. The last one opens an hour after the others.
    "round": ["Monday", "Tuesday", "Wednesday"],
    # A match from the desk, whose two lines follow from no score.
    "duel": ["Owls", "Foxes", "Owls by two", "Three goals"],
    # A match from a feed, with one market and two lines.
    "match": ["Owls", "Foxes", "Owls -1.5", "Over 2.5"],
    # A match from a feed, with three markets and two lines.
    "football": ["Owls", "Foxes", "Draw", "Owls -1.5", "Over 2.5"],
}
"""The markets or sides that people may name, in each kind of event."""
FROM_FEEDS = ("match", "football")
MATCHES = ("duel", *FROM_FEEDS)
LOTS = 1_000
"""The size of each trade. Ten USDC are then at stake."""


class Setup(NamedTuple):
    """What is listed, by whom, and on which exchange."""

    kind: str
    of_staff: bool = False
    protected: bool = False
    staff_limit: int = 100 * CASH
    rules: int = NEWEST_RULES
    draws: str = "none"
    """What a draw means in a feed's match with one market."""


class Seen(NamedTuple):
    """A market in the engine. Its price is final, proposed or disputed, or None."""

    state: MarketState
    name: bytes
    closes: int
    starts: int
    price: int | None
    disputed: bool


class Cast(NamedTuple):
    """A vote that waits."""

    who: str
    kind: int
    body: bytes


class _Driver(ProtectedVenue):
    def open_session(self, *given):
        """Begin at START, because trading stops when no settler has reported for two days."""
        self.run_until(max(START, self.venue.stamp_ns + 1))
        return super().open_session(*given)


@cache
def _exchange_without_event(rules, staff_limit):
    """Return a venue with all people, and their names by the numbers of their keys."""
    driver = _Driver(2, rules)
    public = {name: bytes(key.verify_key) for name, key in KEYS.items()}
    for number, name in enumerate((*TRADERS, "house"), 3):
        driver.deposit(address_of(number), CASH)
        driver.report_entry(driver.vault.bind_key(address_of(number), public[name]))
    for name in STAFF:
        driver.execute(staff.StaffAppoint(public[name], name.encode()))
    for names, role in ((OPERATORS, Role.OPERATOR), (RESOLVERS, Role.RESOLVER)):
        for name in names:
            driver.execute(basic.KeyGrant(public[name], role))
    driver.execute(basic.KeyGrant(public["stopper"], Role.STOPPER))
    driver.execute(staff.StaffLimitsSet(staff_limit, 0))
    return driver, {driver.number_of(key): name for name, key in public.items()}


@cache
def _empty_catalogue():
    with tempfile.TemporaryDirectory() as folder:
        with closing(Store(open_database(f"{folder}/texts.db"))) as store:
            store.migrate()
        return Path(folder, "texts.db").read_bytes()


class World:
    """The exchange of a setup. `opened` makes one."""

    def __init__(self, setup, stack):
        self.setup, self.stack, self._clients = setup, stack, {}
        driver, self._people = _exchange_without_event(setup.rules, setup.staff_limit)
        self.venue = driver.restored().venue
        self.node = SingleNode(venue=self.venue, limits=GatewayLimits(client_percent=1_000))
        self.database = stack.enter_context(tempfile.TemporaryDirectory()) + "/texts.db"
        Path(self.database).write_bytes(_empty_catalogue())
        self.catalogue = stack.enter_context(closing(texts.CatalogueAccess(self.database)))

    async def start(self):
        self.port = await self.node.gateway.start("127.0.0.1", 0)
        self.stack.push_async_callback(self.node.gateway.stop)
        olga, kind = await self.client("olga"), self.setup.kind
        if kind in FROM_FEEDS:
            await self._list_from_feed(olga, "market" if kind == "football" else self.setup.draws)
        else:
            lister = await self.office("sam" if self.setup.of_staff else "olga")
            preview = await listings.preview_listing(lister, file.read_form(_rows_of(kind)))
            await listings.publish_listing(lister, preview)
        self.event_of = {market.number: market.event for market in await olga.queries.markets()}
        self.numbers = sorted(self.event_of)[1:]
        for number in self.numbers:
            await olga.admin.set_circuit_breaker(
                number, move=1_000, window_ns=60 * SECOND, pause_ns=300 * SECOND
            )
        self._house = (await olga.admin.set_house(address_of(5), 100)).result
        for name in OPERATORS if self.setup.protected else ():
            with suppress(RejectedError):  # The first of the two votes.
                await (await self.client(name)).admin.protect(2)

    async def client(self, name):
        if name not in self._clients:
            client = Client([("127.0.0.1", self.port)], KEYS[name])
            self._clients[name] = await self.stack.enter_async_context(client)
        return self._clients[name]

    async def office(self, name):
        client = await self.client(name)
        return Office(client, self.catalogue, client.cluster_id, _fail)

    @property
    def now(self):
        return self.venue.stamp_ns

    def pass_time(self, nanoseconds):
        self.node.begins_ns = self.now + nanoseconds
        for _ in range(3):  # Jobs and timers may need further entries.
            self.node.commit([], 0)

    def markets(self):
        """Return each market by its number, also an archived one."""
        seen = {}
        for number in self.event_of:
            market = self.venue.market(number) or unpack_market(self.venue.state, number)
            times, result = market.times, market.resolution
            if result and result.stage == ResolutionStage.ATTESTING:
                result = None
            seen[number] = Seen(
                MarketState(market.state),
                market.name.rstrip(b"\0"),
                *((times.closes_at, times.starts_at) if times else (0, 0)),
                market.price if market.is_settled else result and result.price,
                bool(result and result.stage == ResolutionStage.DISPUTED),
            )
        return seen

    def votes(self):
        votes = self.venue.state.protection.votes.by_number.values()
        return {
            Cast(self._people[vote.key], vote.kind, vote.body)
            for vote in votes
            if vote.expiry_ns > self.now
        }

    async def trade(self, market, price):
        """Let Alice buy YES from Bob, and return the lots.

        Bob then turns one of his NO into YES of the rivals, if he can.
        """
        alice, bob = [(await self.client(name)).orders for name in TRADERS]
        lots = 0
        with suppress(RejectedError):
            await bob.place(market, Intent.BUY_NO, ONE - price, LOTS)
            order = alice.place(market, Intent.BUY_YES, price, LOTS, time_in_force=TimeInForce.IOC)
            lots = (await order).filled
            await bob.convert(self.event_of[market], 100, [self.numbers.index(market)])
        await bob.cancel_all()
        return lots

    async def cross_in_auction(self, market):
        """Let operators call an auction that ends in ten minutes, and two bids cross in it.

        The house and Bob bid, so that what Alice wins does not depend on when the auction ends.
        """
        seen = self.markets()[market]
        times = {"closes_at_ns": seen.closes, "starts_at_ns": seen.starts}
        opens_at = self.now + 600 * SECOND
        await self.as_operators(lambda admin: admin.schedule_auction(market))
        if self.markets()[market].state != MarketState.AUCTION:
            return
        await self.as_operators(
            lambda admin: admin.set_market_times(market, opens_at_ns=opens_at, **times)
        )
        for name, intent in (("house", Intent.BUY_YES), ("bob", Intent.BUY_NO)):
            with suppress(RejectedError):
                await (await self.client(name)).orders.place(market, intent, 5_100, 100)

    async def as_operators(self, send):
        """Send a command past the planner, with as many operators as it needs."""
        for name in OPERATORS:
            try:
                await send((await self.client(name)).admin)
            except RejectedError as error:
                if error.code is Code.VOTES_MISSING:
                    continue
            return

    async def bet_on_parlay(self, market):
        """Let Alice bet on YES there and in the bystander; return whether the house has sold it."""
        alice, house = await self.client("alice"), await self.client("house")
        legs = [ParlayLeg(number, is_yes=True, price=5_000) for number in (BYSTANDER, market)]
        try:
            await house.accounts.transfer(self._house, LOTS * ONE, self.venue.log_index)
            parlay = (await alice.parlays.place(legs, 2_500, LOTS)).result
            (bid,) = await alice.queries.open_orders(market=parlay)
            await house.parlays.accept(parlay, bid.order_id, account=self._house)
        except RejectedError:
            return False
        return True

    async def attest(self, market, price):
        """Let both resolvers attest a result, as far as the engine lets them."""
        found = self.venue.market(market)
        turn = found.resolution.round if found and found.resolution else 0
        for name in RESOLVERS:
            client = await self.client(name)
            signed = Attestation(KEYS[name], client.cluster_id, market, price, bytes(32), turn)
            with suppress(RejectedError):
                await client.resolving.attest(signed)

    async def moderate(self, action, event, **body):
        """Run a moderator's request as the granter does, and return it."""
        client = await self.client("olga")
        name = (await client.queries.event(event)).name
        arguments = {"event": event, "name": name, "body": body}
        with closing(Store(open_database(self.database))) as store:
            request = await store.write(
                lambda transaction: add_request(transaction, b"", action, "", arguments)
            )
            await run_requests(client, store, [request], ACTIONS)
            return await store.read(partial(find_request, request_id=request.id))

    async def cash_of(self, name):
        return (await (await self.client(name)).queries.account()).cash_free

    async def _list_from_feed(self, client, draws):
        """List a match as the scheduler does. The feed's address is never read."""
        text = league.SOURCE.replace("URL", "http://127.0.0.1")
        text = text.replace('"20s"', f'"1h"\ndraws = "{draws}"').replace('"60s"', '"7d"')
        (table,) = file_of(text.replace('"3s"', '"0s"')).matches
        teams = (Team("Owls", "1"), Team("Foxes", "2"))
        game = Fixture("1", Status.UPCOMING, START + 2 * HOUR, teams)
        main = table.event(game)
        match = main.markets[0].match
        lines = [table.line_event(match, line_of(code), game) for code in ("s-1.5", "o2.5")]
        for plan in (main, *lines):
            planned = importing.Import(client.cluster_id, [await listing.survey(client, plan)], [])
            await importing.run_import(client, planned, self.catalogue, str)


@asynccontextmanager
async def opened(setup):
    """Yield the world of a setup."""
    async with AsyncExitStack() as stack:
        world = World(setup, stack)
        await world.start()
        yield world


def _fail(warning):
    raise AssertionError(warning)


def _at(hours):
    return datetime.fromtimestamp(START // SECOND + 3_600 * hours, UTC).isoformat()


def _times(day):
    return {"starts": _at(2 + 24 * day), "closes": _at(5 + 24 * day), "taker_delay": "0s"}


def _rows_of(kind):
    names = NAMES[kind]
    if kind == "cup":
        cup = {"event": "Cup", "exclusive": "yes", "spare": "2", "closes": _at(40)}
        return [cup | {"market": name} for name in names[:-1]]
    if kind == "round":
        rows = [{"event": "Round", "market": name} | _times(day) for day, name in enumerate(names)]
        return [*rows[:2], rows[2] | {"opens": _at(1)}]
    teams = [{"event": "Duel", "exclusive": "yes", "market": name} for name in names[:2]]
    lines = [{"event": "Duel/lines", "market": name} for name in names[2:]]
    return [row | _times(0) for row in (*teams, *lines)]

"""The events of many random orders, made quickly on the real engine."""

from random import Random

from nacl.signing import SigningKey

from quorumbook.cluster.testing.backtest.recorded_session import RecordedSession
from quorumbook.cluster.testing.servers import launch_genesis
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain import commands, terms
from quorumbook.node.engine.venue import Venue
from tests.support.history.days import FIRST_DAY_NS

MARKETS = 10


def busy_events(count, seconds, seed=0):
    """Yield the events of so many commands in ten markets, up to four in each log entry.

    One in twenty is an order that takes. The others rest, move, shrink or cancel an order.
    """
    random, events = Random(seed), []
    venue = Venue(launch_genesis(bytes(16), SigningKey(bytes(32)), {}))

    def commit(records, count, stamp_ns):
        entry = build_entry(records, count, stamp_ns, rules_version=venue.rules_version)
        venue.apply(venue.log_index + 1, entry)
        events.append(venue.events)

    session = RecordedSession(venue, commit, FIRST_DAY_NS + 10**9)
    frames, resting = session.frames, []
    frames.event_create(terms.INDEPENDENT, "Weather")
    session.execute()
    for market in range(1, MARKETS + 1):
        frames.market_create(1, 100, 200, 0, f"Market {market}")
        session.execute()
        frames.grid_set(market, 100, 0, 0, 500)
        session.execute()
        frames.lifecycle(commands.MARKET_OPEN, market, 0)
        session.execute()
    buyers = [(session.buyer_of_yes, terms.BUY_YES), (session.buyer_of_no, terms.BUY_NO)]
    for name in range(1, count + 1):
        (account, intent), market = random.choice(buyers), random.randint(1, MARKETS)
        draw, lots = random.random(), random.randrange(500, 5_000)
        price = random.randrange(4_000, 5_100, 100)
        if draw < 0.05:
            frames.place(account, market, name, 5_200, intent, terms.IOC, lots)
        elif draw < 0.55 and len(resting) < 2_000:
            frames.place(account, market, name, price, intent, terms.GTC, lots)
            resting.append((account, market, 0, name))
        elif not resting:
            continue
        elif draw < 0.6:
            frames.amend(*random.choice(resting), price, 0)
        elif draw < 0.65:
            frames.reduce(*random.choice(resting), 100)
        else:
            frames.cancel(*resting.pop(random.randrange(len(resting))))
        session.records.append(session.prefix + frames.take())
        if len(session.records) == 4 or random.random() < 0.5:
            session.stamp_ns = FIRST_DAY_NS + 2 * 10**9 + (seconds - 3) * 10**9 * name // count
            session.flush()
            yield from events
            events.clear()

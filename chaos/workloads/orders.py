"""Commands about orders and complete sets, as a busy market sends them."""

from random import Random
from typing import Final

from quorumbook.chaos.workloads import accounts
from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.chaos.workloads.workload import Write
from quorumbook.node.domain import terms
from quorumbook.node.domain.commands import EVEN_IF_WAITING
from quorumbook.node.protocol.command_frames import CommandFrames

_LATEST: Final = 8
"""Of the orders that were accepted: older ones have mostly gone."""


def _market(random: Random, known: Knowledge) -> int:
    """Name a market: mostly the first, rarely one that does not exist."""
    if random.random() < 0.01:
        return known.markets + 1
    return 1 if random.random() < 0.7 else random.randint(1, known.markets)


def place(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Place an order near the middle; now and then at a price, size or id that cannot be."""
    intent = random.choice((terms.BUY_YES, terms.BUY_YES, terms.BUY_YES, terms.BUY_NO,
                            terms.BUY_NO, terms.BUY_NO, terms.SELL_YES, terms.SELL_NO))  # fmt: skip
    time_in_force = random.choice(
        (terms.GTC, terms.GTC, terms.GTC, terms.GTC, terms.IOC, terms.FOK, terms.POST_ONLY)
    )
    name = (
        known.old_client_order_id(random) if random.random() < 0.02 else known.new_client_order_id()
    )
    price = 5_000 + 100 * random.randint(-3, 3)
    if random.random() < 0.01:
        price = random.choice((0, 1, 9_999, 10_000))
    market = _market(random, known)
    lots = random.choice((1, 2, 3, 5, 8, 20))
    if random.random() < 0.01:
        lots = random.choice((0, -1, 1 << 40, (1 << 63) - 1))
    if time_in_force in (terms.GTC, terms.POST_ONLY):
        known.note_place(frames.next_sequence, market, name)
    frames.place(known.account, market, name, price, intent, time_in_force, lots)


def place_with_terms(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Place an order with options that fit its time in force; some arrive too late."""
    intent = random.choice((terms.BUY_YES, terms.BUY_NO, terms.SELL_YES, terms.SELL_NO))
    time_in_force = random.choice(
        (terms.GTD, terms.GTC, terms.GTC, terms.POST_ONLY, terms.IOC, terms.IOC, terms.FOK)
    )
    price, lots = 5_000 + 100 * random.randint(-3, 3), random.choice((1, 2, 3, 5, 8, 20))
    now_ns = known.now_ns()
    expiry_ns = now_ns + random.choice((0, 50_000_000, 300_000_000, 3_600_000_000_000))
    spend = flags = 0
    if time_in_force in (terms.GTC, terms.IOC, terms.FOK):
        expiry_ns = 0
    if time_in_force in (terms.IOC, terms.FOK):
        spend, lots = random.choice(((0, lots), (0, lots), (lots * 4_000, 40), (lots * 5_000, 0)))
        flags = random.choice((0, 0, terms.REDUCE_ONLY))
    accept_by_ns = _accept_by(random, now_ns)
    market, name = _market(random, known), known.new_client_order_id()
    if time_in_force not in (terms.IOC, terms.FOK):
        known.note_place(frames.next_sequence, market, name)
    frames.place_with_terms(
        known.account,
        market,
        name,
        price,
        intent,
        time_in_force,
        lots,
        expiry_ns,
        accept_by_ns,
        random.choice((terms.CANCEL_RESTING, terms.CANCEL_TAKER, terms.CANCEL_BOTH)),
        flags or random.choice((0, 0, terms.CANCEL_ON_PAUSE)),
        spend,
        random.choice((0, 0, 1, 1, 1, 1, 2)),
    )


def _accept_by(random: Random, now_ns: int) -> int:
    """Draw until when a command may be executed: mostly whenever, now and then soon too late."""
    return random.choice((0, 0, now_ns + 100_000_000, now_ns + 3_600_000_000_000))


def _named(random: Random, known: Knowledge) -> tuple[int, int, int]:
    """Name an order by its market and either id; now and then one that was never accepted."""
    if not known.orders or random.random() < 0.05:
        return _market(random, known), 0, known.old_client_order_id(random)
    market, name, number = random.choice(known.orders[-_LATEST:])
    return (market, number, 0) if random.random() < 0.5 else (market, 0, name)


def cancel(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Cancel an order that may have ended."""
    market, number, name = _named(random, known)
    frames.cancel(known.account, market, number, EVEN_IF_WAITING if number % 2 else name)


def reduce(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Reduce an order that may have ended."""
    frames.reduce(known.account, *_named(random, known), random.randint(1, 4))


def _terms_of_change(random: Random) -> tuple[int, int]:
    """Draw a price and a total size; 0 keeps either as it is."""
    price = random.choice((0, 0, 5_000 + 100 * random.randint(-3, 3)))
    return price, random.choice((0, 1, 2, 5, 20, 40))


def amend(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Change the price or size of an order that may have ended."""
    change = (*_terms_of_change(random), _accept_by(random, known.now_ns()))
    frames.amend(known.account, *_named(random, known), *change)


def replace(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Replace an order that may have ended."""
    named, name = _named(random, known), known.new_client_order_id()
    known.note_place(frames.next_sequence, named[0], name)
    accept_by_ns = _accept_by(random, known.now_ns())
    until_ns = random.choice((0, 0, 0, known.now_ns() + 3_600_000_000_000))
    frames.replace(known.account, *named, *_terms_of_change(random), name, accept_by_ns, until_ns)


def quote(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Quote one or two sides; now and then instead of an order that may still be there."""
    legs = []
    for intent in random.choice(((terms.BUY_YES, terms.BUY_NO), (terms.BUY_YES,), (terms.BUY_NO,))):
        price = 5_000 - 100 * random.randint(1, 6)
        old = known.old_client_order_id(random) if random.random() < 0.4 else 0
        name, lots = known.new_client_order_id(), random.choice((1, 2, 5, 20))
        group = random.choice((0, 0, 0, 1, 2))
        legs.append((_market(random, known), price, intent, 0, group, lots, name, old))
    market, *_, name, _ = legs[0]
    known.note_place(frames.next_sequence, market, name)
    frames.quote(known.account, legs, _accept_by(random, known.now_ns()))


def cancel_all(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Cancel an account's orders in a market, an event or everywhere, on one side or both."""
    scope = random.choice(((0, 0), (1, 0), (known.markets, 0), (0, 1), (0, 2)))
    frames.cancel_all(known.account, *scope, random.choice((0, 0, terms.BID, terms.ASK)))


def order_group_set(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Give an order group a limit that it soon reaches, or delete it."""
    frames.order_group_set(known.account, random.randint(1, 2), random.choice((0, 4, 6, 10)))


def order_group(kind: int) -> Write:
    """Return a function that resets or triggers a group that may not exist."""

    def write(frames: CommandFrames, random: Random, known: Knowledge) -> None:
        frames.order_group(kind, known.account, random.randint(1, 2))

    return write


def split(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Split cash into sets, which a NET account may not; one time in ten, fewer than none."""
    market, lots = _market(random, known), random.randint(1, 30)
    frames.split(known.account, market, lots if lots <= 27 else -lots)


def stock_up(frames: CommandFrames, known: Knowledge) -> None:
    """Open a subaccount, and split cash into sets of every market, which a NET account may not."""
    accounts.subaccount_open(frames, Random(known.account), known)
    for market in range(1, known.markets + 1):
        frames.split(known.account, market, 20)


def merge(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Merge sets that the account may not have."""
    frames.merge(known.account, _market(random, known), random.randint(1, 5))


def redeem(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Redeem shares in a market, whether or not it is resolved."""
    frames.redeem(known.account, random.randint(1, known.markets))

"""Workloads of orders that take: limited by an amount of money, reduce-only, or delayed."""

from random import Random

from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.node.domain import terms
from quorumbook.node.protocol.command_frames import CommandFrames


def take(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Buy at a price that most sellers ask for less than, spending an amount or to reduce only."""
    lots, spend, flags = random.choice((3, 8, 20)), 0, terms.REDUCE_ONLY
    if random.random() < 0.5:
        lots, spend, flags = random.choice((0, 40)), random.randint(2_000, 60_000), 0
    market = 1 if random.random() < 0.8 else random.randint(1, known.markets)
    frames.place_with_terms(
        known.account,
        market,
        known.new_client_order_id(),
        5_000 + 100 * random.randint(2, 6),
        random.choice((terms.BUY_YES, terms.BUY_NO)),
        random.choice((terms.IOC, terms.IOC, terms.FOK)),
        lots,
        0,
        0,
        terms.CANCEL_RESTING,
        flags,
        spend,
    )


def take_after_delay(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Place an order that may wait, which later cancels and amendments will name."""
    market, name = random.choice((1, 1, 2)), known.new_client_order_id()
    intent = random.choice((terms.BUY_YES, terms.BUY_NO, terms.BUY_NO, terms.SELL_YES))
    price = 4_700 if intent == terms.SELL_YES else 5_300
    time_in_force = random.choice((terms.GTC, terms.GTC, terms.IOC, terms.FOK))
    known.note_place(frames.next_sequence, market, name)
    order = (known.account, market, name, price, intent, time_in_force, random.choice((2, 8, 30)))
    has_budget = time_in_force != terms.GTC and intent != terms.SELL_YES and name % 3 == 0
    frames.place_with_terms(*order, flags=terms.MAY_WAIT, spend=30_000 if has_budget else 0)


def set_delay(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Give the busiest market a delay for a while, which may outlast an election."""
    frames.taker_delay_set(1, random.choice((1, 30_000_000, 600_000_000)))
    known.sequels.append(lambda out: out.taker_delay_set(1, 0))

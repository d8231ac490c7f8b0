"""Workloads of marketable buys: limited by an amount of money, or reduce-only."""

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
